package io.paddock.raft;

/**
 * The way of writes and session reports to the leader, which lies outside Raft. Raft asks for it to judge the progress of
 * the leader and of this server. Any thread may call the methods, and none may wait.
 */
public interface WritePath {

    /** For a state whose writes all begin at the leader. */
    WritePath NONE = new WritePath() {};

    /**
     * Returns how long the peer port of this server's leader has sent nothing, or {@link Long#MAX_VALUE} if it never has,
     * or if its connections keep breaking before a write arrives. A working one answers every {@link RaftTimeouts#heartbeatMs}.
     */
    default long leaderSilentMs(int leader) {
        return 0;
    }

    /** Returns whether writes that go to another server's log are not applied here yet. A probe is such a write. */
    default boolean hasForwardedWrites() {
        return false;
    }

    /** Forwards a write without effects, and opens a new connection to the leader. Each waits for its predecessor. */
    default void probe() {}

    /** Returns how long a {@link #probe} has failed to open its connection, or 0. */
    default long leaderRefusingMs() {
        return 0;
    }

    /** Returns whether the last {@link #probe} is not applied yet. */
    default boolean isProbing() {
        return false;
    }

    /** Returns a number that grows while a write from another server arrives slowly. */
    default long partsReceived() {
        return 0;
    }

    /** Returns a number that grows while the apply thread works for this server's clients, which no other server has to. */
    default long deliveries() {
        return 0;
    }

    /** Returns by how much the periodic work is overdue that reports or expires sessions and moves writes. */
    default long lateMs() {
        return 0;
    }
}
