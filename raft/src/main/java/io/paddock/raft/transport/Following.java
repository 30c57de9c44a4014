package io.paddock.raft.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import io.paddock.ratis.server.raftlog.RaftLog;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The follower's side of the {@link LeaderNote}s. It commits an entry as soon as it has acknowledged it and the leader
 * has called it committable, both in the same term (docs/decisions/0017). Thread-safe.
 */
public final class Following {

    private final LongConsumer commit;
    private final Supplier<FollowerNote> ownNote;

    /** The newest term with a request. The other fields belong to it. */
    @GuardedBy("this")
    private long term = -1;

    @GuardedBy("this")
    private long committable;

    @GuardedBy("this")
    private long acknowledged;

    @GuardedBy("this")
    private long committed;

    @GuardedBy("this")
    private long lastIndexAtFirstContact;

    @GuardedBy("this")
    private long leaderCommit;

    private volatile long roundTripNanos;

    /**
     * @param commit commits this server's log up to an index
     * @param ownNote returns what this server currently reports to its leader
     */
    public Following(LongConsumer commit, Supplier<FollowerNote> ownNote) {
        this.commit = commit;
        this.ownNote = ownNote;
    }

    /** Called for each request that Ratis has taken, before {@link #acknowledged}. */
    void received(long leaderTerm, long commitOfLeader, LeaderNote note) {
        synchronized (this) {
            if (leaderTerm < term) {
                return;
            }
            if (leaderTerm > term) {
                term = leaderTerm;
                committable = RaftLog.INVALID_LOG_INDEX;
                acknowledged = RaftLog.INVALID_LOG_INDEX;
                committed = RaftLog.INVALID_LOG_INDEX;
                leaderCommit = RaftLog.INVALID_LOG_INDEX;
                lastIndexAtFirstContact = Math.max(note.lastIndex(), commitOfLeader);
            }
            leaderCommit = Math.max(leaderCommit, commitOfLeader);
            committable = Math.max(committable, note.committable());
            roundTripNanos = note.roundTripNanos();
        }
        commitWhatIsDue();
    }

    /** Called when this server has sent a reply to the leader of {@code leaderTerm}. */
    void acknowledged(long leaderTerm, AppendEntriesReplyProto reply) {
        synchronized (this) {
            if (leaderTerm != term || reply.getResult() != AppendEntriesReplyProto.AppendResult.SUCCESS) {
                return;
            }
            acknowledged = Math.max(acknowledged, reply.getMatchIndex());
        }
        commitWhatIsDue();
    }

    private void commitWhatIsDue() {
        long due;
        synchronized (this) {
            due = Math.min(committable, acknowledged);
            if (due <= committed) {
                return;
            }
            committed = due;
        }
        commit.accept(due);
    }

    /** Returns the reply as it is sent. */
    AppendEntriesReplyProto withNote(AppendEntriesReplyProto reply) {
        return reply.getIsHearbeat() ? ownNote.get().addTo(reply) : reply;
    }

    /** Called for a snapshot notification: the leader has committed everything before the first entry of its log. */
    public synchronized void offered(long leaderTerm, long firstIndex) {
        if (leaderTerm == term) {
            leaderCommit = Math.max(leaderCommit, firstIndex - 1);
        }
    }

    /** Returns the highest index that the leader of {@code leaderTerm} has reported as committed. */
    public synchronized OptionalLong leaderCommit(long leaderTerm) {
        return leaderTerm == term ? OptionalLong.of(leaderCommit) : OptionalLong.empty();
    }

    /** Returns where the log of the leader of {@code leaderTerm} ended when this run of Raft first heard from it. */
    public synchronized OptionalLong lastIndexAtFirstContact(long leaderTerm) {
        return leaderTerm == term ? OptionalLong.of(lastIndexAtFirstContact) : OptionalLong.empty();
    }

    /** Returns the round trip of a write according to the last note. */
    public long roundTripNanos() {
        return roundTripNanos;
    }
}
