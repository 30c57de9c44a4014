package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.raft.ratis.StoredLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoredLogTest {

    @TempDir
    Path directory;

    @Test
    void aSnapshotBeyondTheLogBringsItsMembershipAndKeepsTermAndVote() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, TestEnsemble.SMALL).start()) {
            TestNode leader = ensemble.leader();
            TestNode behind = ensemble.follower();
            leader.write("first");
            ensemble.awaitEverywhere(List.of("first"));
            behind.stop();
            RaftMember added = TestEnsemble.member(4, true);
            ensemble.startJoining(added);
            List<RaftMember> four = new ArrayList<>(leader.raft().members());
            four.add(added);
            leader.raft()
                    .setMembers(leader.raft().members(), four)
                    .toCompletableFuture()
                    .join();
            leader.write("second");
            StoredLog log = new StoredLog(behind.settings().logDirectory());
            String vote = Files.readString(log.directory().resolve("raft-meta"));

            log.adopt(snapshot(leader, behind), behind.snapshots());

            assertThat(log.members()).isEqualTo(four);
            assertThat(log.hasSegments()).isFalse();
            assertThat(log.directory().resolve("raft-meta")).hasContent(vote);
            behind.loseState();
            behind.start(StartMode.FOUNDING);
            leader.write("third");
            ensemble.awaitEverywhere(List.of("first", "second", "third"));
        }
    }

    @Test
    void entriesAfterAnAdoptedSnapshotStay() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, TestEnsemble.SMALL).start()) {
            TestNode only = ensemble.leader();
            only.write("first");
            Checkpoint snapshot = snapshot(only, only);
            only.write("second");
            only.stop();

            new StoredLog(only.settings().logDirectory()).adopt(snapshot, only.snapshots());

            only.loseState();
            only.start(StartMode.FOUNDING);
            ensemble.awaitEverywhere(List.of("first", "second"));
        }
    }

    @Test
    void aLogThatEndsBeforeTheStoreIsNoBaseForARebuild() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, TestEnsemble.SMALL).start()) {
            TestNode only = ensemble.leader();
            only.write("first");
            long applied = only.state().applied().index();
            only.stop();

            StoredLog log = new StoredLog(only.settings().logDirectory());

            assertThat(log.verify(only.snapshots(), applied)).isEqualTo(-1);
            assertThatThrownBy(() -> log.verify(only.snapshots(), applied + 100))
                    .isInstanceOf(DamagedLogException.class);
        }
    }

    @Test
    void aLogThatBeganWithImportedDataIsNotEnoughForARebuild() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, TestEnsemble.SMALL).start()) {
            TestNode only = ensemble.leader();
            only.write("imported");
            Path target = only.snapshots().unfinished();
            Checkpoint imported = only.snapshots().finish(target, only.state().checkpoint(target));
            only.stop();
            DurableFiles.deleteTree(only.settings().logDirectory());
            only.start(StartMode.FOUNDING);
            ensemble.leader().write("later");
            only.stop();

            only.snapshots().drop(imported);

            assertThat(new StoredLog(only.settings().logDirectory()).verify(only.snapshots(), -1))
                    .isEqualTo(imported.position().index());
        }
    }

    private static Checkpoint snapshot(TestNode sender, TestNode receiver) throws IOException {
        Path target = receiver.snapshots().unfinished();
        LogPosition position = sender.state().checkpoint(target);
        Files.write(
                target.resolve(SnapshotFiles.MEMBERS),
                sender.snapshots().membersToSend().orElseThrow());
        return new Checkpoint(target, position);
    }
}
