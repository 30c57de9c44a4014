package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real follower needs a snapshot, because its leader has purged the entries it lacks. The test plays the leaders,
 * which change in the meantime.
 */
@Timeout(300)
class SnapshotInstallationTest {

    @TempDir
    Path directory;

    /** All entries belong to term 1, whichever leader sends them. */
    private static long termOf(long index) {
        return 1;
    }

    /** Starts server 3 of three; the test plays the other two. */
    private TestNode follower(TestEnsemble ensemble) throws IOException {
        TestNode follower = ensemble.node(3);
        follower.start(StartMode.FOUNDING);
        return follower;
    }

    private static CheckpointSource upTo(long last) {
        return (server, target) -> fetched(target, last);
    }

    private static CompletableFuture<Optional<LogPosition>> fetched(Path target, long last) {
        try {
            return CompletableFuture.completedFuture(
                    Optional.of(PlayedLeader.snapshot(target, last, SnapshotInstallationTest::termOf)));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Whether the follower has the snapshot or cannot answer at the moment. */
    private static boolean isOver(PlayedLeader leader, long first) {
        try {
            return PlayedLeader.hasSnapshot(leader.offerSnapshot(first));
        } catch (IOException noAnswer) {
            return true;
        }
    }

    /** A follower that fetches the snapshot at once may restart Raft before it answers. */
    private static void offerOnce(PlayedLeader leader, long first) {
        var _ = isOver(leader, first);
    }

    private static boolean asksForEntries(PlayedLeader leader, long first) {
        try {
            return PlayedLeader.hasSnapshot(leader.offerSnapshot(first));
        } catch (IOException noAnswer) {
            return false;
        }
    }

    private static void assertHas(TestNode follower, long last) {
        Wait.until(
                () -> "the state to have " + last + " entries, it has "
                        + follower.state().entries().size(),
                () -> follower.state().entries().size() == last);
        assertThat(follower.state().entries()).isEqualTo(PlayedLeader.texts(last));
        assertThat(follower.halts()).isEmpty();
    }

    @Test
    void aFollowerTakesEntriesOfANewLeaderWhileItFetchesASnapshotOfTheOldOne() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            CountDownLatch fetching = new CountDownLatch(1);
            ensemble.useSources(id -> (server, target) -> {
                fetching.countDown();
                return new CompletableFuture<>();
            });
            TestNode follower = follower(ensemble);
            try (PlayedLeader old = new PlayedLeader(1, 1, SnapshotInstallationTest::termOf, follower);
                    PlayedLeader next = new PlayedLeader(2, 2, SnapshotInstallationTest::termOf, follower)) {
                old.replicate(0, 2);
                old.offerSnapshot(80);
                Wait.until("the fetch", () -> fetching.getCount() == 0);

                next.replicate(0, 120);

                assertHas(follower, 120);
            }
        }
    }

    @Test
    void aSnapshotIsInstalledThoughItsLeaderNeverAsksAgain() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            ensemble.useSources(id -> upTo(99));
            TestNode follower = follower(ensemble);
            try (PlayedLeader old = new PlayedLeader(1, 1, SnapshotInstallationTest::termOf, follower);
                    PlayedLeader next = new PlayedLeader(2, 2, SnapshotInstallationTest::termOf, follower)) {
                old.replicate(0, 2);
                offerOnce(old, 80);

                assertHas(follower, 99);

                next.replicate(0, 120);
                assertHas(follower, 120);
            }
        }
    }

    @Test
    void aSnapshotThatIsNewerThanItsOfferGetsTheMembersOfALaterOffer() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            ensemble.useSources(id -> upTo(99));
            TestNode follower = follower(ensemble);
            List<RaftMember> all = follower.settings().members();
            List<RaftMember> fewer = all.subList(1, 3);
            try (PlayedLeader leader = new PlayedLeader(2, 1, SnapshotInstallationTest::termOf, follower)) {
                leader.replicate(0, 2);
                leader.offerSnapshot(80, 85, 0, all);

                Wait.until("the snapshot", () -> {
                    try {
                        return PlayedLeader.hasSnapshot(leader.offerSnapshot(80, 99, 90, fewer));
                    } catch (IOException restarting) {
                        return false;
                    }
                });

                assertHas(follower, 99);
                Wait.until("Raft to run again", follower.raft()::isRunning);
                assertThat(follower.raft().members()).isEqualTo(fewer);
            }
        }
    }

    @Test
    void aNewLeaderWhoseLogBeginsEarlierOffersItsSnapshotToo() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            ensemble.useSources(id -> upTo(99));
            TestNode follower = follower(ensemble);
            try (PlayedLeader old = new PlayedLeader(1, 1, SnapshotInstallationTest::termOf, follower);
                    PlayedLeader next = new PlayedLeader(2, 2, SnapshotInstallationTest::termOf, follower)) {
                old.replicate(0, 2);
                offerOnce(old, 80);

                next.replicate(50, 120);

                assertHas(follower, 120);
            }
        }
    }

    @Test
    void aSecondSnapshotIsInstalledWhileTheFirstOneIsStillBeingPutInPlace() throws Exception {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            ensemble.useSources(id -> upTo(99));
            TestNode follower = follower(ensemble);
            try (PlayedLeader leader = new PlayedLeader(1, 1, SnapshotInstallationTest::termOf, follower)) {
                leader.replicate(0, 2);
                follower.state().hold("e3");
                leader.append(3, 3, 3);
                follower.state().awaitHolding();

                // The apply thread is busy: the follower has the first snapshot but cannot install it yet.
                Wait.until("the first snapshot", () -> isOver(leader, 80));
                ensemble.useSources(id -> upTo(199));
                Wait.until("the second snapshot", () -> isOver(leader, 180));
                follower.state().release();
                leader.replicate(180, 220);

                assertHas(follower, 220);
            }
        }
    }

    @Test
    void aFollowerWhoseLogIsAheadOfTheSnapshotKeepsItsLog() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            ensemble.useSources(id -> upTo(12));
            TestNode follower = follower(ensemble);
            try (PlayedLeader leader = new PlayedLeader(1, 1, SnapshotInstallationTest::termOf, follower)) {
                leader.replicate(0, 20);
                assertHas(follower, 20);

                // As when a server is added again: the leader does not know what is in the server's log.
                leader.offerSnapshot(10);
                leader.offerSnapshot(10);
                leader.replicate(10, 30);

                assertHas(follower, 30);
                assertThat(follower.state().installs()).isZero();
            }
        }
    }

    /** A leader that restarts replication to a follower repeats its offer. */
    @Test
    void aLeaderWhoseSnapshotEndsWithTheFollowersLogContinuesWithEntries() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            ensemble.useSources(id -> upTo(9));
            TestNode follower = follower(ensemble);
            try (PlayedLeader leader = new PlayedLeader(1, 1, SnapshotInstallationTest::termOf, follower)) {
                leader.replicate(0, 9);
                assertHas(follower, 9);
                leader.offerSnapshot(10);
                leader.offerSnapshot(10);

                Wait.until("the follower to ask for entries", () -> asksForEntries(leader, 10));

                leader.append(10, 20, 20);
                assertHas(follower, 20);
            }
        }
    }
}
