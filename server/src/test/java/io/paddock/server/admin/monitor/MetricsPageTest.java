package io.paddock.server.admin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.ConfigException;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.metrics.Timing;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MetricsPageTest {
    private static final String VALUE = "(-?\\d+(\\.\\d+)?(E-?\\d+)?|NaN)";
    private static final String SAMPLE = "[a-z][a-z0-9_]*(\\{([a-z]+=\"[^\"\\\\]+\",?)+\\})? " + VALUE;
    private static final String TYPE = "# TYPE [a-z][a-z0-9_]* (gauge|counter|summary)";

    private final ServerStatistics statistics = new ServerStatistics();
    private ObservedServer server;

    @BeforeEach
    void createPage() throws ConfigException {
        server = new ObservedServer(ObservedServer.STANDALONE);
    }

    @Test
    void everyLineIsValidForPrometheusAndUnique() {
        server.mode = ServerMode.LEADER;
        statistics.log().follower(2).accepted();

        List<String> lines = metrics(true).lines().toList();

        assertThat(lines)
                .allMatch(line -> line.matches(SAMPLE) || line.matches(TYPE) || line.matches("# HELP \\w+ [^\\\\]+"));
        assertThat(lines.stream().map(line -> line.replaceAll(" " + VALUE + "$", "")))
                .doesNotHaveDuplicates();
    }

    @Test
    void everyMetricHasItsHelpBeforeItsType() {
        List<String> lines = metrics(true).lines().toList();

        for (int at = 0; at < lines.size(); at++) {
            if (lines.get(at).matches(TYPE)) {
                assertThat(lines.get(at - 1))
                        .startsWith("# HELP " + lines.get(at).split(" ", -1)[2] + " ");
            }
        }
        assertThat(lines).contains("# HELP znode_count Znodes in the tree.");
    }

    @Test
    void problemsWithTheSameLabelsShareASample() {
        MetricsPage.Finding disk = new MetricsPage.Finding("warning", "disk-full", OptionalInt.of(2));
        MetricsPage page = new MetricsPage(false);
        page.serve(server, statistics);
        page.reportHealth(() -> List.of(disk, new MetricsPage.Finding("notice", "limited", OptionalInt.empty()), disk));

        assertThat(page.page("/metrics", Map.of()).text().lines())
                .filteredOn(line -> line.startsWith("health_problems"))
                .containsExactly(
                        "health_problems 0",
                        "health_problems{kind=\"disk-full\",server=\"2\",severity=\"warning\"} 2",
                        "health_problems{kind=\"limited\",severity=\"notice\"} 1");
    }

    @Test
    void theLagOfAPeerHasALabelAndKeepsItsOldName() {
        server.moreMetrics = Map.of("raft_peer_2_lag_entries", 7L);

        assertThat(metrics(false).lines()).contains("raft_peer_lag_entries{peer=\"2\"} 7", "raft_peer_2_lag_entries 7");
    }

    @Test
    void everyKeyOfMntrIsAMetric() {
        statistics.updateAnswered(0, 5);
        statistics.updateAnswered(0, 7);

        assertThat(metrics(false).lines())
                .contains("# TYPE znode_count gauge", "znode_count 137", "approximate_data_size 13590")
                .contains("# TYPE commit_count counter", "commit_count 0")
                .contains(
                        "# TYPE updatelatency summary",
                        "updatelatency{quantile=\"0.5\"} 5.0",
                        "updatelatency{quantile=\"0.99\"} 7.0",
                        "updatelatency_count 2",
                        "updatelatency_sum 12")
                .contains("readlatency{quantile=\"0.5\"} NaN", "readlatency_count 0")
                .noneMatch(line -> line.contains("jvm_memory"));
    }

    /** Those of ZooKeeper's page about monitoring; a rule without its metric never fires. */
    @Test
    void theAlertRulesOfZooKeeperFindTheirMetrics() {
        assertThat(metrics(true).lines().map(line -> line.replaceAll("[{ ].*", "")))
                .contains("znode_count", "num_alive_connections", "approximate_data_size", "watch_count")
                .contains("election_time_count", "fsynctime_sum", "snapshottime_sum", "open_file_descriptor_count")
                .contains("jvm_memory_bytes_used", "jvm_threads_current");
    }

    @Test
    void everySummaryHasAMedianAndThoseOfAServerHaveItsIdAsTheirKey() {
        statistics.measured(Timing.ELECTION_TIME, 40);
        statistics.log().follower(2).sent(0, 0);

        assertThat(metrics(false).lines())
                .contains("election_time{quantile=\"0.5\"} 40.0", "election_time_count 1")
                .contains("ack_latency{key=\"2\",quantile=\"0.99\"} NaN", "learner_handler_qp_size_count{key=\"2\"} 1")
                .noneMatch(line -> line.startsWith("election_time{quantile=\"0.9"));
    }

    @Test
    void deadlockedThreadsAreCounted() throws InterruptedException {
        assertThat(metrics(true)).contains("jvm_threads_deadlocked 0\n", "jvm_threads_state{state=\"NEW\"} 0\n");
        ReentrantLock one = new ReentrantLock();
        ReentrantLock other = new ReentrantLock();
        CountDownLatch holding = new CountDownLatch(2);
        List<Thread> threads = List.of(
                new Thread(() -> lockBoth(one, other, holding)), new Thread(() -> lockBoth(other, one, holding)));

        threads.forEach(Thread::start);

        try {
            long endNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            while (!metrics(true).contains("jvm_threads_deadlocked 2\n")) {
                assertThat(endNanos - System.nanoTime()).as("the time left").isPositive();
            }
            assertThat(metrics(true)).contains("jvm_threads_deadlocked_monitor 0\n");
        } finally {
            for (Thread thread : threads) {
                thread.interrupt();
                thread.join();
            }
        }
    }

    private static void lockBoth(ReentrantLock first, ReentrantLock second, CountDownLatch holding) {
        first.lock();
        try {
            holding.countDown();
            holding.await();
            second.lockInterruptibly();
            second.unlock();
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        } finally {
            first.unlock();
        }
    }

    @Test
    void sessionsAreCountedWithoutListingThem() {
        server.sessionCount = 5_000_000;

        assertThat(metrics(false).lines()).contains("global_sessions 5000000");
    }

    @Test
    void processMetricsAreExportedOnRequest() {
        assertThat(metrics(true))
                .containsPattern("jvm_memory_bytes_used\\{area=\"heap\"\\} \\d+\n")
                .containsPattern("process_resident_memory_bytes \\d+\n")
                .containsPattern("jvm_info\\{runtime=\"[^\"]+\",vendor=\"[^\"]+\",version=\"[^\"]+\"\\} 1\n");
    }

    @Test
    void theOnlyPageIsUnavailableUntilTheServerServes() {
        MetricsPage page = new MetricsPage(true);

        assertThat(page.page("/metrics", Map.of()).status()).isEqualTo(503);
        assertThat(page.page("/", Map.of()).status()).isEqualTo(404);
    }

    private String metrics(boolean includesJvm) {
        MetricsPage page = new MetricsPage(includesJvm);
        page.serve(server, statistics);
        return page.page("/metrics", Map.of()).text();
    }
}
