package io.paddock.server.admin.status;

import io.paddock.server.admin.monitor.ServerStatus;
import io.paddock.server.admin.monitor.ServerStatus.RaftStatus;
import io.paddock.server.admin.monitor.ServerStatus.TreeFigures;
import io.paddock.server.config.HostPort;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.metrics.Timing;
import io.paddock.server.process.ProductVersion;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The figures of this server, for operators here and at other servers.
 * Values are whole numbers or words. Counts grow from the start of the server, so that readers can compute rates.
 * Thread-safe.
 */
public final class ServerFigures {

    /** Before the id of another server: how many log entries it lacks. Only the leader has this figure. */
    static final String LAG_OF = "lagOf";

    /** The address on which the server accepts clients. */
    static final String CLIENT_ADDRESS = "clientAddress";

    private static final Pattern PEER_LAG = Pattern.compile("raft_peer_(\\d+)_lag_entries");
    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ServerStatus status;
    private final ServerStatistics statistics;
    private final OwnCondition condition;
    private final LongSupplier spareBytes;
    private final Executor background;
    private final long startNanos = System.nanoTime();
    private final AtomicBoolean isCollecting = new AtomicBoolean();
    private volatile Map<String, Object> last = Map.of();
    private volatile long collectedNanos = System.nanoTime() - FRESH_NANOS;

    /** @param background collects figures, which may wait for the disk */
    public ServerFigures(
            ServerStatus status,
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

    /** Returns the last figures, and collects them again for the next call. Does not wait. */
    public Map<String, Object> last() {
        refresh();
        Map<String, Object> figures = new HashMap<>(last);
        // The role of some seconds ago would report an election that has ended.
        figures.replace("role", role());
        figures.replace(Condition.DISK_SPARE_BYTES.figure(), spareBytes.getAsLong());
        return figures;
    }

    private String role() {
        return status.isServing() ? status.mode().text() : "none";
    }

    private void refresh() {
        if (System.nanoTime() - collectedNanos < FRESH_NANOS || !isCollecting.compareAndSet(false, true)) {
            return;
        }
        try {
            background.execute(() -> {
                try {
                    last = Map.copyOf(collect());
                    collectedNanos = System.nanoTime();
                } finally {
                    isCollecting.set(false);
                }
            });
        } catch (RejectedExecutionException stopping) {
            isCollecting.set(false);
        }
    }

    /** Returns the current figures. May wait for the disk. */
    SortedMap<String, Object> collect() {
        Map<String, Number> metrics = status.paddockMetrics();
        RaftStatus raft = status.raft();
        TreeFigures tree = status.tree();
        Runtime memory = Runtime.getRuntime();
        SortedMap<String, Object> figures = new TreeMap<>();
        figures.put("role", role());
        figures.put(Condition.DISK_SPARE_BYTES.figure(), spareBytes.getAsLong());
        condition.measure(metrics).forEach((name, value) -> figures.put(name.figure(), value));
        figures.put("version", ProductVersion.release());
        HostPort clients = status.config().clientPort().listen();
        if (!clients.isNone()) {
            figures.put(CLIENT_ADDRESS, clients.toString());
        }
        figures.put("uptimeMs", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
        figures.put("measuredMs", TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        figures.put("leader", (long) raft.leaderId());
        figures.put("term", raft.term());
        figures.put("lastIndex", raft.logEndIndex());
        figures.put("appliedIndex", raft.appliedIndex());
        figures.put("connections", (long) status.connections().size());
        figures.put("outstanding", status.outstandingRequests());
        figures.put("reads", statistics.summary(Timing.READ_LATENCY).count());
        figures.put("writes", statistics.summary(Timing.UPDATE_LATENCY).count());
        figures.put("latencySumMs", statistics.latency().sum());
        figures.put("latencyCount", statistics.latency().count());
        figures.put("heapBytes", memory.totalMemory() - memory.freeMemory());
        figures.put("heapBytesMax", memory.maxMemory());
        figures.put("dataBytes", metrics.get("data_dir_bytes").longValue());
        figures.put("freeBytes", metrics.get("data_dir_free_bytes").longValue());
        figures.put("watches", status.watchCount());
        figures.put("sessions", (long) status.sessionCount());
        figures.put(PeerStatus.ZXID, status.lastZxid());
        figures.put("znodes", tree.nodeCount());
        figures.put("ephemerals", tree.ephemeralCount());
        metrics.forEach((name, value) -> {
            Matcher peer = PEER_LAG.matcher(name);
            if (peer.matches()) {
                figures.put(LAG_OF + peer.group(1), Math.max(0, value.longValue()));
            }
        });
        return figures;
    }
}
