package io.paddock.raft.election;

import io.paddock.raft.PeerState;
import io.paddock.raft.Quorum;
import io.paddock.raft.ratis.RatisStatus;
import io.paddock.ratis.proto.RaftProtos.CommitInfoProto;
import io.paddock.ratis.server.RaftServer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * Detects that this server's disk stalls although no write fails, while other servers continue or could do so. Raft
 * counts only entries on the leader's own disk. So such a leader blocks the whole ensemble, while its heartbeats
 * prevent an election. Another server with such a disk blocks its clients.
 *
 * <p>Only for the role thread.
 */
public final class StalledDiskDetector {

    /** A flush may take this long on a disk that other programs use too. */
    private static final long WAIT_TIMEOUT_MS_MIN = 1_000;

    /**
     * The maximum time that counts between two checks. If it was longer, the whole process was suspended, including the
     * log's writer.
     */
    static final long STEP_MS_MAX = 500;

    private final long timeoutMs;
    private long flushed = -1;
    private long awaited = -1;
    private long lookedMs;
    private long stoodMs;
    private int periods;

    /**
     * The current state.
     *
     * @param leads whether this server is the leader
     * @param flushed the last entry on this server's disk
     * @param elsewhere the last entry that is known to be on another disk: a leader knows it from replies, other
     *     servers use the commit index
     * @param others the leader's information about the other servers, requested only if the disk stalls
     * @param quorum the current quorum, likewise
     */
    public record View(
            boolean leads, long flushed, long elsewhere, Supplier<List<PeerState>> others, Supplier<Quorum> quorum) {

        /**
         * Reads how much of the log is on disk here and elsewhere. Takes no lock, because it is called several times
         * per second.
         */
        public static View of(RaftServer.Division division) {
            long flushed = division.getRaftLog().getFlushIndex();
            Supplier<Quorum> quorum = () -> RatisStatus.quorum(division.getRaftConf());
            long[] matches = division.getInfo().getFollowerMatchIndices();
            if (matches != null) {
                long most = Arrays.stream(matches).max().orElse(-1);
                return new View(true, flushed, most, () -> RatisStatus.peers(division), quorum);
            }
            long committed = division.getCommitInfos().stream()
                    .mapToLong(CommitInfoProto::getCommitIndex)
                    .max()
                    .orElse(-1);
            return new View(false, flushed, committed, List::of, quorum);
        }

        /**
         * Without the leader's disk, the others can continue only if a majority of all voters, not counting the leader,
         * has more entries.
         */
        boolean isOvertaken() {
            if (!leads) {
                return true;
            }
            return quorum.get()
                    .isMetBy(others.get().stream()
                            .filter(peer -> peer.matchIndex() > flushed)
                            .map(PeerState::id)
                            .toList());
        }
    }

    /** The recommended action. */
    public enum Advice {
        /** None: the disk works, or nobody would benefit. */
        GO_ON,
        /** Transfer the leadership. */
        TRANSFER_LEADERSHIP,
        /** Disconnect the clients, so that they connect to other servers. */
        SEND_CLIENTS_AWAY
    }

    /** @param silenceMs how long the ensemble tolerates a silent leader, and therefore a stalled disk */
    public StalledDiskDetector(long silenceMs) {
        this.timeoutMs = Math.max(WAIT_TIMEOUT_MS_MIN, silenceMs);
    }

    /**
     * Returns whether a disk with this fsync time would have done much better in the current stall. If all disks are slow,
     * each is behind the others at times.
     */
    boolean isOutdoneBy(long fsyncMs) {
        return 2 * fsyncMs < periods * timeoutMs;
    }

    /** Checks again. Call it several times per second. Returns each recommendation once per stall. */
    public Advice look(View view, long nowMs) {
        long stepMs = Math.min(STEP_MS_MAX, nowMs - lookedMs);
        lookedMs = nowMs;
        // A leader that has transferred the leadership does not learn what is committed while its vote waits for the
        // disk.
        awaited = view.flushed() == flushed ? Math.max(awaited, view.elsewhere()) : view.elsewhere();
        if (view.flushed() != flushed || flushed >= awaited) {
            flushed = view.flushed();
            stoodMs = 0;
            periods = 0;
            return Advice.GO_ON;
        }
        stoodMs += stepMs;
        if (stoodMs < timeoutMs || !view.isOvertaken()) {
            return Advice.GO_ON;
        }
        stoodMs = 0;
        periods++;
        if (view.leads()) {
            return Advice.TRANSFER_LEADERSHIP;
        }
        // Clients must reconnect, so do not disconnect them for a short stall.
        return periods > 1 ? Advice.SEND_CLIENTS_AWAY : Advice.GO_ON;
    }
}
