package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.ratis.server.impl.RaftServerImpl;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member that has lost its data, possibly including entries that it had acknowledged. */
@Timeout(300)
class WipedServerTest {

    @TempDir
    Path directory;

    private static long termOf(long index) {
        return 1;
    }

    @Test
    void aWipedServerDoesNotVoteUntilItHasCaughtUp() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode wiped = ensemble.node(3);
            wiped.start(StartMode.REJOINING);
            try (PlayedLeader behind = new PlayedLeader(2, 7, WipedServerTest::termOf, wiped);
                    PlayedLeader leader = new PlayedLeader(1, 1, WipedServerTest::termOf, wiped)) {
                assertThat(behind.stand(5)).isFalse();

                leader.append(0, 5, 9);
                Wait.until("five entries", () -> wiped.state().entries().size() == 5);
                assertThat(behind.stand(5)).as("a vote before entry 9").isFalse();

                leader.append(6, 9, 9);
                Wait.until("a vote after entry 9", () -> vote(behind, 9));
            }
        }
    }

    @Test
    void aWipedServerDoesNotVoteBeforeItHasTheEntriesThatItsLeaderHasNotCommitted() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode wiped = ensemble.node(3);
            wiped.start(StartMode.REJOINING);
            try (PlayedLeader behind = new PlayedLeader(2, 7, WipedServerTest::termOf, wiped);
                    PlayedLeader leader = new PlayedLeader(1, 1, WipedServerTest::termOf, wiped)) {
                leader.note(9, 9);
                leader.append(0, 5, 5);
                Wait.until("five entries", () -> wiped.state().entries().size() == 5);
                assertThat(wiped.raft().voteAgainIfCaughtUp()).isFalse();
                assertThat(behind.stand(5)).as("a vote before entry 9").isFalse();

                leader.append(6, 9, 5);
                Wait.until("a vote after entry 9", () -> vote(behind, 9));
            }
        }
    }

    private static boolean vote(PlayedLeader candidate, long last) {
        try {
            return candidate.stand(last);
        } catch (IOException failed) {
            throw new AssertionError("the server did not answer", failed);
        }
    }

    @Test
    void aWipedServerDoesNotVoteAfterARestartEither() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode wiped = ensemble.node(3);
            wiped.start(StartMode.REJOINING);
            wiped.stop();
            wiped.start(StartMode.FOUNDING);

            try (PlayedLeader candidate = new PlayedLeader(2, 7, WipedServerTest::termOf, wiped)) {
                assertThat(candidate.stand(5)).isFalse();
            }
        }
    }

    /** Ratis starts elections as soon as a leader has added the server, which may be before it has caught up. */
    @Test
    void aWipedServerThatWaitsToBeAddedHasItsElectionsPaused() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode wiped = ensemble.node(3);
            wiped.start(StartMode.REJOINING);
            wiped.stop();

            wiped.start(StartMode.JOINING);

            assertThat(wiped.raft().isMember()).isFalse();
            assertThat(((RaftServerImpl) wiped.raft().division()).getRole().pauseLeaderElection)
                    .isTrue();
        }
    }

    /** The other server cannot be elected, because its log is shorter. */
    @Test
    void aWipedServerThatCatchesUpAfterItsLeaderFellSilentStandsForElection() throws Exception {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode other = ensemble.node(2);
            TestNode wiped = ensemble.node(3);
            other.start(StartMode.FOUNDING);
            wiped.start(StartMode.REJOINING);
            try (PlayedLeader ofOther = new PlayedLeader(1, 1, WipedServerTest::termOf, other);
                    PlayedLeader ofWiped = new PlayedLeader(1, 1, WipedServerTest::termOf, wiped)) {
                ofOther.append(0, 3, 3);
                wiped.state().hold("e5");
                ofWiped.append(0, 5, 5);
                Wait.until(
                        "the time-out", () -> wiped.raft().division().getInfo().isCandidate());

                wiped.state().release();

                Wait.until("the election", wiped.raft()::isLeaderReady);
            }
        }
    }

    @Test
    void aWipedServerCatchesUpWithARealLeaderAndLeadsLater() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL).start()) {
            TestNode leader = ensemble.leader();
            TestNode wiped = ensemble.follower();
            leader.write("a");
            wiped.stop();
            wiped.loseState();
            DurableFiles.deleteTree(wiped.settings().storageDirectory());
            wiped.start(StartMode.REJOINING);
            ensemble.awaitEverywhere(List.of("a"));

            Wait.until("the wiped server to lead", () -> {
                leader.raft()
                        .transferLeadership(wiped.id())
                        .toCompletableFuture()
                        .join();
                return wiped.raft().isLeaderReady();
            });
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

            wiped.start(StartMode.REJOINING);
            whole.state().persist();
            whole.start(StartMode.FOUNDING);

            assertThat(ensemble.leading()).isSameAs(whole);
            ensemble.awaitEverywhere(List.of("a"));
        }
    }

    @Test
    void aWipedServerDoesNotVoteBecauseTheEnsembleOnceHadTwoVoters() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode wiped = ensemble.node(3);
            wiped.setGuard(new PeerGuard() {
                @Override
                public boolean wasLostAmongMoreThanTwo() {
                    return true;
                }
            });
            wiped.start(StartMode.REJOINING);
            try (PlayedLeader behind = new PlayedLeader(2, 7, WipedServerTest::termOf, wiped);
                    PlayedLeader leader = new PlayedLeader(1, 1, WipedServerTest::termOf, wiped)) {
                leader.note(9, 9);
                leader.append(0, 2, 9);

                leader.appendMembers(3, wiped.settings().members().subList(1, 3));

                assertThat(behind.stand(5)).isFalse();
            }
        }
    }

    @Test
    void aWipedServerInSupportingModeElectsTheServerThatKeptItsData() throws IOException {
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

            wiped.start(StartMode.SUPPORTING);

            Wait.until("the entry", () -> wiped.state().entries().equals(List.of("a")));
        }
    }
}
