package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.transport.Frame;
import io.paddock.raft.transport.PlayedPeer;
import io.paddock.ratis.server.impl.RaftServerImpl;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
final class ContestedElectionTest {

    /** The first election begins soon, and no later timeout ends during the test. */
    private static final RaftTimeouts TIMEOUTS = new RaftTimeouts(3_600_000, 3_700_000, 2_000, 2_100);

    @TempDir
    private Path directory;

    @Test
    void aCandidateRepeatsASplitVoteWithoutWaitingForTheThirdVoter() throws Exception {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, TIMEOUTS)) {
            PlayedPeer rival = ensemble.peer(1);
            ensemble.peer(2).close();
            rival.next(Frame.Kind.VOTE).vote(true);

            rival.next(Frame.Kind.VOTE).vote(false);

            PlayedFollower follower = new PlayedFollower(rival);
            Wait.until("the leader", () -> ensemble.node().raft().isLeaderReady());
            assertThat(follower.last()).isZero();
        }
    }

    @Test
    void aCandidateWithoutPreVoteBeginsNoFurtherTermAfterARefusal() throws Exception {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, PlayedEnsemble.SLOW_ELECTIONS)) {
            RaftNode raft = ensemble.node().raft();
            ensemble.peer(2).close();
            ((RaftServerImpl) raft.division()).changeToCandidate(true);

            ensemble.peer(1).next(Frame.Kind.VOTE).vote(false);

            Wait.until("the round to end", () -> raft.status().role() == RaftRole.FOLLOWER || raft.term() > 1);
            assertThat(raft.term()).isOne();
        }
    }
}
