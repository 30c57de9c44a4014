package io.paddock.cluster.compare.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.compare.report.Metric;
import io.paddock.cluster.compare.report.Section;
import io.paddock.cluster.compare.report.Side;
import io.paddock.cluster.compare.report.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("short")
@Tag("surface")
final class UnequalExpiryTest {
    @TempDir
    private Path directory;

    @Test
    void anExpiryOnOneSideKeepsItsLogsAndTheVerdict() throws IOException {
        Section section = afterExpiries(0, 1);

        assertThat(section.verdict()).isEqualTo(Verdict.SAME);
        assertThat(section.warnings()).singleElement().asString().startsWith("B expired more sessions");
        assertThat(directory.resolve("logs/name/server-1.log")).hasContent("of B");
    }

    @Test
    void equalExpiriesNeedNoWarning() throws IOException {
        assertThat(afterExpiries(1, 1).warnings()).isEmpty();
    }

    private Section afterExpiries(long left, long right) throws IOException {
        String column = Metric.EXPIRED_SESSIONS.column();
        List<Side> sides = List.of(new Side("A", Map.of(column, left)), new Side("B", Map.of(column, right)));
        Path log = Files.writeString(directory.resolve("log"), "of B");
        return UnequalExpiry.addTo(
                new Section("name", "", Verdict.SAME, List.of(), sides), List.of(List.of(), List.of(log)), directory);
    }
}
