package io.paddock.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.client.Refusal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/log-messages.md} lists the messages that operators see. */
class MonitorPageTest {
    private static final Path PAGE = Path.of("..", "docs/reference/log-messages.md");
    private static final List<Path> SOURCES = List.of(
            Path.of("src/main/java"), Path.of("../raft/src/main/java"), Path.of("../state-machine/src/main/java"));

    private static final Pattern JOINED = Pattern.compile("\"\\s*\\+\\s*\"");
    /** Matches a warning or error with a literal text. Other calls log a text that was built elsewhere. */
    private static final Pattern LOGGED =
            Pattern.compile("(?:LOG|log|log\\(\\))\\s*\\.(?:warn|error)\\(\\s*\"((?:[^\"\\\\]|\\\\.)*)\"");

    private static final Pattern MESSAGE = Pattern.compile("^\\| `([^`]*)`", Pattern.MULTILINE);
    private static final Pattern VALUE = Pattern.compile("\\{}|0x%x|%[ds]|…");

    @Test
    void eachWarningAndErrorInTheCodeIsOnThePage() throws IOException {
        List<String> listed = listed();

        List<String> logged = sources()
                .flatMap(code -> LOGGED.matcher(code).results())
                .map(match -> plain(match.group(1)))
                .filter(text -> text.matches(".*[a-z].*") && !text.startsWith("refused client"))
                .toList();

        assertThat(logged)
                .hasSizeGreaterThan(40)
                .allSatisfy(text -> assertThat(listed)
                        .as("docs/reference/log-messages.md lists `%s`", text)
                        .anyMatch(message -> text.startsWith(message) || message.equals(text)));
    }

    @Test
    void eachRefusalOfClientsIsOnThePageWithItsRemedy() throws IOException {
        String page = Files.readString(PAGE);

        assertThat(Refusal.values())
                .allSatisfy(refusal ->
                        assertThat(page).contains("| `" + plain(refusal.reason()) + "` | " + refusal.remedy() + ". |"));
    }

    @Test
    void eachMessageOnThePageIsInTheCode() throws IOException {
        String code = String.join("\n", sources().toList());

        assertThat(listed())
                .allSatisfy(message -> assertThat(
                                Arrays.stream(VALUE.split(message)).map(String::strip))
                        .as("the parts of `%s`", message)
                        .allMatch(code::contains));
    }

    private static List<String> listed() throws IOException {
        return MESSAGE.matcher(Files.readString(PAGE))
                .results()
                .map(match -> match.group(1).replaceAll(" …$", ""))
                .toList();
    }

    /** Several values in a row are one on the page. */
    private static String plain(String text) {
        return VALUE.matcher(text).replaceAll("…").replaceAll("…[ …]*…", "…");
    }

    /** The text of each file, with strings that go over several lines in one piece. */
    private static Stream<String> sources() {
        return SOURCES.stream().flatMap(MonitorPageTest::files).map(file -> {
            try {
                return JOINED.matcher(Files.readString(file)).replaceAll("");
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        });
    }

    private static Stream<Path> files(Path root) {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList().stream();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
