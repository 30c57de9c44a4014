package io.paddock.cluster.compare.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.compare.report.Margin;
import io.paddock.cluster.compare.report.Metric;
import io.paddock.cluster.compare.report.Section;
import io.paddock.cluster.compare.report.Side;
import io.paddock.cluster.compare.report.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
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

    @Test
    void aLostLockOnOneSideDoesNotHideAnotherExpiryOnTheOther() throws IOException {
        Map<String, Long> one = Map.of(Metric.EXPIRED_SESSIONS.column(), 1L);
        List<Side> sides = List.of(
                new Side("A", one, List.of(), List.of(new Margin(4000, OptionalLong.of(2000)))),
                new Side("B", one, List.of(), List.of(new Margin(4000, OptionalLong.empty()))));

        assertThat(withWarnings(sides).warnings())
                .containsExactly(
                        "A expired more sessions of lock holders: 1 against 0.",
                        "B expired more sessions of clients without a lock: 1 against 0. Its logs are in "
                                + directory.resolve("logs/name"));
    }

    @Test
    void theLogsOfAnEarlierRunStay() throws IOException {
        afterExpiries(0, 1);
        Path earlier = Files.writeString(directory.resolve("logs/name/server-1.log"), "earlier");

        assertThat(afterExpiries(0, 1).warnings()).singleElement().asString().endsWith("logs/name.2");
        assertThat(earlier).hasContent("earlier");
        assertThat(directory.resolve("logs/name.2/server-1.log")).hasContent("of B");
    }

    private Section afterExpiries(long left, long right) throws IOException {
        String column = Metric.EXPIRED_SESSIONS.column();
        return withWarnings(List.of(new Side("A", Map.of(column, left)), new Side("B", Map.of(column, right))));
    }

    private Section withWarnings(List<Side> sides) throws IOException {
        Path log = Files.writeString(directory.resolve("log"), "of B");
        return UnequalExpiry.addTo(
                new Section("name", "", Verdict.SAME, List.of(), sides), List.of(List.of(), List.of(log)), directory);
    }
}
