package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader commits with any majority, whichever servers it consists of. */
final class InlineCommitTest {

    @TempDir
    private Path directory;

    @Test
    void theOnlyVoterCommitsWithoutItsObserver() throws Exception {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 1, LogLimits.USUAL).start()) {
            TestNode leader = ensemble.leader();
            assertThat(leader.write("with")).isEqualTo(SubmitOutcome.APPLIED);
            ensemble.node(2).stop();

            assertThat(leader.write("without")).isEqualTo(SubmitOutcome.APPLIED);
        }
    }

    @Test
    void eitherOfTwoFollowersIsEnoughForACommit() throws Exception {
        try (TestEnsemble ensemble =
                TestEnsemble.steady(directory, LogLimits.USUAL).start()) {
            leaveOutEachFollower(ensemble);
        }
    }

    /**
     * If neither follower has clients, the leader sends entries to one of them slightly later, because the other one is
     * enough for a majority.
     */
    @Test
    void eitherFollowerIsEnoughAlsoIfNeitherHasClients() throws Exception {
        try (TestEnsemble ensemble =
                TestEnsemble.steady(directory, LogLimits.USUAL).start()) {
            ensemble.running().forEach(node -> node.state().loseClients());
            ensemble.awaitEverywhere(RaftNodeTest.writeMany(ensemble.leader(), "x", 200));

            leaveOutEachFollower(ensemble);
        }
    }

    private static void leaveOutEachFollower(TestEnsemble ensemble) throws IOException {
        TestNode leader = ensemble.leader();
        List<TestNode> followers =
                ensemble.running().stream().filter(node -> node != leader).toList();
        for (TestNode away : followers) {
            away.stop();

            assertThat(leader.write("without " + away.id())).isEqualTo(SubmitOutcome.APPLIED);
            away.start(StartMode.FOUNDING);
            ensemble.awaitEverywhere(leader.state().entries());
        }
    }
}
