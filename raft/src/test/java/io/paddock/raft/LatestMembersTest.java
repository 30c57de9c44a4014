package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server uses the latest members in its log, and keeps the committed ones on disk. */
@Timeout(300)
class LatestMembersTest {

    private static final String MEMBERS_FILE = "raft-meta.conf";

    @TempDir
    Path directory;

    private static long termOf(long index) {
        return 1;
    }

    @Test
    void aRequestThatWasSentTwiceDoesNotBringOldMembersBack() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode follower = ensemble.node(3);
            follower.start(StartMode.FOUNDING);
            List<RaftMember> fewer = List.of(
                    follower.settings().members().get(1),
                    follower.settings().members().get(2));
            try (PlayedLeader leader = new PlayedLeader(2, 1, LatestMembersTest::termOf, follower)) {
                leader.append(0, 2, 0);
                leader.appendMembers(3, fewer);
                assertThat(follower.raft().members()).isEqualTo(fewer);

                leader.append(1, 2, 0);

                assertThat(follower.raft().members()).isEqualTo(fewer);
            }
        }
    }

    @Test
    void membersThatReplaceEntriesOfAnEarlierLeaderCount() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode follower = ensemble.node(3);
            follower.start(StartMode.FOUNDING);
            List<RaftMember> fewer = follower.settings().members().subList(1, 3);
            try (PlayedLeader earlier = new PlayedLeader(1, 1, LatestMembersTest::termOf, follower);
                    PlayedLeader later = new PlayedLeader(2, 2, index -> index < 3 ? 1 : 2, follower)) {
                earlier.append(0, 5, 0);

                later.appendMembers(3, fewer);

                assertThat(follower.raft().members()).isEqualTo(fewer);
            }
        }
    }

    @Test
    void membersThatALaterLeaderReplacesDoNotCount() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode follower = ensemble.node(3);
            follower.start(StartMode.FOUNDING);
            List<RaftMember> all = follower.settings().members();
            try (PlayedLeader earlier = new PlayedLeader(1, 1, LatestMembersTest::termOf, follower);
                    PlayedLeader later = new PlayedLeader(2, 2, index -> index < 3 ? 1 : 2, follower)) {
                earlier.append(0, 4, 0);
                earlier.appendMembers(5, List.of(all.get(0), all.get(2)));

                later.append(2, 3, 0);

                assertThat(follower.raft().members()).isEqualTo(all);
            }
        }
    }

    @Test
    void aServerWithAnEmptyLogUsesCorrectedSettings() throws IOException {
        try (TestEnsemble wrong = new TestEnsemble(directory, 5, 0, LogLimits.USUAL)) {
            wrong.node(1).start(StartMode.FOUNDING);
        }

        try (TestEnsemble corrected = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode node = corrected.node(1);
            node.start(StartMode.FOUNDING);

            assertThat(node.raft().members()).isEqualTo(node.settings().members());
        }
    }

    @Test
    void aServerThatWaitsToBeAddedForgetsTheSettingsOfAnEarlierStart() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode node = ensemble.node(1);
            node.start(StartMode.FOUNDING);
            node.stop();

            node.start(StartMode.JOINING);

            assertThat(node.raft().division().getRaftConf().getCurrentPeers()).isEmpty();
        }
    }

    @Test
    void aServerThatCannotStoreItsMembersStops() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode node = ensemble.node(1);
            node.start(StartMode.FOUNDING);
            // A directory at the path of the temporary file that would replace the old one.
            Files.createDirectories(node.settings().logDirectory().resolve(MEMBERS_FILE + ".tmp"));

            // Nothing is committed before a second voter runs.
            ensemble.node(2).start(StartMode.FOUNDING);
            ensemble.node(3).start(StartMode.FOUNDING);

            Wait.until("the halt", () -> !node.halts().isEmpty());
        }
    }

    @Test
    void aDamagedFileOfMembersStopsTheStart() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, LogLimits.USUAL).start()) {
            TestNode node = ensemble.leader();
            node.write("a");
            node.stop();
            Files.write(node.settings().logDirectory().resolve(MEMBERS_FILE), new byte[] {1, 2, 3});

            assertThatThrownBy(() -> node.start(StartMode.FOUNDING))
                    .isInstanceOf(IOException.class)
                    .hasMessageContainingAll("the membership file", "is damaged");
        }
    }
}
