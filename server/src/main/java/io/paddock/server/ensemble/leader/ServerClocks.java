package io.paddock.server.ensemble.leader;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the clocks of all servers. The median counts as the correct time, so a leader with a wrong clock does no
 * harm. Reports clocks that differ. Thread-safe.
 */
public final class ServerClocks {

    private static final Logger LOG = LoggerFactory.getLogger(ServerClocks.class);
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** Used until every other server has answered once. It doubles after each reading with a slow answer. */
    private static final long SHORT_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** With two clocks, it is unknown which one is correct. */
    private static final int CLOCKS_MIN = 3;

    private static final long SMALL_ERROR_MS_MAX = 60_000;

    private final int self;
    private final LongSupplier clockMs;
    private final LongSupplier nanos;
    private final long toleranceMs;
    private final long startNanos;
    private final IntFunction<CompletionStage<OptionalLong>> reader;

    /**
     * For each server, the difference between its clock and this server's monotonic clock. So a jump of this server's
     * clock does not affect the others.
     */
    private final Map<Integer, Long> offsets = new ConcurrentHashMap<>();

    /**
     * For each server that has answered the last request, this server's own offset at that time. An older reading still
     * counts for the median, but does not confirm a clock.
     */
    private final Map<Integer, Long> witnesses = new ConcurrentHashMap<>();

    /** This server's own offset when the last reading began. */
    @GuardedBy("this")
    private long readOwnMs;

    @GuardedBy("this")
    private boolean isOutdated;

    @GuardedBy("this")
    private final Set<Integer> differing = new TreeSet<>();

    @GuardedBy("this")
    private CompletableFuture<Void> reading = CompletableFuture.completedFuture(null);

    @GuardedBy("this")
    private long readNanos;

    @GuardedBy("this")
    private long retryNanos = SHORT_PAUSE_NANOS;

    /** Whether a server was slow in the last reading. Frequent TLS handshakes would keep a busy server slow. */
    private volatile boolean wasSlow;

    private volatile boolean isAlone;

    /**
     * Creates an object that knows this server's clock only.
     *
     * @param self this server's id
     * @param clockMs its wall clock, in ms since 1970
     * @param nanos a monotonic clock, such as {@link System#nanoTime}
     * @param toleranceMs smaller differences are ignored
     * @param reader reads the clock of another server, which may not report it
     */
    public ServerClocks(
            int self,
            LongSupplier clockMs,
            LongSupplier nanos,
            long toleranceMs,
            IntFunction<CompletionStage<OptionalLong>> reader) {
        this.self = self;
        this.clockMs = clockMs;
        this.nanos = nanos;
        this.toleranceMs = toleranceMs;
        this.reader = reader;
        this.startNanos = nanos.getAsLong();
        this.readNanos = startNanos - PAUSE_NANOS;
        this.readOwnMs = ownOffsetMs();
    }

    /**
     * Like {@link #compare}, but only if a clock is unknown, this server's has jumped, or the last reading is old.
     *
     * @param others the ids of the other members
     * @param leader for the log message
     */
    public synchronized void look(Set<Integer> others, OptionalInt leader) {
        isAlone = others.isEmpty();
        boolean isComplete = offsets.keySet().containsAll(others) && !isOutdated;
        if (hasJumpedSince(readOwnMs) || nanos.getAsLong() - readNanos >= (isComplete ? PAUSE_NANOS : retryNanos)) {
            compare(others, leader);
        }
    }

    /** Makes {@link #look} and {@link #readUnlessCurrent} treat the other clocks as unknown, until they are read again. */
    public synchronized void outdate() {
        isOutdated = true;
    }

    /** Returns whether the reading that {@link #outdate} has asked for is still to come. */
    synchronized boolean isOutdated() {
        return isOutdated;
    }

    /** Returns whether others may find another median, because they last read this server's clock before its start. */
    boolean mayDisagree() {
        return nanos.getAsLong() - startNanos < PAUSE_NANOS + SHORT_PAUSE_NANOS && !areInSync();
    }

    /** Returns whether the clock of one of the other members has been read, or there is none. */
    boolean knowsAnyOf(Set<Integer> others) {
        return others.isEmpty() || others.stream().anyMatch(offsets::containsKey);
    }

    /** Returns whether all known clocks show this server's time. */
    boolean areInSync() {
        long own = clockMs.getAsLong();
        return clocks(own).values().stream().allMatch(clock -> Math.abs(clock - own) <= toleranceMs);
    }

