package io.paddock.cluster.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.bench.measure.Figures;
import io.paddock.cluster.bench.measure.Metric;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the load with a real server. No test depends on the server's speed. */
@Tag("release")
final class LoadRunTest {
    private static final Span SHORT = new Span(Duration.ofMillis(50), Duration.ofMillis(500), Duration.ofMinutes(1));
    private static final Keyspace KEYSPACE = new Keyspace(5, 100, false);
    private static final int SESSIONS = 4;
    private static final int WATCHERS = 30;
    private static int roots;

    private static LocalEnsemble ensemble;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        ensemble = LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 1));
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    private static Ground ground() {
        return new ProcessGround(ensemble.servers());
    }

    private static Figures run(Row row, Keyspace keyspace) {
        Figures figures = new RowRunner(ground(), newRoot(), SHORT, WATCHERS).run(row, SESSIONS, keyspace, "x");
        assertThat(figures.value(Metric.OPERATIONS).orElse(0)).isPositive();
        return figures;
    }

    private static String newRoot() {
        return "/load-" + roots++;
    }

    private record ProcessGround(List<ServerProcess> servers) implements Ground {
        @Override
        public List<InetSocketAddress> addresses() {
            return servers.stream().map(ServerProcess::address).toList();
        }

        @Override
        public Optional<Duration> cpuTime() {
            return ProcessHandle.of(servers.get(0).pid())
                    .flatMap(process -> process.info().totalCpuDuration());
        }
    }

    @ParameterizedTest
    @EnumSource(value = Row.class, to = "ONE")
    void everyRowOfRequestsIsAnsweredWithoutErrors(Row row) {
        Figures figures = run(row, KEYSPACE);

        assertThat(figures.value(Metric.ERRORS)).hasValue(0);
        boolean hasWrites = row != Row.R16 && row != Row.R100;
        boolean hasReads = !hasWrites || row == Row.M16 || row == Row.LARGE;
        assertThat(figures.value(Metric.WRITE_P999).isPresent()).isEqualTo(hasWrites);
        assertThat(figures.value(Metric.READ_P999).isPresent()).isEqualTo(hasReads);
        assertThat(figures.value(Metric.LARGE_READS).orElse(0) > 0).isEqualTo(row == Row.LARGE);
    }

    /** The other rows of applications differ from these only in their amounts. */
    @ParameterizedTest
    @EnumSource(
            value = Row.class,
            names = {"TURNS", "MANY", "BURST", "SYNC", "LOCK", "QUEUE", "PARTS", "CHURN1K", "SET500K"})
    void everyKindOfApplicationTakesItsSteps(Row row) {
        Figures figures = run(row, KEYSPACE);

        assertThat(figures.value(row == Row.CHURN1K ? Metric.READ_P99 : Metric.WRITE_P99))
                .isPresent();
    }

    @ParameterizedTest
    @EnumSource(
            value = Row.class,
            names = {"ONE", "LARGE", "SESSION"})
    void aMeasurementWithoutAnswersContinuesInItsOvertime(Row row) {
        Span instant = new Span(Duration.ZERO, Duration.ofNanos(1), SHORT.overtime());

        Figures figures = new RowRunner(ground(), newRoot(), instant, WATCHERS).run(row, SESSIONS, KEYSPACE, "x");

        assertThat(figures.value(Metric.WRITE_P999)).isPresent();
        assertThat(figures.value(Metric.READ_P999).isPresent()).isEqualTo(row == Row.LARGE);
        assertThat(figures.value(Metric.LARGE_READS).orElse(0) > 0).isEqualTo(row == Row.LARGE);
    }

    @Test
    void allWatchersReceiveTheirEvent() {
        Figures figures = new RowRunner(ground(), newRoot(), SHORT, WATCHERS).run(Row.WATCH, SESSIONS, KEYSPACE, "x");

        assertThat(figures.value(Metric.EVENTS_MS).orElse(0)).isPositive();
        assertThat(figures.value(Metric.ERRORS)).hasValue(0);
    }

    @Test
    void sessionsAreOpenedAndClosed() {
        Figures figures = run(Row.SESSION, KEYSPACE);

        assertThat(figures.value(Metric.ERRORS)).hasValue(0);
    }

    @Test
    void allSessionsWorkBelowASharedParent() {
        Keyspace shared = new Keyspace(50, 10, true);

        Figures figures = run(Row.M16, shared);

        assertThat(figures.value(Metric.ERRORS)).hasValue(0);
    }

    @Test
    void znodesLoadedInBulkCanBeReadBack() {
        BulkRun bulk = new BulkRun(ground(), newRoot(), 2_500, 100);

        Duration took = bulk.load();

        assertThat(took).isPositive();
        assertThat(bulk.readBack()).isPositive();
    }

    @Test
    void readingBackFailsIfNothingWasLoaded() {
        BulkRun bulk = new BulkRun(ground(), newRoot(), 10, 100);

        assertThatThrownBy(bulk::readBack).isInstanceOf(BenchFailure.class).hasMessageContaining("-101=");
    }

    @Test
    void idleSessionsAreKept() {
        try (IdleRun idle = IdleRun.open(ground(), 50)) {
            idle.idle(Duration.ofMillis(100));

            assertThat(idle.errors()).isZero();
        }
    }

    @Test
    void anExistingRootFailsTheRunWithTheReason() {
        LoadSpec spec = Row.W1.spec(SESSIONS, KEYSPACE);
        String root = newRoot();
        LoadRun.prepare(ground(), spec, root).close();

        assertThatThrownBy(() -> LoadRun.prepare(ground(), spec, root))
                .isInstanceOf(BenchFailure.class)
                .hasMessageContaining("-110=1");
    }
}
