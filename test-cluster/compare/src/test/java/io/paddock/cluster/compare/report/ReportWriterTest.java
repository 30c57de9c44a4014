package io.paddock.cluster.compare.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("short")
@Tag("surface")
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
                List.of(new Side(text, Map.of(text, 1L), timeline, List.of(new Margin(1, OptionalLong.empty())))));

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

    @Test
    void marginsHaveATableWithAColumnForEachTimeout() throws IOException {
        Side one = new Side(
                "A",
                Map.of(),
                List.of(),
                List.of(new Margin(2500, OptionalLong.of(833)), new Margin(30_000, OptionalLong.empty())));
        Side other = new Side(
                "B",
                Map.of(),
                List.of(),
                List.of(new Margin(1000, OptionalLong.of(-1200)), new Margin(2500, OptionalLong.of(834))));

        publish(new Report(
                "title", Map.of(), List.of(new Section("name", "", Verdict.SAME, List.of(), List.of(one, other)))));

        assertThat(out.toString(StandardCharsets.UTF_8)).contains("""
                      system     1 s  2.5 s  30 s
                name  A            -  (833)  kept
                      B       -1,200    834     -
                """);
        assertThat(directory.resolve("report.html"))
                .content()
                .contains("Lock margins", ">2.5 s", ">(833)", ">kept", ">-1,200");
        assertThat(directory.resolve("report.json"))
                .content()
                .containsIgnoringWhitespaces(
                        "{\"session_timeout_ms\": 30000, \"kept\": true}",
                        "{\"session_timeout_ms\": 1000, \"kept\": false, \"margin_ms\": -1200}");
    }

    private int publish(Report report) throws IOException {
        return ReportWriter.publish(report, directory, new PrintStream(out, true, StandardCharsets.UTF_8));
    }
}
