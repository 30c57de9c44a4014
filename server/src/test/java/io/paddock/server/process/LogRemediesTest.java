package io.paddock.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.client.Refusal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual has no list of log messages, so each warning and error must tell the operator what to do. */
class LogRemediesTest {
    private static final Path EXCEPTIONS = Path.of("src/test/resources/warnings-without-remedy.txt");
    private static final List<Path> SOURCES = List.of(
            Path.of("src/main/java"), Path.of("../raft/src/main/java"), Path.of("../state-machine/src/main/java"));

    private static final Pattern JOINED = Pattern.compile("\"\\s*\\+\\s*\"");
    /** Matches a warning or error with a literal text. Other calls log a text that was built elsewhere. */
    private static final Pattern LOGGED =
            Pattern.compile("(?:LOG|log|log\\(\\))\\s*\\.(?:warn|error)\\(\\s*\"((?:[^\"\\\\]|\\\\.)*)\"");

    /** Matches a page of the manual, or a clause that begins with an imperative. */
    private static final Pattern REMEDY = Pattern.compile("docs/|(?:[.,:;] |\\()(?i:add|ask|check|choose|correct|delete"
            + "|disable|enlarge|free|give|install|look|make|move|raise|remove|rename|replace|report|restart|restore"
            + "|restrict|run|send|set|split|start|stop|synchronise|try|update|use) ");

    @Test
    void onlyTheListedWarningsAndErrorsHaveNoRemedyInTheirText() throws IOException {
        List<String> listed = Files.readAllLines(EXCEPTIONS).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();

        List<String> logged = sources()
                .flatMap(code -> LOGGED.matcher(code).results())
                .map(match -> match.group(1).strip())
                .filter(text -> text.matches(".*[a-z].*"))
                .distinct()
                .toList();

        assertThat(logged)
                .hasSizeGreaterThan(100)
                .filteredOn(text -> !REMEDY.matcher(text).find())
                .as("the messages in %s", EXCEPTIONS)
                .containsExactlyInAnyOrderElementsOf(listed);
    }

    @Test
    void eachRefusalOfClientsHasARemedy() {
        assertThat(Refusal.values())
                .allSatisfy(refusal -> assertThat(refusal.remedy()).isNotBlank());
    }

    /** The text of each file, with strings that go over several lines in one piece. */
    private static Stream<String> sources() {
        return SOURCES.stream().flatMap(LogRemediesTest::files).map(file -> {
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
