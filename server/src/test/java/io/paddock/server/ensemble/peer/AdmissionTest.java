package io.paddock.server.ensemble.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.raft.DurableFiles;
import io.paddock.raft.PeerGuard;
import io.paddock.raft.PeerProof;
import io.paddock.raft.RaftMember;
import io.paddock.raft.StartMode;
import io.paddock.raft.Wait;
import io.paddock.server.ensemble.peer.PeerReport.Phase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class AdmissionTest {

    @TempDir
    Path directory;

    private final Map<Integer, PeerAddress> all = TestPeer.addresses(3);
    private final ExecutorService starters = Executors.newCachedThreadPool();

    @AfterEach
    void stopStarters() {
        starters.shutdownNow();
    }

    @Test
    void anEnsembleFormsWithoutASettingAlsoIfItsServersStartAtDifferentTimes() throws Exception {
        try (TestPeer one = TestPeer.start(1, all, directory)) {
            Future<StartMode> first = admit(one, false);
            assertThat(isDone(first)).isFalse();
            try (TestPeer two = TestPeer.start(2, all, directory)) {
                Future<StartMode> second = admit(two, false);
                assertThat(first.get(60, TimeUnit.SECONDS)).isEqualTo(StartMode.FOUNDING);
                assertThat(second.get(60, TimeUnit.SECONDS)).isEqualTo(StartMode.FOUNDING);
                try (TestPeer three = TestPeer.start(3, all, directory)) {
                    assertThat(admit(three, false).get(60, TimeUnit.SECONDS)).isEqualTo(StartMode.FOUNDING);
                    assertThat(one.halts()).isEmpty();
                }
            }
        }
    }

    @Test
    void aMajorityOfTheVotersFormsAnEnsembleWithoutItsObservers() throws Exception {
        Map<Integer, PeerAddress> five = TestPeer.addresses(5);
        Set<Integer> voters = Set.of(1, 2, 3);
        try (TestPeer one = TestPeer.start(TestPeer.settings(1, "test", five, voters, PeerProof.NONE), directory, 1);
                TestPeer two =
                        TestPeer.start(TestPeer.settings(2, "test", five, voters, PeerProof.NONE), directory, 1)) {
            Future<StartMode> first = admit(one, false);
            Future<StartMode> second = admit(two, false);

            assertThat(first.get(60, TimeUnit.SECONDS)).isEqualTo(StartMode.FOUNDING);
            assertThat(second.get(60, TimeUnit.SECONDS)).isEqualTo(StartMode.FOUNDING);
        }
    }

    @Test
    void aNewServerWaitsForAServerThatMayBelongToAnEnsemble() throws Exception {
        try (TestPeer one = TestPeer.start(1, all, directory);
                TestPeer two = TestPeer.start(2, all, directory);
                TestPeer three = TestPeer.start(3, all, directory)) {
            one.standing(Standing.NOT_YET);
            Future<StartMode> second = admit(two, false);
            Future<StartMode> third = admit(three, false);
            assertThat(isDone(second)).isFalse();

            one.standing(Standing.STRANGER);

            assertThat(second.get(60, TimeUnit.SECONDS)).isEqualTo(StartMode.JOINING);
            assertThat(third.get(60, TimeUnit.SECONDS)).isEqualTo(StartMode.JOINING);
        }
    }

    @Test
    void aWipedServerWaitsUntilTheOthersHaveALeaderAndThenFollowsNoEarlierOne() throws Exception {
        try (TestPeer one = TestPeer.start(1, all, directory);
                TestPeer two = TestPeer.start(2, all, directory)) {
            joinAndStop();
            DurableFiles.deleteTree(directory.resolve("server3"));
            one.runs(Phase.LEADING, 4);
            two.runs(Phase.RUNNING, 5);

            try (TestPeer wiped = TestPeer.start(3, all, directory)) {
                Future<StartMode> start = admit(wiped, false);
                Wait.until("the loss", () -> wiped.identity().loss().isPresent());
                assertThat(isDone(start)).as("a start with a deposed leader").isFalse();
                two.runs(Phase.LEADING, 5);

                assertThat(start.get(60, TimeUnit.SECONDS)).isEqualTo(StartMode.REJOINING);
                PeerGuard guard = wiped.channel().guard();
                Wait.until("the confirmations", () -> guard.mayFollow(2, 5));
                assertThat(guard.mayFollow(1, 4)).isFalse();
                assertThat(guard.mayAskForVote(2)).isFalse();
                assertThat(guard.wasLostAmongMoreThanTwo()).isTrue();
            }
        }
    }

    @Test
    void anEmptyServerIsNewOnlyIfAllOthersOfAnEnsembleWithEntriesConfirmThat() throws Exception {
        try (TestPeer two = TestPeer.start(2, all, directory)) {
            two.runs(Phase.RUNNING, 5);
            try (TestPeer empty = TestPeer.start(3, all, directory)) {
                Future<StartMode> start = admit(empty, false);

                Wait.until("the doubt", () -> empty.identity().loss().isPresent());
                assertThat(isDone(start)).isFalse();
            }
            try (TestPeer one = TestPeer.start(1, all, directory);
                    TestPeer empty = TestPeer.start(3, all, directory)) {
                one.runs(Phase.LEADING, 6);

                assertThat(admit(empty, false).get(60, TimeUnit.SECONDS)).isEqualTo(StartMode.FOUNDING);
            }
        }
    }

    @Test
    void allowWipedServerRestartsAnEnsembleThatHasLostAllData() throws Exception {
        try (TestPeer one = TestPeer.start(1, all, directory);
                TestPeer two = TestPeer.start(2, all, directory)) {
            joinAndStop();
            DurableFiles.deleteTree(directory.resolve("server3"));

            try (TestPeer wiped = TestPeer.start(3, all, directory)) {
                assertThat(wiped.admit(false, true)).isEqualTo(StartMode.RESUMING);
            }
            assertThat(one.halts()).isEmpty();
            assertThat(two.halts()).isEmpty();
        }
    }

    @Test
    void allowWipedServerLetsAWipedServerRejoin() throws Exception {
        try (TestPeer one = TestPeer.start(1, all, directory);
                TestPeer two = TestPeer.start(2, all, directory)) {
            joinAndStop();
            DurableFiles.deleteTree(directory.resolve("server3"));

            one.runs(Phase.LEADING, 1);
            try (TestPeer wiped = TestPeer.start(3, all, directory)) {
                assertThat(wiped.admit(false, true)).isEqualTo(StartMode.REJOINING);
                wiped.channel().follow(OptionalInt.of(1));
                Wait.until("the connection", () -> wiped.events().contains("up 1"));
                assertThat(wiped.halts()).isEmpty();
            }
            try (TestPeer later = TestPeer.start(3, all, directory)) {
                two.runs(Phase.RUNNING, 1);
                assertThat(later.admit(true, false)).as("it has not caught up").isEqualTo(StartMode.REJOINING);
                later.channel().follow(OptionalInt.of(2));
                Wait.until("the connection", () -> later.events().contains("up 2"));
                assertThat(later.halts()).isEmpty();
            }
            assertThat(one.halts()).isEmpty();
            assertThat(two.halts()).isEmpty();
        }
    }

    @Test
    void aWipedServerGetsAHigherIncarnationAlsoIfTheClockWentBack() throws Exception {
        try (TestPeer one = TestPeer.start(1, all, directory);
                TestPeer two = TestPeer.start(2, all, directory)) {
            joinAndStop();
            DurableFiles.deleteTree(directory.resolve("server3"));

            try (TestPeer wiped = TestPeer.start(TestPeer.settings(3, "test", all), directory, 5)) {
                wiped.admit(false, true);
            }
            try (TestPeer later = TestPeer.start(TestPeer.settings(3, "test", all), directory, 6)) {
                later.admit(false, false);
                later.channel().follow(OptionalInt.of(1));
                Wait.until("the connection", () -> later.events().contains("up 1"));
                assertThat(later.halts()).isEmpty();
            }
            assertThat(one.halts()).isEmpty();
            assertThat(two.halts()).isEmpty();
        }
    }

    @Test
    void seenIncarnationsSurviveARestart() throws Exception {
        try (TestPeer one = TestPeer.start(1, all, directory);
                TestPeer two = TestPeer.start(2, all, directory)) {
            joinAndStop();
            assertThat(one.halts()).isEmpty();
            assertThat(two.halts()).isEmpty();
        }
        DurableFiles.deleteTree(directory.resolve("server3"));

        try (TestPeer one = TestPeer.start(1, all, directory);
                TestPeer wiped = TestPeer.start(3, all, directory)) {
            Future<StartMode> unused = admit(wiped, false);

            Wait.until("the loss", () -> wiped.identity().loss().isPresent());
            assertThat(one.halts()).isEmpty();
        }
    }

    @Test
    void repeatedStartsDoNotHideAnOldCopyFromItsOnlyWitness() throws Exception {
        try (TestPeer two = TestPeer.start(2, all, directory);
                TestPeer one = TestPeer.start(1, all, directory)) {
            joinAndStop();
            assertThat(List.of(one.halts(), two.halts())).allMatch(List::isEmpty);
        }
        byte[] old = Files.readAllBytes(directory.resolve("server3/identity"));
        startAndStopNextTo(1);
        Files.write(directory.resolve("server3/identity"), old);
        startAndStopNextTo(2);
        startAndStopNextTo(2);

        try (TestPeer one = TestPeer.start(1, all, directory);
                TestPeer restored = TestPeer.start(3, all, directory)) {
            restored.admit(true, false);

            Wait.until("the restart", () -> !restored.halts().isEmpty());
            assertThat(restored.halts().get(0)).contains("restart: server 1 has seen a later start");
            assertThat(restored.channel().guard().mayVoteFor(1)).isFalse();
            assertThat(restored.channel().guard().mayFollow(1, 1)).isFalse();
            assertThat(one.halts()).isEmpty();
        }
        try (TestPeer alone = TestPeer.start(3, all, directory)) {
            assertThat(isDone(admit(alone, true)))
                    .as("a start without the witness")
                    .isFalse();
        }
    }

    private void startAndStopNextTo(int other) throws Exception {
        try (TestPeer witness = TestPeer.start(other, all, directory);
                TestPeer three = TestPeer.start(3, all, directory)) {
            three.admit(true, false);
            Wait.until("the confirmation", () -> three.channel().guard().mayVoteFor(other));
            assertThat(witness.halts()).isEmpty();
        }
    }

    @Test
    void aServerExchangesVotesOnlyWithAMajorityThatHasConfirmedItsStart() throws Exception {
        Map<Integer, PeerAddress> five = TestPeer.addresses(5);
        try (TestPeer first = TestPeer.start(1, five, directory)) {
            first.identity().write();
        }
        try (TestPeer one = TestPeer.start(1, five, directory);
                TestPeer two = TestPeer.start(2, five, directory)) {
            PeerGuard guard = one.channel().guard();
            assertThat(guard.mayFollow(2, 1)).isFalse();

            one.admit(true, false);

            Wait.until("the confirmation of one server", () -> guard.mayFollow(2, 1));
            assertThat(guard.mayVoteFor(2)).isFalse();
            try (TestPeer three = TestPeer.start(3, five, directory)) {
                Wait.until("the confirmation of a majority", () -> guard.mayVoteFor(2) && guard.mayAskForVote(3));
                assertThat(guard.mayVoteFor(4)).isFalse();
                assertThat(List.of(two.halts(), three.halts())).allMatch(List::isEmpty);
            }
        }
    }

    @Test
    void aServerThatWasRemovedMayComeBackWithoutData() throws Exception {
        try (TestPeer one = TestPeer.start(1, all, directory);
                TestPeer two = TestPeer.start(2, all, directory)) {
            one.channel().membersChanged(List.of(member(1), member(2), member(3)));
            two.channel().membersChanged(List.of(member(1), member(2), member(3)));
            joinAndStop();
            one.channel().membersChanged(List.of(member(1), member(2)));
            two.channel().membersChanged(List.of(member(1), member(2)));
            one.standing(Standing.STRANGER);
            two.standing(Standing.STRANGER);
            DurableFiles.deleteTree(directory.resolve("server3"));

            Wait.until("the others to forget it", () -> !knows(1, 3) && !knows(2, 3));

            try (TestPeer again = TestPeer.start(3, all, directory)) {
                assertThat(again.admit(false, false)).isEqualTo(StartMode.JOINING);
            }
        }
    }

    @Test
    void aServerWithoutOtherVotersThatLostItsLogOrItsIdentityIsRefused() throws Exception {
        Map<Integer, PeerAddress> alone = TestPeer.addresses(1);
        try (TestPeer one = TestPeer.start(1, alone, directory)) {
            assertThatThrownBy(() -> one.admit(true, false))
                    .isInstanceOf(WipedServerException.class)
                    .hasMessageContaining("no identity file");
        }
        IdentityMarker.open(directory.resolve("server1"), "test", 1, 1).noteHistory();

        try (TestPeer one = TestPeer.start(1, alone, directory)) {
            assertThatThrownBy(() -> one.admit(false, false))
                    .isInstanceOf(WipedServerException.class)
                    .hasMessageContaining("its log is missing");
        }
    }

    /** Two machines with the same myid, each with its own address in its file. */
    @Test
    void aNewServerWithTheIdOfARunningOneLearnsItsAddress() throws Exception {
        try (TestPeer one = TestPeer.start(1, all, directory);
                TestPeer two = TestPeer.start(2, all, directory)) {
            Future<StartMode> unusedFirst = admit(one, false);
            admit(two, false).get(60, TimeUnit.SECONDS);
            Wait.until("server 1 to know server 2", () -> knows(1, 2));
            Map<Integer, PeerAddress> others = new HashMap<>(all);
            others.put(2, TestPeer.addresses(1).get(1));

            try (TestPeer second = TestPeer.start(2, others, directory.resolve("another machine"))) {
                Future<StartMode> unusedSecond = admit(second, false);

                Wait.until("the stop", () -> !second.halts().isEmpty());
                assertThat(second.halts().get(0))
                        .contains("another server with id 2 runs at 127.0.0.1:"
                                + all.get(2).port());
            }
            assertThat(two.halts()).isEmpty();
        }
    }

    /** A copy of a machine has its identity, too. */
    @Test
    void aCopyOfARunningServerIsRefusedAndTheOriginalKeepsRunning() throws Exception {
        try (TestPeer one = TestPeer.start(1, all, directory);
                TestPeer two = TestPeer.start(2, all, directory)) {
            Future<StartMode> unusedFirst = admit(one, false);
            admit(two, false).get(60, TimeUnit.SECONDS);
            Wait.until("server 1 to know server 2", () -> knows(1, 2));
            Path copy = Files.createDirectories(directory.resolve("copy/server2"));
            Files.copy(directory.resolve("server2/identity"), copy.resolve("identity"));
            Map<Integer, PeerAddress> others = new HashMap<>(all);
            others.put(2, TestPeer.addresses(1).get(1));

            try (TestPeer second = TestPeer.start(2, others, directory.resolve("copy"))) {
                second.admit(true, false);

                Wait.until("the stop", () -> !second.halts().isEmpty());
                assertThat(second.halts().get(0)).contains("another server with id 2 runs at 127.0.0.1:");
            }
            assertThat(two.halts()).isEmpty();
        }
    }

    private boolean knows(int server, int other) {
        try {
            return Files.readString(directory.resolve("server" + server + "/seen-servers"))
                    .contains("server " + other + " ");
        } catch (IOException notYet) {
            return false;
        }
    }

    @Test
    void theDirectoryOfAnotherServerIsRefused() throws Exception {
        Path own = directory.resolve("server1");
        Files.createDirectories(own);
        IdentityMarker.open(own, "test", 1, 1).write();

        assertThatThrownBy(() -> IdentityMarker.open(directory.resolve("server1"), "test", 2, 1))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("belongs to another server");
        assertThatThrownBy(() -> IdentityMarker.open(directory.resolve("server1"), "other", 1, 1))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("belongs to another server");
    }

    @Test
    void theIncarnationRisesAlsoWhenTheClockGoesBack() throws Exception {
        Path own = directory.resolve("own");
        Files.createDirectories(own);
        IdentityMarker first = IdentityMarker.open(own, "test", 1, 1_000);
        first.write();

        IdentityMarker second = IdentityMarker.open(own, "test", 1, 10);

        assertThat(first.incarnation()).isEqualTo(1_000);
        assertThat(second.previousIncarnation()).isEqualTo(1_000);
        assertThat(second.incarnation()).isEqualTo(1_001);
    }

    @Test
    void aDamagedFileOfSeenServersKeepsItsValidRecords() throws Exception {
        Files.writeString(directory.resolve("seen-servers"), "paddock seen servers 1\nserver three 4\nserver 2 5\n");

        SeenServers damaged = SeenServers.open(directory);
        assertThat(damaged.isDamaged()).isTrue();
        damaged.rewrite();

        assertThat(SeenServers.open(directory).isDamaged()).isFalse();
        assertThat(SeenServers.open(directory).last(2)).isEqualTo(5);
        assertThat(SeenServers.open(directory.resolve("nowhere")).isDamaged()).isFalse();
    }

    /** Server 3 takes part once, with a log, and stops. */
    private void joinAndStop() throws Exception {
        try (TestPeer three = TestPeer.start(3, all, directory)) {
            three.admit(false, false);
            three.channel().introduced().toCompletableFuture().get(60, TimeUnit.SECONDS);
            three.channel().membersChanged(List.of(member(1), member(2), member(3)));
            Wait.until("the log to be noted", () -> readIdentity().contains("hadHistory=true"));
        }
    }

    private String readIdentity() {
        try {
            return Files.readString(directory.resolve("server3/identity"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private RaftMember member(int id) {
        return new RaftMember(id, "127.0.0.1", 1, all.get(id).port(), false, "");
    }

    private Future<StartMode> admit(TestPeer peer, boolean hasHistory) {
        return starters.submit(() -> peer.admit(hasHistory, false));
    }

    private static boolean isDone(Future<?> future) throws InterruptedException {
        try {
            future.get(300, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException e) {
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }
}
