package io.paddock.server.request;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Measures the silence of a client on one connection. Only time in which this server could have heard the client counts.
 *
 * <p>Owned by the event loop of the connection, except where a method documents otherwise. The time is an argument, from {@link
 * System#nanoTime}.
 */
public final class ClientSilence {

    /** The side that waits for the other. */
    public enum Situation {
        /** The server waits for the client's next request, or for it to read. */
        IDLE,
        /** The client waits for replies. The C client sends no ping then, so each reply counts as one. */
        AWAITS_REPLIES,
        /** The server does not read the socket, so the clock stands. */
        UNREAD,
        /**
         * The client waits through its own doing: an operator limits it, or it neither reads its replies nor leaves room
         * for a ping. The clock runs, although the client may be unable to show that it is alive.
         */
        AT_FAULT
    }

    private volatile Situation situation = Situation.IDLE;
    private volatile long heardNanos;

    /** When something last moved on the connection. Unlike {@link #heardNanos}, it does not follow a standing clock. */
    private long signNanos;

    /** Only for the thread that calls {@link #takeHeard}. */
    private long takenNanos;

    /** Starts with a new connection, which counts as a sign of life. */
    public ClientSilence(long nowNanos) {
        heardNanos = nowNanos;
        signNanos = nowNanos;
        takenNanos = nowNanos - 1;
    }

    /** Called when the client has sent something, or has made room in a full socket. */
    public void heard(long nowNanos) {
        heardNanos = nowNanos;
        signNanos = nowNanos;
    }

    /** Returns whether bytes that the socket takes now count as {@link #heard}. Events for an idle client never do. */
    public boolean countsReplies() {
        return situation == Situation.AWAITS_REPLIES || situation == Situation.UNREAD;
    }

    /** Returns the current situation. */
    public Situation situation() {
        return situation;
    }

    /** Changes the situation. */
    public void become(Situation next, long nowNanos) {
        if (situation == Situation.UNREAD) {
            heardNanos = nowNanos;
        }
        situation = next;
    }

    /** Returns when the silence began. Thread-safe. */
    public long sinceNanos(long nowNanos) {
        return situation == Situation.UNREAD ? nowNanos : heardNanos;
    }

    /**
     * Returns in how many ms the connection must close unless something moves, or nothing if the client's own timers suffice.
     * A client at fault is warned a third of its timeout before its session can expire. A clock stands for one timeout at
     * most, so that a stuck server does not keep the locks of a dead client.
     */
    public OptionalLong closingInMs(int timeoutMs, long nowNanos) {
        long stillMs = TimeUnit.NANOSECONDS.toMillis(nowNanos - signNanos);
        return switch (situation) {
            case IDLE, AWAITS_REPLIES -> OptionalLong.empty();
            case UNREAD -> OptionalLong.of(timeoutMs - stillMs);
            case AT_FAULT -> OptionalLong.of(timeoutMs * 2L / 3 - stillMs);
        };
    }

    /**
     * Returns whether the client counts as heard since the last call. Only for one thread, which need not be the event loop.
     *
     * @param stoppedNanos for a connection that has closed while an event loop or the process was stopped, when that stop
     *     began. A client that had missed no ping by then counts as heard, because its next one can no longer be read
     */
    public boolean takeHeard(int timeoutMs, OptionalLong stoppedNanos, long nowNanos) {
        long before = takenNanos;
        takenNanos = sinceNanos(nowNanos);
        return takenNanos != before
                || (stoppedNanos.isPresent()
                        && TimeUnit.NANOSECONDS.toMillis(stoppedNanos.getAsLong() - takenNanos) <= timeoutMs * 2L / 3);
    }
}
