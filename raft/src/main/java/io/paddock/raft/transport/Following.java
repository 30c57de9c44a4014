package io.paddock.raft.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import io.paddock.ratis.server.raftlog.RaftLog;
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
    void received(long leaderTerm, LeaderNote note) {
        synchronized (this) {
            if (leaderTerm < term) {
                return;
            }
            if (leaderTerm > term) {
                term = leaderTerm;
                committable = RaftLog.INVALID_LOG_INDEX;
                acknowledged = RaftLog.INVALID_LOG_INDEX;
                committed = RaftLog.INVALID_LOG_INDEX;
                lastIndexAtFirstContact = note.lastIndex();
            }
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

    /**
     * Returns where the log of the leader of {@code leaderTerm} ended when this run of Raft first heard from it, or an
     * index after every entry if it has not.
     */
    public synchronized long lastIndexAtFirstContact(long leaderTerm) {
        return leaderTerm == term ? lastIndexAtFirstContact : Long.MAX_VALUE;
    }

    /** Returns the round trip of a write according to the last note. */
    public long roundTripNanos() {
        return roundTripNanos;
    }
}
