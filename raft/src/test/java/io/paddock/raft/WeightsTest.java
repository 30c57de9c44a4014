package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.quorum.Voters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The settings of these servers have no weights, so they can come only from the log or with a snapshot. */
@Tag("long")
@Timeout(300)
final class WeightsTest {
    private static final Voters HEAVY_FIRST = Voters.decode("1@1*10,2@1*1,3@1*1");
    private static final Voters HEAVY_SECOND = Voters.decode("1@1*1,2@1*10,3@1*1");

    @TempDir
    Path directory;

    @Test
    void weightsSurviveAPurgeASnapshotInstallationAndARestart() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 1, TestEnsemble.SMALL).start()) {
            ensemble.leader();
            List<TestNode> all = ensemble.running();
            List<TestNode> away = List.of(ensemble.node(3), ensemble.node(4));
            for (TestNode node : away) {
                node.stop();
            }
            change(ensemble, HEAVY_FIRST);
            ensemble.node(2).stop();
            List<String> written = SnapshotTest.writeUntilPurged(ensemble.leader(), 20);

            for (TestNode node : all.subList(1, 4)) {
                node.start(StartMode.FOUNDING);
            }
            ensemble.awaitEverywhere(written);

            assertThat(away).allMatch(node -> node.state().installs() > 0);
            for (TestNode node : all) {
                // A snapshot is in the state before the node shows the run of Raft that begins with it.
                Wait.until("the weights", () -> quorumOf(node).equals(Quorum.of(HEAVY_FIRST)));
                node.stop();
            }
            for (TestNode node : all) {
                node.start(StartMode.FOUNDING);
                assertThat(quorumOf(node)).isEqualTo(Quorum.of(HEAVY_FIRST));
                node.stop();
            }
            ensemble.node(1).start(StartMode.FOUNDING);
            assertThat(ensemble.leader().write("alone")).isEqualTo(SubmitOutcome.APPLIED);
        }
    }

    @Test
    void aTruncatedChangeBringsTheEarlierWeightsBackAlsoAcrossRestarts() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode follower = ensemble.node(3);
            follower.start(StartMode.FOUNDING);
            try (PlayedLeader earlier = new PlayedLeader(2, 1, index -> 1, follower)) {
                earlier.append(0, 0, 0);
                earlier.appendMembers(1, weighted(ensemble, HEAVY_FIRST));
                earlier.append(2, 2, 2);
                earlier.appendMembers(3, weighted(ensemble, HEAVY_SECOND));
            }
            assertWeightsBeforeAndAfterRestart(follower, HEAVY_SECOND);

            try (PlayedLeader later = new PlayedLeader(1, 2, index -> index < 3 ? 1 : 2, follower)) {
                later.append(3, 3, 2);
            }

            assertWeightsBeforeAndAfterRestart(follower, HEAVY_FIRST);
        }
    }

    /** Of equal voters, the leader takes the first in an unspecified order, so each is the unfit one in turn. */
    @Test
    void aLeaderWithoutWeightDoesNotYieldToAStoppingOrCorruptVoter() throws IOException {
        for (int unfit : List.of(2, 3)) {
            try (TestEnsemble ensemble = new TestEnsemble(directory.resolve("run" + unfit), 3, 0, LogLimits.USUAL)) {
                List<TestNode> others = List.of(ensemble.node(2), ensemble.node(3));
                others.forEach(node -> node.setMayCampaign(false));
                ensemble.start().node(unfit).raft().dropPriority();
                change(ensemble, Voters.decode("1@1*0,2@1*1,3@1*1"));

                others.forEach(node -> node.setMayCampaign(true));

                Wait.until(
                        "the transfer",
                        () -> others.stream().anyMatch(node -> node.raft().isLeaderReady()));
                assertThat(ensemble.leader().id()).isNotEqualTo(unfit);
            }
        }
    }

    private static void assertWeightsBeforeAndAfterRestart(TestNode node, Voters expected) throws IOException {
        assertThat(quorumOf(node)).isEqualTo(Quorum.of(expected));
        node.stop();
        node.start(StartMode.FOUNDING);
        assertThat(quorumOf(node)).isEqualTo(Quorum.of(expected));
    }

    private static void change(TestEnsemble ensemble, Voters wanted) {
        assertThat(ensemble.leader()
                        .raft()
                        .setMembers(ensemble.members(), weighted(ensemble, wanted))
                        .toCompletableFuture()
                        .join())
                .isEqualTo(MembersOutcome.CHANGED);
    }

    private static List<RaftMember> weighted(TestEnsemble ensemble, Voters voters) {
        return ensemble.members().stream()
                .map(member -> member.withVote(voters.voteOf(member.id())))
                .toList();
    }

    private static Quorum quorumOf(TestNode node) {
        return node.raft().view(UnaryOperator.identity()).membership().quorum();
    }
}
