package io.paddock.ratis.server.impl;

import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.util.JvmPauseMonitor;
import io.paddock.ratis.util.TimeDuration;
import io.paddock.ratis.util.Timestamp;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * The times in which this process did not run. They count against no other server, which may have stood too. Ratis instead
 * lets a leader step down after each long pause. Thread-safe.
 *
 * <p>Only for deciding when to give up on a server. A lease, or any other rule for safety, must use the real time.
 *
 * <p>A pause is a delay of more than 0.1 s in a thread that runs every 0.15 s. It counts twice, but adds at most 0.6 s, so
 * the servers need not resume at the same moment. The shorter stops of a CPU limit count as running time, and delay no
 * election. A leader that was paused alone steps down when it hears of the new term, or hears nobody for an election
 * timeout.
 */
public final class Pauses {

    /** How often Ratis' pause monitor runs. */
    private static final long PERIOD_MS = 150;

    /** Any further delay of the monitor is a pause. A CPU limit stops a process for less at a time. */
    private static final long DELAY_MS_MAX = 100;

    /** Covers the unnoticed beginning of a pause, and servers that resume a little later. */
    private static final long ALLOWANCE_MS_MAX = 600;

    private static final int REMEMBERED_MAX = 256;
    private static final long NEVER = Long.MAX_VALUE;

    private final Deque<Pause> recent = new ArrayDeque<>();
    private long dueMs = NEVER;

    private record Pause(long beginMs, long endMs) {}

    /** Returns how much of the last {@code elapsedMs} counts against the other servers. */
    public static long countedMs(RaftServer.Division server, long elapsedMs) {
        return ((RaftServerProxy) server.getRaftServer()).pauses.countedMs(elapsedMs, nowMs());
    }

    static long countedMsSince(RaftServerImpl server, Timestamp contact) {
        return countedMs(server, contact.elapsedTimeMs());
    }

    /** The allowance is given only once, so that a process which is stopped again and again still notices a failure. */
    synchronized long countedMs(long elapsedMs, long nowMs) {
        notePause(nowMs);
        long pausedMs = 0;
        for (Pause pause : recent) {
            pausedMs += Math.max(0, pause.endMs() - Math.max(pause.beginMs(), nowMs - elapsedMs));
        }
        return Math.max(0, elapsedMs - pausedMs - Math.min(pausedMs, ALLOWANCE_MS_MAX));
    }

    synchronized void monitorRan(long nowMs) {
        notePause(nowMs);
        dueMs = nowMs + PERIOD_MS + DELAY_MS_MAX;
    }

    /** The first thread that runs again ends the pause. So time goes on if only the monitor is stuck. */
    private void notePause(long nowMs) {
        if (nowMs > dueMs) {
            recent.add(new Pause(dueMs, nowMs));
            dueMs = NEVER;
            if (recent.size() > REMEMBERED_MAX) {
                recent.remove();
            }
        }
    }

    /** Called by the monitor after each sleep, however long that has taken. */
    static void handleJvmPause(RaftServerProxy server, TimeDuration extra, TimeDuration close, TimeDuration stepDown) {
        server.pauses.monitorRan(nowMs());
    }

    static JvmPauseMonitor.Builder setThresholdAndPeriod(JvmPauseMonitor.Builder monitor, TimeDuration threshold) {
        return monitor.setSleepDeviationThreshold(threshold)
                .setSleepTime(TimeDuration.valueOf(PERIOD_MS, TimeUnit.MILLISECONDS));
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
