package io.paddock.server.request.write;

import java.util.concurrent.TimeUnit;

/**
 * Determines how long the next entry waits for more writes after the previous one is done.
 *
 * <p>Each entry has a high fixed cost: every server writes it to disk and passes it through several threads. Clients
 * that wait for their replies send their next writes a moment after these. If the next entry were submitted at once, it
 * would miss them, and there would be twice as many entries, each half as full. So the next entry waits until it
 * contains {@link #SHARE} of all writes that were in progress or waiting just before the previous replies.
 *
 * <p>The write of a single client never waits, because there are no others. If another server was faster with its
 * replies, the next writes of its clients may be here before the previous ones are answered here. To avoid counting
 * these clients twice, waiting writes count only as far as they did for the entry before. If clients write at a
 * constant rate without waiting for replies, an entry takes a third longer to fill. The wait is limited to {@link
 * #TIMES} the duration of the last entry and to {@link #WAIT_NANOS_MAX}.
 *
 * <p>Waiting is useless if clients pause before their next write. After two such entries in a row, the next {@link
 * #PAUSE_MIN} entries do not wait. If it happens again, the number doubles, up to {@link #PAUSE_MAX}.
 *
 * <p>Times are from {@link System#nanoTime}. Amounts are numbers of writes, regardless of their size, because the aim
 * is to wait for clients. Thread-safe; {@link #left} and {@link #done} are called once for each entry, and {@link
 * #answering} in between unless the log refused it. If full entries overlap, the last one counts.
 */
final class WriteCoalescing {

    private static final double SHARE = 0.65;
    private static final int TIMES = 2;
    private static final long WAIT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int UNANSWERED = -1;
    private static final int PAUSE_MIN = 4;
    private static final int PAUSE_MAX = 256;

    /** The number of writes to wait for, and the time limit. */
    private record Goal(double writes, long endNanos) {}

    private volatile Goal goal = new Goal(0, 0);
    private volatile int sentWrites;
    private volatile long sentNanos;
    /**
     * The number of writes that waited just before the entry was answered, but at most as many as for the entry before.
     */
    private volatile int others = UNANSWERED;

    /** The number of writes that waited then. Changed only by {@link #answering}. */
    private int lastWaiting;

    /**
     * The number of entries that will still be submitted without waiting. This and the following fields are changed
     * only by {@link #left}.
     */
    private volatile int pause;

    private int nextPause = PAUSE_MIN;
    private boolean wasInVain;

    /** Called when an entry with {@code writes} writes is submitted. */
    void left(int writes, long nowNanos) {
        int paused = pause;
        if (paused > 0) {
            pause = paused - 1;
        } else {
            learn(writes < goal.writes());
        }
        sentWrites = writes;
        sentNanos = nowNanos;
        others = UNANSWERED;
    }

    private void learn(boolean isInVain) {
        if (!isInVain) {
            nextPause = PAUSE_MIN;
        } else if (wasInVain) {
            pause = nextPause;
            nextPause = Math.min(PAUSE_MAX, nextPause * 2);
        }
        wasInVain = isInVain && !wasInVain;
    }

    /**
     * Called before the writes of the entry are answered.
     *
     * @param waiting the number of writes of other clients that are waiting
     */
    void answering(int waiting) {
        others = Math.min(waiting, lastWaiting);
        lastWaiting = waiting;
    }

    /**
     * Called when the entry is done.
     *
     * @param waiting the number of waiting writes
     */
    void done(int waiting, long nowNanos) {
        long timeout = Math.min(WAIT_NANOS_MAX, TIMES * (nowNanos - sentNanos));
        int counted = others;
        goal = new Goal(goal(counted == UNANSWERED ? waiting : counted), nowNanos + timeout);
    }

    private double goal(int waiting) {
        return SHARE * (sentWrites + waiting);
    }

    /**
     * Returns how long the next entry waits, in ns.
     *
     * @param waiting the number of waiting writes, while no entry is in progress
     */
    long waitNanos(int waiting, long nowNanos) {
        Goal current = goal;
        return pause > 0 || waiting >= current.writes() ? 0 : Math.max(0, current.endNanos() - nowNanos);
    }

    /** Returns whether the waiting writes will be submitted as soon as the current entry is done. */
    boolean isEnough(int waiting) {
        return pause > 0 || waiting >= goal(waiting);
    }
}
