package io.paddock.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/**
 * The replicated state machine. {@link RaftNode} calls it from three threads:
 *
 * <ul>
 * <li>The apply thread calls {@link #apply} and {@link #membersChanged} in the order of the log. An exception stops the
 * process.
 * <li>The role thread calls {@link #leaderChanged}, {@link #leaderReady} and {@link #leadershipLost} in order, each
 * only after a change. They may block briefly. It also calls {@link #install} while there is no apply thread, unless
 * {@link RaftNode#start} does.
 * <li>The snapshot thread calls {@link #checkpoint}, never during {@link #install}.
 * </ul>
 */
public interface ReplicatedState {

    /** Returns the last applied entry. After a restart, entries up to it are not applied again. */
    LogPosition applied();

    /**
     * Applies an entry. The array belongs to the log and must not be changed. This server's log may not have flushed the
     * entry yet, so the state must call {@link RaftNode#awaitDurable} before it stores the effects.
     */
    void apply(byte[] entry, long term, long index);

    /**
     * Sets the members, in the order of the log. Also called for each new leader without a change, and again after a
     * restart if no later entry was applied. So it must be idempotent.
     */
    void membersChanged(List<RaftMember> members, long term, long index);

    /**
     * Creates a complete copy of the state in {@code target}, which must not exist, while {@link #apply} continues.
     * Everything in the copy is also durable in this state, so {@link #applied} after a restart is never before a
     * checkpoint.
     *
     * @return the last entry in the copy
     */
    LogPosition checkpoint(Path target) throws IOException;

    /**
     * Replaces the state with a copy of {@code checkpoint}, which must not change. No other method is called meanwhile.
     * If the process dies, the state is either before {@code checkpoint} or at it, and this method is called again at
     * the next start.
     */
    void install(Checkpoint checkpoint) throws IOException;

    /** Sets the leader as far as this server knows, with its term. Empty while there is none. */
    void leaderChanged(OptionalInt leader, long term);

    /**
     * Returns whether the leader is about to submit another entry, which can carry the next commit notification.
     * Thread-safe; called often.
     */
    default boolean expectsToSubmit() {
        return false;
    }

    /** Returns whether clients are connected, who would notice a later commit. Thread-safe; called often. */
    default boolean hasClients() {
        return true;
    }

    /** Returns this server's priority for the leadership, at least 0. The highest one leads. Thread-safe. */
    default int leaderPriority() {
        return 0;
    }

    /** Called when this server is the leader and has applied all entries of earlier terms. */
    void leaderReady(long term);

    /** Called when this server has lost the leadership, or has a new term. */
    void leadershipLost();

    /**
     * Called when the ensemble goes on without this server. Its clients should connect to other servers, and it should
     * take none until {@link #keepsUp}. Called by the role thread, or within {@link RaftNode#checkProgress}.
     */
    void othersGoOn(String reason);

    /** Called when the reason for {@link #othersGoOn} has ended, by the same threads. */
    default void keepsUp() {}

    /** Returns the way of this server's writes to the leader. It stays the same. Thread-safe. */
    default WritePath writePath() {
        return WritePath.NONE;
    }

    /** Returns the time above which a single fsync of the log causes a warning. Thread-safe. */
    default long fsyncWarningMs() {
        return Long.MAX_VALUE;
    }

    /** Returns what measures the log. It stays the same. Thread-safe. */
    default LogObserver logObserver() {
        return LogObserver.NONE;
    }

    /** Reports the duration of a flush of the log. Called by the log's thread. */
    default void logFlushed(long nanos) {}
}
