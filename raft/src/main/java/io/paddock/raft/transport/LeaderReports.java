package io.paddock.raft.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.ratis.server.raftlog.RaftLog;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The reports of the newest leader. They are recorded before Ratis takes a request, which may wait for a stalled disk.
 * Thread-safe.
 */
public final class LeaderReports {

    @GuardedBy("this")
    private long term = -1;

    @GuardedBy("this")
    private long commit = RaftLog.INVALID_LOG_INDEX;

    @GuardedBy("this")
    private Optional<LeaderNote.Progress> progress = Optional.empty();

    @GuardedBy("this")
    private long heardNanos;

    @GuardedBy("this")
    private long parts;

    @GuardedBy("this")
    private int untaken;

    /**
     * The reports at one moment.
     *
     * @param silentMs the time since the last bytes of a leader, or {@link Long#MAX_VALUE}
     * @param commit its commit index
     * @param progress empty for a leader of an earlier release
     * @param parts grows while a large request arrives slowly
     * @param isUntaken whether a request waits for Ratis
     */
    public record Latest(
            long silentMs, long commit, Optional<LeaderNote.Progress> progress, long parts, boolean isUntaken) {}

    /** Called when a request has arrived. {@link #taken} follows. */
    synchronized void arrived(long leaderTerm, long leaderCommit, LeaderNote note) {
        untaken++;
        if (heard(leaderTerm)) {
            commit = Math.max(commit, leaderCommit);
            progress = note.progress();
        }
    }

    /** Called when Ratis has taken or refused a request. */
    synchronized void taken() {
        untaken--;
    }

    /** Called while a large request arrives. */
    synchronized void partArrived(long leaderTerm) {
        if (heard(leaderTerm)) {
            parts++;
        }
    }

    /**
     * Called for the offer of a snapshot, which takes the place of heartbeats. The leader has applied everything before
     * the first entry of its log.
     */
    synchronized void offered(long leaderTerm, long firstIndex, OfferNote note) {
        if (heard(leaderTerm)) {
            if (progress.isEmpty() && note.reportsProgress()) {
                progress = Optional.of(new LeaderNote.Progress(RaftLog.INVALID_LOG_INDEX, 0));
            }
            commit = Math.max(commit, firstIndex - 1);
            progress = progress.map(
                    last -> new LeaderNote.Progress(Math.max(last.applied(), firstIndex - 1), last.partsReceived()));
        }
    }

    /** Returns false for a leader that has a successor. */
    @GuardedBy("this")
    private boolean heard(long leaderTerm) {
        if (leaderTerm < term) {
            return false;
        }
        if (leaderTerm > term) {
            term = leaderTerm;
            commit = RaftLog.INVALID_LOG_INDEX;
            progress = Optional.empty();
        }
        heardNanos = System.nanoTime();
        return true;
    }

    /** Returns the latest reports. */
    public synchronized Latest latest() {
        long silentMs = term < 0 ? Long.MAX_VALUE : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - heardNanos);
        return new Latest(silentMs, commit, progress, parts, untaken > 0);
    }
}
