package io.paddock.cluster.compare.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("short")
final class ReportWriterTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "SAME, SKIPPED, 0",
        "DOCUMENTED_DIFFERENCE, SAME, 0",
        "SAME, NOT_REACHED, 3",
        "VIOLATION, NOT_REACHED, 1"
    })
    void theWorstVerdictDeterminesTheExitStatus(Verdict one, Verdict other, int status) throws IOException {
        List<Section> sections = Stream.of(one, other)
                .map(verdict -> new Section("name", "", verdict, List.of(), List.of()))
                .toList();

        assertThat(publish(new Report("title", Map.of(), sections))).isEqualTo(status);
        assertThat(directory.resolve("report.json")).content().contains("\"exit_status\": " + status);
    }

    @Test
    void markupAndControlCharactersStayTextInEveryField() throws IOException {
        String text = "\"><script>{}&\u001b[2J";
        List<Mark> timeline =
                List.of(new Mark(text, Mark.Kind.STEP, 0, 0, text), new Mark(text, Mark.Kind.LEADER, 0, 9, text));
        Section section = new Section(
                text,
                text,
                Verdict.VIOLATION,
                List.of(text, text + "\n"),
                List.of(new Side(text, Map.of(text, 1L), timeline)));

        publish(new Report(text, Map.of(text, text), List.of(section)));

        assertThat(directory.resolve("report.html"))
                .content()
                .contains("&quot;&gt;&lt;script&gt;{}&amp;\\u001b[2J", "<svg")
                .doesNotContain("<script", "\u001b", "://");
        assertThat(directory.resolve("report.json")).content().contains("\\\"><script>{}&\\u001b[2J");
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("<script>{}&\\u001b[2J")
                .doesNotContain("\u001b");
    }

    private int publish(Report report) throws IOException {
        return ReportWriter.publish(report, directory, new PrintStream(out, true, StandardCharsets.UTF_8));
    }
}
