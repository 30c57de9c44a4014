package io.paddock.raft.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.raft.LogPosition;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import io.paddock.ratis.server.raftlog.RaftLog;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/** The follower's side of the {@link LeaderNote}s. It commits by {@link FollowerCommit}. Thread-safe. */
public final class Following {

    private final LongConsumer commit;
    private final LongSupplier flushed;
    private final Supplier<FollowerNote> ownNote;
    private final ObjLongConsumer<LogPosition> mismatch;
    private final LeaderReports leaderReports = new LeaderReports();

    /** The newest term with a request. The other fields belong to it. */
    @GuardedBy("this")
    private long term = -1;

    @GuardedBy("this")
    private long committable;

    @GuardedBy("this")
    private long acknowledged;

    @GuardedBy("this")
    private long matched;

    @GuardedBy("this")
    private long lastIndexAtFirstContact;

    @GuardedBy("this")
    private long leaderCommit;

    private volatile long roundTripNanos;

    /**
     * @param commit commits this server's log up to an index
     * @param flushed returns the last entry on this server's disk
     * @param ownNote returns what this server currently reports to its leader
     * @param mismatch gets an entry after which this server has refused to append, and its leader's term
     */
    public Following(
            LongConsumer commit,
            LongSupplier flushed,
            Supplier<FollowerNote> ownNote,
            ObjLongConsumer<LogPosition> mismatch) {
        this.mismatch = mismatch;
        this.commit = commit;
        this.flushed = flushed;
        this.ownNote = ownNote;
    }

    /** Returns the reports of leaders, even those that Ratis has not taken. */
    public LeaderReports leaderReports() {
        return leaderReports;
    }

    /**
     * Called for each request that Ratis has taken, before {@link #acknowledged}.
     *
     * @param appended its last entry, or no index if it has none or was rejected
     */
    void received(long leaderTerm, long commitOfLeader, long appended, LeaderNote note) {
        synchronized (this) {
            if (leaderTerm < term) {
                return;
            }
            if (leaderTerm > term) {
                term = leaderTerm;
                committable = RaftLog.INVALID_LOG_INDEX;
                acknowledged = RaftLog.INVALID_LOG_INDEX;
                matched = RaftLog.INVALID_LOG_INDEX;
                leaderCommit = RaftLog.INVALID_LOG_INDEX;
                lastIndexAtFirstContact = Math.max(note.lastIndex(), commitOfLeader);
            }
            leaderCommit = Math.max(leaderCommit, commitOfLeader);
            matched = Math.max(matched, appended);
            committable = Math.max(committable, note.committable());
            roundTripNanos = note.roundTripNanos();
        }
        commitWhatIsDue();
    }

    /**
     * Called when this server has sent a reply to the leader of {@code leaderTerm}.
     *
     * @param previous the entry before those of the request, or the start of the log if it names none
     */
    void acknowledged(long leaderTerm, LogPosition previous, AppendEntriesReplyProto reply) {
        if (reply.getResult() == AppendEntriesReplyProto.AppendResult.INCONSISTENCY) {
            mismatch.accept(previous, leaderTerm);
        }
        synchronized (this) {
            if (leaderTerm != term || reply.getResult() != AppendEntriesReplyProto.AppendResult.SUCCESS) {
                return;
            }
            acknowledged = Math.max(acknowledged, reply.getMatchIndex());
        }
        commitWhatIsDue();
    }

    /** Ignores a notice unless the newest requests are of its term. */
    void notified(CommitNotice notice) {
        synchronized (this) {
            if (notice.term() != term) {
                return;
            }
            leaderCommit = Math.max(leaderCommit, notice.commit());
            committable = Math.max(committable, notice.committable());
        }
        commitWhatIsDue();
    }

    private void commitWhatIsDue() {
        long due;
        synchronized (this) {
            due = FollowerCommit.index(committable, acknowledged, leaderCommit, matched);
        }
        commit.accept(due);
    }

    /** Returns the last entry that this server has applied. */
    long applied() {
        return ownNote.get().applied();
    }

    /** Returns the reply as it is sent. The leader takes its commit index as an acknowledgement, so that ends at the disk. */
    AppendEntriesReplyProto withNote(AppendEntriesReplyProto reply, long intervalNanos) {
        long onDisk = flushed.getAsLong();
        AppendEntriesReplyProto capped = reply.getFollowerCommit() > onDisk
                ? reply.toBuilder().setFollowerCommit(onDisk).build()
                : reply;
        return reply.getIsHearbeat() ? ownNote.get().addTo(capped, intervalNanos) : capped;
    }

    /** Called for a snapshot notification: the leader has committed everything before the first entry of its log. */
    public synchronized void offered(long leaderTerm, long firstIndex, OfferNote note) {
        leaderReports.offered(leaderTerm, firstIndex, note);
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
