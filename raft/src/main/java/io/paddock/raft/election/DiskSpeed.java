package io.paddock.raft.election;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Judges this server's disk by the fsyncs of its log. The disk is slow if their median is high in two periods in a
 * row, and until it is low in two. An idle disk keeps its verdict.
 *
 * <p>Time in which the role thread did not run either is deducted: then the process lacked a CPU, or was paused. Times
 * are in ms of a monotonic clock. Thread-safe.
 */
public final class DiskSpeed {

    /** The median from which a disk is slow. It has recovered below half of it. */
    static final long SLOW_MS = 100;

    private static final long PERIOD_MS_MIN = 4_000;
    private static final int PERIOD_FSYNCS_MIN = 3;
    /** Shorter fsyncs count as 0, and shorter pauses are ignored. */
    private static final long NOTABLE_MS = 10;
    /** A single fsync of this length can cost a leader its leadership. */
    private static final long STALL_MS = 1_000;

    private static final long RECENT_MS = 60_000;
    private static final int PAUSES_MAX = 100;

    private record Pause(long beginMs, long endMs) {}

    @GuardedBy("this")
    private final Deque<Pause> pauses = new ArrayDeque<>();

    /** The notable fsyncs of this period. */
    @GuardedBy("this")
    private final List<Long> notable = new ArrayList<>();

    @GuardedBy("this")
    private int count;

    @GuardedBy("this")
    private long periodBeginMs;

    @GuardedBy("this")
    private long medianMs;

    @GuardedBy("this")
    private long earlierMedianMs;

    @GuardedBy("this")
    private long lastMs;

    @GuardedBy("this")
    private long lastEndMs;

    @GuardedBy("this")
    private long longestMs;

    @GuardedBy("this")
    private long lookDueMs = Long.MAX_VALUE;

    @GuardedBy("this")
    private long suspectUntilMs = Long.MIN_VALUE;

    @GuardedBy("this")
    private boolean isSlow;

    /** Called by the role thread at each check, with the time until its next one. Returns the longest fsync since the previous one. */
    synchronized long look(long nowMs, long pauseMs) {
        if (nowMs - NOTABLE_MS >= lookDueMs) {
            pauses.add(new Pause(lookDueMs, nowMs));
            if (pauses.size() > PAUSES_MAX) {
                pauses.remove();
            }
        }
        lookDueMs = nowMs + pauseMs;
        long longest = longestMs;
        longestMs = 0;
        return longest;
    }

    /** Records an fsync that has just ended. Allocates nothing for a quick one. */
    synchronized void flushed(long tookMs, long nowMs) {
        lastMs = tookMs < NOTABLE_MS ? tookMs : tookMs - pausedMs(nowMs - tookMs, nowMs);
        lastEndMs = nowMs;
        longestMs = Math.max(longestMs, lastMs);
        if (lastMs >= STALL_MS) {
            suspectUntilMs = nowMs + RECENT_MS;
        }
        if (lastMs >= NOTABLE_MS) {
            notable.add(lastMs);
        }
        if (count++ == 0) {
            periodBeginMs = nowMs - tookMs;
        }
        if (count >= PERIOD_FSYNCS_MIN && nowMs - periodBeginMs >= PERIOD_MS_MIN) {
            endPeriod();
        }
    }

    @GuardedBy("this")
    private long pausedMs(long beginMs, long nowMs) {
        long paused = nowMs > lookDueMs ? nowMs - Math.max(beginMs, lookDueMs) : 0;
        for (Pause pause : pauses) {
            paused += Math.max(0, Math.min(nowMs, pause.endMs()) - Math.max(beginMs, pause.beginMs()));
        }
        return paused;
    }

    @GuardedBy("this")
    private void endPeriod() {
        notable.sort(null);
        int middle = notable.size() - 1 - count / 2;
        earlierMedianMs = medianMs;
        medianMs = middle < 0 ? 0 : notable.get(middle);
        isSlow = isSlow ? Math.max(medianMs, earlierMedianMs) >= SLOW_MS / 2 : atLeastMs() >= SLOW_MS;
        notable.clear();
        count = 0;
    }

    synchronized boolean isSlow() {
        return isSlow;
    }

    /** Returns a low estimate of an fsync, by which a leader judges itself. */
    synchronized long atLeastMs() {
        return Math.min(medianMs, earlierMedianMs);
    }

    /** Returns a high estimate of an fsync, by which a leader judges this server as its successor. */
    public synchronized long atMostMs() {
        return Math.max(lastMs, Math.max(medianMs, earlierMedianMs));
    }

    /** Returns whether this server would probably have to give the leadership up again. */
    public synchronized boolean isSuspect(long nowMs) {
        return isSlow || nowMs < suspectUntilMs;
    }

    /** Returns the median fsync if the disk is slow and was used in the last minute, otherwise 0. */
    public synchronized long slowMs(long nowMs) {
        return isSlow && nowMs - lastEndMs < RECENT_MS ? medianMs : 0;
    }
}
