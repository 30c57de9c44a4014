package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.raft.ratis.RatisTypes;
import io.paddock.ratis.server.impl.RaftServerImpl;
import io.paddock.ratis.server.leader.LogAppender;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("long")
class SnapshotTest {

    @TempDir
    Path directory;

    @Test
    void snapshotsAreMadeAsTheLogGrowsAndTheLogStaysShort() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, TestEnsemble.SMALL).start()) {
            TestNode only = ensemble.leader();

            List<String> written = writeUntilPurged(only, 20);

            assertThat(only.newest()).isPresent();
            assertThat(only.raft().status().snapshotIndex()).isPositive();
            assertThat(only.state().entries()).isEqualTo(written);
            assertThat(only.halts()).isEmpty();
        }
    }

    /** Each run of Ratis has large buffers. Ratis' timer for a purge would hold them for longer than this time-out. */
    @Test
    @Timeout(55)
    void aPurgeDoesNotKeepAClosedRaftInMemory() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, TestEnsemble.SMALL).start()) {
            TestNode only = ensemble.leader();
            writeUntilPurged(only, 20);
            WeakReference<Object> closed = new WeakReference<>(only.raft().division());

            only.stop();
            only.start(StartMode.FOUNDING);

            Wait.until("the collector", () -> {
                System.gc();
                return closed.refersTo(null);
            });
        }
    }

    @Test
    void aDeadFollowerDoesNotStopThePurgeAndCatchesUpFromASnapshot() throws IOException {
        try (TestEnsemble ensemble =
                TestEnsemble.steady(directory, TestEnsemble.SMALL).start()) {
            TestNode away = ensemble.follower();
            TestNode leader = ensemble.leader();
            List<String> written = new ArrayList<>(RaftNodeTest.writeMany(leader, "x", 5));
            ensemble.awaitEverywhere(written);
            away.stop();

            written.addAll(writeUntilPurged(leader, 20));
            away.start(StartMode.FOUNDING);

            ensemble.awaitEverywhere(written);
            assertThat(away.state().installs()).isPositive();
            written.addAll(RaftNodeTest.writeMany(ensemble.leader(), "z", 3));
            ensemble.awaitEverywhere(written);
            assertThat(away.halts()).isEmpty();
        }
    }

    @Test
    void aLeaderSendsNoEntriesWhosePredecessorItDoesNotKnow() throws IOException {
        try (TestEnsemble ensemble =
                TestEnsemble.steady(directory, TestEnsemble.SMALL).start()) {
            TestNode away = ensemble.follower();
            TestNode leader = ensemble.leader();
            away.stop();
            writeUntilPurged(leader, 20);
            LogAppender appender = ((RaftServerImpl) leader.raft().division())
                    .getRole()
                    .getLeaderStateNonNull()
                    .getLogAppenders()
                    .filter(each -> RatisTypes.serverId(each.getFollowerId()) == away.id())
                    .findFirst()
                    .orElseThrow();
            long first = appender.getRaftLog().getStartIndex();

            appender.getFollower().setSnapshotIndex(first - 1);

            assertThat(appender.getPrevious(first)).isNull();
            assertThat(appender.shouldNotifyToInstallSnapshot()).isNotNull();
        }
    }

    @Test
    void aFollowerThatWasAwayForAShortTimeCatchesUpFromTheLog() throws IOException {
        try (TestEnsemble ensemble =
                TestEnsemble.steady(directory, LogLimits.USUAL).start()) {
            TestNode away = ensemble.follower();
            TestNode leader = ensemble.leader();
            away.stop();

            List<String> written = RaftNodeTest.writeMany(leader, "x", 50);
            away.start(StartMode.FOUNDING);

            ensemble.awaitEverywhere(written);
            assertThat(away.state().installs()).isZero();
        }
    }

    @Test
    void aRestartAfterAPurgeContinuesFromTheSnapshot() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, TestEnsemble.SMALL).start()) {
            TestNode only = ensemble.leader();
            List<String> written = writeUntilPurged(only, 20);

            only.stop();
            only.start(StartMode.FOUNDING);

            ensemble.leader();
            ensemble.awaitEverywhere(written);
            written.addAll(RaftNodeTest.writeMany(only, "z", 3));
            ensemble.awaitEverywhere(written);
        }
    }

    @Test
    void aLostStateIsRebuiltFromTheSnapshotAndTheLog() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, TestEnsemble.SMALL).start()) {
            TestNode only = ensemble.leader();
            List<String> written = writeUntilPurged(only, 20);

            only.stop();
            only.loseState();
            only.start(StartMode.FOUNDING);

            ensemble.leader();
            ensemble.awaitEverywhere(written);
            assertThat(only.state().installs()).isEqualTo(1);
        }
    }

    @Test
    void aServerWhoseSnapshotIsMissingDoesNotStart() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, TestEnsemble.SMALL).start()) {
            TestNode only = ensemble.leader();
            writeUntilPurged(only, 20);
            only.stop();
            only.loseState();
            DurableFiles.deleteTree(directory.resolve("server1/snapshots"));

            assertThatThrownBy(() -> only.start(StartMode.FOUNDING))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("the snapshot is missing");
        }
    }

    @Test
    void aMissingSnapshotIsRecreatedFromARecentEnoughState() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, TestEnsemble.SMALL).start()) {
            TestNode only = ensemble.leader();
            List<String> written = writeUntilPurged(only, 20);
            only.state().persist();
            only.stop();
            DurableFiles.deleteTree(directory.resolve("server1/snapshots"));

            only.start(StartMode.FOUNDING);

            ensemble.leader();
            ensemble.awaitEverywhere(written);
            assertThat(only.newest()).isPresent();
        }
    }

    /**
     * Writes at least enough entries for {@code segments} files of the log, and continues until more than half of them
     * are purged, because the log is purged only after a snapshot.
     */
    static List<String> writeUntilPurged(TestNode leader, int segments) {
        List<String> written = new ArrayList<>();
        String filling = "y".repeat(4_000);
        Wait.until(() -> "the purge; " + leader.raft().status() + " halts " + leader.halts(), () -> {
            String entry = filling + written.size();
            assertThat(leader.write(entry)).isEqualTo(SubmitOutcome.APPLIED);
            written.add(entry);
            return written.size() >= segments * 8 && leader.raft().status().firstIndex() > segments * 8 / 2;
        });
        return written;
    }
}
