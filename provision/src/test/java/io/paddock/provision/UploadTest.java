package io.paddock.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UploadTest {
    private static final int BYTES_MAX = 64_000;

    private static Upload read(String format, String text) {
        return Upload.read(format, text.getBytes(StandardCharsets.UTF_8), BYTES_MAX);
    }

    private static String children(int count, String value) {
        return IntStream.range(0, count)
                .mapToObj(number -> "n" + number + ": " + value)
                .collect(Collectors.joining(", ", "{", "}"));
    }

    @Test
    void anUploadHasItsZnodesAndItsRoot() {
        Upload json = read("json", "{\"$source\": {\"root\": \"/app\"}, \"db\": {\"host\": \"a\"}}");
        Upload yaml = read("yaml", "$source: {root: /app}\ndb: {host: a}\n");

        assertThat(json.declaration().root())
                .isEqualTo(yaml.declaration().root())
                .isEqualTo("/app");
        assertThat(json.tree().znodes().keySet())
                .isEqualTo(yaml.tree().znodes().keySet())
                .containsExactly("", "db", "db/host");
    }

    @Test
    void anUploadReadsNoFileAndNoVariable(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("own.yaml"), "a: hidden");

        for (String text : List.of(
                "$base: " + file,
                "a: {$secret: \"@" + file + "\"}",
                "$lists: indexed\na: [{b: {$secret: \"@" + file + "\"}}]",
                "<<: {$secret: \"env:PATH\"}")) {
            assertThatThrownBy(() -> read("yaml", text)).hasMessageContaining("needs your files or variables");
        }
        assertThatThrownBy(() -> read("yaml", "a: ${PATH:-x}")).hasMessageContaining("variable needs the shell");
    }

    @Test
    void aShortTextThatExpandsBeyondTheLimitIsRejected() {
        String word = "x".repeat(900);

        for (String text : List.of(
                children(600, "a"),
                "a: &long " + word + "\nb: " + children(100, "*long"),
                "a: &many " + children(100, "a") + "\nb: " + children(100, "*many"),
                word + ": " + children(100, "a"),
                "$subtreeAcl: sasl:" + word + ":r\na: " + children(100, "a"))) {
            assertThatThrownBy(() -> read("yaml", text))
                    .isInstanceOf(ShellFailure.class)
                    .hasMessageMatching(".*(too large|aliases counted).*");
        }
        assertThatThrownBy(() -> read("json", "[" + "1,".repeat(2000) + "1]")).hasMessageContaining("too large");
    }

    @Test
    void aSeparatorCountsForEachElement() {
        String text = "$lists: {join: " + "x".repeat(900) + "}\na: [" + "a,".repeat(100) + "a]";

        assertThatThrownBy(() -> read("yaml", text)).hasMessageContaining("too large");
    }

    @Test
    void theNamesOfElementsCountInTheirPaths() {
        String text = "$lists: children\na: " + "[".repeat(100) + "a,".repeat(500) + "a" + "]".repeat(100);

        assertThatThrownBy(() -> read("yaml", text)).hasMessageContaining("too large");
    }

    @Test
    void aliasesAreMeasuredBeforeTheirTextsAreJoined() {
        String text = "a: &long " + "x".repeat(100_000) + "\n$subtreeAcl: [" + "*long,".repeat(30_000) + "a]";

        assertThatThrownBy(() -> Upload.read("yaml", text.getBytes(StandardCharsets.UTF_8), 4 << 20))
                .hasMessageContaining("aliases counted");
    }

    @Test
    void aliasesLeadNoDeeperThanAText() {
        String text = IntStream.range(1, 15)
                .mapToObj(number -> "&a" + number + " " + "[".repeat(450) + "*a" + (number - 1) + "]".repeat(450))
                .collect(Collectors.joining(",", "$lists: json\nv: [&a0 x,", "]"));

        assertThatThrownBy(() -> Upload.read("yaml", text.getBytes(StandardCharsets.UTF_8), 8 << 20))
                .hasMessageContaining("deeper than");
    }

    @Test
    void aMistakeHasItsPosition() {
        assertThatThrownBy(() -> read("json", "{\n\"a\": }")).hasMessageContaining("the file:2");
        assertThatThrownBy(() -> read("yaml", "a: b\nc: [")).hasMessageContaining("the file:2");
        assertThatThrownBy(() -> read("yaml", "# paddock export\na: b\n")).hasMessageContaining("incomplete");
    }
}
