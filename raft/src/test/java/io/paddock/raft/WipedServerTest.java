package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The means with which a guard keeps the promises of a member that has lost its data. */
@Timeout(300)
class WipedServerTest {

    @TempDir
    Path directory;

    private static long termOf(long index) {
        return 1;
    }

    @Test
    void aGuardSeesWhereTheLogOfACandidateEnds() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode wiped = ensemble.node(3);
            wiped.setMayCampaign(false);
            wiped.setFloor(new LogPosition(1, 9));
            wiped.start(StartMode.JOINING);

            try (PlayedLeader candidate = new PlayedLeader(2, 7, WipedServerTest::termOf, wiped)) {
                assertThatThrownBy(() -> candidate.stand(8)).hasMessageContaining("does not vote");
                assertThat(candidate.stand(9)).isTrue();
            }
        }
    }

    @Test
    void aServerDoesNotVoteInAForfeitedTermAfterARestartEither() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode wiped = ensemble.node(3);
            wiped.setMayCampaign(false);
            wiped.start(StartMode.FOUNDING, 7, List.of());
            wiped.stop();
            wiped.start(StartMode.FOUNDING);

            try (PlayedLeader same = new PlayedLeader(2, 6, WipedServerTest::termOf, wiped);
                    PlayedLeader later = new PlayedLeader(1, 7, WipedServerTest::termOf, wiped)) {
                assertThat(same.stand(5)).isFalse();
                assertThat(later.stand(5)).isTrue();
            }
        }
    }

    /** The other server cannot be elected, because its log is shorter. */
    @Test
    void aWipedServerThatCatchesUpAfterItsLeaderFellSilentStandsForElection() throws Exception {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode other = ensemble.node(2);
            TestNode wiped = ensemble.node(3);
            other.start(StartMode.FOUNDING);
            wiped.setMayCampaign(false);
            wiped.start(StartMode.FOUNDING);
            try (PlayedLeader ofOther = new PlayedLeader(1, 1, WipedServerTest::termOf, other);
                    PlayedLeader ofWiped = new PlayedLeader(1, 1, WipedServerTest::termOf, wiped)) {
                ofOther.append(0, 3, 3);

                ofWiped.append(0, 5, 5);
                Wait.until(
                        "the time-out", () -> wiped.raft().division().getInfo().isCandidate());

                wiped.setMayCampaign(true);

                Wait.until("the election", wiped.raft()::isLeaderReady);
            }
        }
    }

    @Test
    void aWipedServerVotesForTheOnlyOtherVoter() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 2, 0, LogLimits.USUAL).start()) {
            TestNode whole = ensemble.leader();
            TestNode wiped = ensemble.follower();
            whole.write("a");
            wiped.stop();
            wiped.loseState();
            DurableFiles.deleteTree(wiped.settings().storageDirectory());
            whole.stop();

            wiped.setMayCampaign(false);
            wiped.start(StartMode.FOUNDING);
            whole.state().persist();
            whole.start(StartMode.FOUNDING);

            assertThat(ensemble.leading()).isSameAs(whole);
            ensemble.awaitEverywhere(List.of("a"));
        }
    }

    @Test
    void forcedMembersContinueFromAStateWithoutALog() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL).start()) {
            ensemble.leader().write("a");
            ensemble.awaitEverywhere(List.of("a"));
            for (int id = 1; id <= 3; id++) {
                ensemble.node(id).state().persist();
                ensemble.node(id).stop();
                DurableFiles.deleteTree(ensemble.node(id).settings().storageDirectory());
            }
            TestNode empty = ensemble.node(2);
            empty.loseState();
            empty.setMayCampaign(false);

            ensemble.node(1).start(StartMode.FOUNDING, 0, ensemble.members().subList(0, 2));
            empty.start(StartMode.FOUNDING);

            Wait.until("the entry", () -> empty.state().entries().equals(List.of("a")));
            Wait.until("the members", () -> empty.raft().members().size() == 2);
        }
    }

    @Test
    void aWipedServerInAMuchLaterTermElectsTheServerThatKeptItsData() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL).start()) {
            TestNode leader = ensemble.leader();
            TestNode whole = ensemble.follower();
            TestNode wiped = ensemble.node(6 - leader.id() - whole.id());
            leader.write("a");
            ensemble.awaitEverywhere(List.of("a"));
            wiped.stop();
            leader.stop();
            wiped.loseState();
            DurableFiles.deleteTree(wiped.settings().storageDirectory());

            wiped.setMayCampaign(false);
            wiped.start(StartMode.FOUNDING, 1_000, List.of());

            Wait.until("the entry", () -> wiped.state().entries().equals(List.of("a")));
        }
    }
}
