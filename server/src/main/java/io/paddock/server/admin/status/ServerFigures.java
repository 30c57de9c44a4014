package io.paddock.server.admin.status;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.server.admin.monitor.ServerStatus.TreeFigures;
import io.paddock.server.config.HostPort;
import io.paddock.server.ensemble.protocol.RaftReport;
import io.paddock.server.ensemble.protocol.ServerStats;
import io.paddock.server.ensemble.protocol.Stat;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.metrics.Timing;
import io.paddock.server.process.ProductVersion;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the statistics of this server, for operators here and at other servers. Thread-safe.
 */
public final class ServerFigures {

    private static final Logger LOG = LoggerFactory.getLogger(ServerFigures.class);
    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final LiveStatus status;
    private final ServerStatistics statistics;
    private final OwnCondition condition;
    private final LongSupplier spareBytes;
    private final Executor background;
    private final long startNanos = System.nanoTime();

    @GuardedBy("this")
    private CompletableFuture<Void> collecting = CompletableFuture.allOf();

    private volatile Optional<ServerStats> last = Optional.empty();
    private volatile long collectedNanos = System.nanoTime() - FRESH_NANOS;

    /** @param background collects statistics, which may wait for the disk */
    public ServerFigures(
            LiveStatus status,
            ServerStatistics statistics,
            OwnCondition condition,
            LongSupplier spareBytes,
            Executor background) {
        this.spareBytes = spareBytes;
        this.condition = condition;
        this.status = status;
        this.statistics = statistics;
        this.background = background;
        refresh();
    }

    /** Returns the last statistics, and collects them again for the next call. Does not wait. */
    public ServerStats last() {
        refresh();
        // The role of some seconds ago would report an election that has ended.
        return last.map(stats -> stats.with(Stat.DISK_SPARE_BYTES, spareBytes.getAsLong()))
                .orElse(ServerStats.NONE)
                .withRole(role())
                .with(status.raftReport());
    }

    /** Returns new statistics, or the last ones if a disk delays them for longer than the timeout. */
    CompletableFuture<ServerStats> current(long timeoutMs) {
        return collectSoon().copy().orTimeout(timeoutMs, TimeUnit.MILLISECONDS).handle((done, late) -> last());
    }

    /** See {@link LiveStatus#heardMs}. */
    long heardMs() {
        return status.heardMs();
    }

    private String role() {
        return status.isServing() ? status.mode().text() : ServerStats.NO_ROLE;
    }

    /** Collects the statistics again, unless they are new. Does not wait. */
    public void refresh() {
        if (System.nanoTime() - collectedNanos >= FRESH_NANOS) {
            var _ = collectSoon();
        }
    }

    private synchronized CompletableFuture<Void> collectSoon() {
        try {
            if (collecting.isDone()) {
                collecting = CompletableFuture.runAsync(this::store, background);
            }
        } catch (RejectedExecutionException stopping) {
            LOG.debug("not collecting statistics, because the server is stopping", stopping);
        }
        return collecting;
    }

    private void store() {
        try {
            last = Optional.of(collect());
            collectedNanos = System.nanoTime();
        } catch (RuntimeException failed) {
            // As when the store is being replaced. Watching a server must not stop it.
            LOG.debug("cannot collect the statistics", failed);
        }
    }

    /** Returns the current statistics. May wait for the disk. */
    private ServerStats collect() {
        ServerStats gauges = status.gauges();
        TreeFigures tree = status.tree();
        Runtime memory = Runtime.getRuntime();
        Map<Stat, Long> numbers = new EnumMap<>(gauges.numbers());
        numbers.putAll(condition.measure(gauges));
        numbers.put(Stat.UPTIME_MS, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
        numbers.put(Stat.MEASURED_MS, TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        numbers.put(Stat.CONNECTIONS, (long) status.connections().size());
        numbers.put(Stat.OUTSTANDING, status.outstandingRequests());
        numbers.put(Stat.READS, statistics.summary(Timing.READ_LATENCY).count());
        numbers.put(Stat.WRITES, statistics.summary(Timing.UPDATE_LATENCY).count());
        numbers.put(Stat.LATENCY_SUM_MS, statistics.latency().sum());
        numbers.put(Stat.LATENCY_COUNT, statistics.latency().count());
        numbers.put(Stat.HEAP_BYTES, memory.totalMemory() - memory.freeMemory());
        numbers.put(Stat.HEAP_BYTES_MAX, memory.maxMemory());
        numbers.put(Stat.WATCHES, status.watchCount());
        numbers.put(Stat.SESSIONS, (long) status.sessionCount());
        numbers.put(Stat.ZXID, status.lastZxid());
        numbers.put(Stat.ZNODES, tree.nodeCount());
        numbers.put(Stat.EPHEMERALS, tree.ephemeralCount());
        HostPort clients = status.config().clientPort().listen();
        return new ServerStats(
                Optional.of(role()),
                Optional.of(ProductVersion.release()),
                clients.isNone() ? Optional.empty() : Optional.of(clients.toString()),
                Optional.of(condition.recentRefusals()),
                statistics.floods().recent(System.nanoTime()),
                numbers,
                gauges.lags(),
                RaftReport.NONE,
                Map.of());
    }
}