    private long ownOffsetMs() {
        return clockMs.getAsLong() - TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong());
    }

    private boolean hasJumpedSince(long offsetMs) {
        return Math.abs(ownOffsetMs() - offsetMs) > toleranceMs;
    }

    /** Logs the result of the last reading, if that has ended, and reads the clocks of the other servers again. */
    public synchronized void compare(Set<Integer> others, OptionalInt leader) {
        if (reading.isDone()) {
            offsets.keySet().retainAll(others);
            witnesses.keySet().retainAll(others);
            report(leader);
            retryNanos = wasSlow ? Math.min(PAUSE_NANOS, 2 * retryNanos) : SHORT_PAUSE_NANOS;
            readAll(others);
        }
    }

    @GuardedBy("this")
    private void readAll(Set<Integer> others) {
        readNanos = nanos.getAsLong();
        readOwnMs = ownOffsetMs();
        isOutdated = false;
        wasSlow = false;
        reading = CompletableFuture.allOf(others.stream().map(this::read).toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<Void> read(int server) {
        long ownMs = ownOffsetMs();
        long begin = nanos.getAsLong();
        return reader.apply(server).toCompletableFuture().handle((clock, failure) -> {
            long tookMs = TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - begin);
            witnesses.remove(server);
            if (tookMs > toleranceMs / 2) {
                // A slow answer is useless, because the clock may have been read at any moment in between.
                wasSlow = true;
            } else if (failure == null && clock.isPresent()) {
                offsets.put(server, clock.getAsLong() - TimeUnit.NANOSECONDS.toMillis(begin) - tookMs / 2);
                witnesses.put(server, ownMs);
            }
            return null;
        });
    }

    /** Reads the clocks of the other servers unless some are known and current. The result completes with the last answer. */
    public synchronized Future<Void> readUnlessCurrent(Set<Integer> others) {
        isAlone = others.isEmpty();
        if (others.isEmpty() || !(offsets.isEmpty() || isOutdated || hasJumpedSince(readOwnMs))) {
            return CompletableFuture.completedFuture(null);
        }
        readAll(others);
        return reading;
    }

    /** Returns this server's time, or the median if most other servers differ from it. */
    public long nowMs() {
        long own = clockMs.getAsLong();
        List<Long> clocks = new ArrayList<>(clocks(own).values());
        if (clocks.size() < CLOCKS_MIN) {
            return own;
        }
        long middle = middle(clocks, own);
        return Math.abs(middle - own) <= toleranceMs ? own : middle;
    }

    /** Returns whether the clock of another server shows {@link #nowMs} too, or there is no other server. */
    public boolean isConfirmed() {
        long nowMs = nowMs();
        Map<Integer, Long> others = clocks(nowMs);
        return isAlone
                || witnesses.entrySet().stream()
                        .filter(witness -> !hasJumpedSince(witness.getValue()))
                        .map(witness -> others.get(witness.getKey()))
                        .anyMatch(clock -> clock != null && Math.abs(clock - nowMs) <= toleranceMs);
    }

    /**
     * Returns by how much this server's clock is ahead of {@link #nowMs}, if every server finds the same median. Empty if
     * that is more than a minute, or if this clock has jumped since the others were read.
     */
    OptionalLong smallErrorMs() {
        long own = clockMs.getAsLong();
        List<Long> clocks = clocks(own).values().stream().sorted().toList();
        long errorMs = own - middle(new ArrayList<>(clocks), own);
        boolean isClear = clocks.size() >= CLOCKS_MIN
                && clocks.get(clocks.size() / 2) - clocks.get((clocks.size() - 1) / 2) <= toleranceMs
                && !witnesses.values().stream().allMatch(this::hasJumpedSince)
                && (Math.abs(errorMs) <= toleranceMs || isConfirmed());
        return isClear && Math.abs(errorMs) <= SMALL_ERROR_MS_MAX
                ? OptionalLong.of(Math.abs(errorMs) <= toleranceMs ? 0 : errorMs)
                : OptionalLong.empty();
    }

    /** Returns by how much this server's clock is ahead of the median of the others; 0 if none is known. */
    public long aheadMs() {
        long own = clockMs.getAsLong();
        Map<Integer, Long> others = clocks(own);
        others.remove(self);
        return others.isEmpty() ? 0 : own - middle(new ArrayList<>(others.values()), own);
    }

    /** Returns by how much this server's clock is ahead of another one; 0 if that is unknown. */
    long aheadOfMs(int server) {
        long own = clockMs.getAsLong();
        return own - clocks(own).getOrDefault(server, own);
    }

    private Map<Integer, Long> clocks(long own) {
        long steadyMs = TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong());
        Map<Integer, Long> clocks = new TreeMap<>();
        offsets.forEach((server, offset) -> clocks.put(server, steadyMs + offset));
        clocks.put(self, own);
        return clocks;
    }

    /** If the number of clocks is even, returns the middle one that is closer to this server's. */
    private static long middle(List<Long> clocks, long own) {
        clocks.sort(null);
        long high = clocks.get(clocks.size() / 2);
        long low = clocks.get((clocks.size() - 1) / 2);
        return Math.abs(high - own) < Math.abs(low - own) ? high : low;
    }

    @GuardedBy("this")
    private void report(OptionalInt leader) {
        long own = clockMs.getAsLong();
        Map<Integer, Long> clocks = clocks(own);
        long right = clocks.size() < CLOCKS_MIN ? own : middle(new ArrayList<>(clocks.values()), own);
        Map<Integer, Long> wrong = new HashMap<>();
        clocks.forEach((server, clock) -> {
            if (Math.abs(clock - right) > toleranceMs) {
                wrong.put(server, clock - right);
            }
        });
        wrong.forEach((server, byMs) -> {
            if (differing.add(server)) {
                LOG.warn(
                        "the clock of server {}{} is {} s {} {}: synchronise the clocks",
                        server,
                        leader.equals(OptionalInt.of(server)) ? " (the leader)" : "",
                        TimeUnit.MILLISECONDS.toSeconds(Math.abs(byMs)),
                        byMs > 0 ? "ahead of" : "behind",
                        clocks.size() < CLOCKS_MIN ? "the clock of this server" : "the clocks of the other servers");
            }
        });
        differing.removeIf(server -> {
            boolean isRight = clocks.containsKey(server) && !wrong.containsKey(server);
            if (isRight) {
                LOG.info("the clock of server {} is in sync again", server);
            }
            return isRight;
        });
    }
}
