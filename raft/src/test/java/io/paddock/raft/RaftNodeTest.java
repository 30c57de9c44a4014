package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.raft.ratis.EntryOfTerm;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.thirdparty.com.google.protobuf.ByteString;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class RaftNodeTest {

    @TempDir
    Path directory;

    @Test
    void aServerThatIsAloneLeadsAndApplies() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, LogLimits.USUAL).start()) {
            TestNode only = ensemble.leader();

            assertThat(only.write("a")).isEqualTo(SubmitOutcome.APPLIED);
            assertThat(only.write("b")).isEqualTo(SubmitOutcome.APPLIED);

            assertThat(only.state().entries()).containsExactly("a", "b");
            Wait.until("the state to be notified", () -> only.state().events().contains("ready"));
            assertThat(only.state().events()).containsSubsequence("leader 1", "ready");
            assertThat(only.halts()).isEmpty();
        }
    }

    @Test
    void anEntryOfAnEarlierTermDoesNotEnterTheLog() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, LogLimits.USUAL).start()) {
            RaftNode raft = ensemble.leader().raft();
            long term = raft.term();
            CompletableFuture<SubmitOutcome> earlier = new CompletableFuture<>();
            CompletableFuture<SubmitOutcome> current = new CompletableFuture<>();

            raft.submitIn(term - 1, "earlier".getBytes(StandardCharsets.UTF_8), earlier::complete);
            raft.submitIn(term, "current".getBytes(StandardCharsets.UTF_8), current::complete);

            assertThat(earlier.join()).isEqualTo(SubmitOutcome.NOT_LEADER);
            assertThat(current.join()).isEqualTo(SubmitOutcome.APPLIED);
            assertThat(ensemble.leader().state().entries()).containsExactly("current");
        }
    }

    @Test
    void anEntryWhoseTermEndsWhileItIsSubmittedDoesNotEnterTheLog() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, LogLimits.USUAL).start()) {
            TestNode only = ensemble.leader();
            long term = only.raft().term();
            RaftServer.Division division = only.raft().division();
            EntryOfTerm late = new EntryOfTerm(ByteString.copyFromUtf8("late"), term - 1, division.getInfo());
            CompletableFuture<SubmitOutcome> outcome = new CompletableFuture<>();

            only.raft().submit(division, late, outcome::complete);

            assertThat(outcome.join()).isEqualTo(SubmitOutcome.FAILED);
            assertThat(only.write("next")).isEqualTo(SubmitOutcome.APPLIED);
            assertThat(only.state().entries()).containsExactly("next");
            assertThat(only.raft().term()).isEqualTo(term);
        }
    }

    @Test
    void theTimeOfEachFlushIsReported() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, LogLimits.USUAL).start()) {
            TestNode only = ensemble.leader();
            int before = only.state().flushes();

            only.write("a");

            Wait.until("the flush to be reported", () -> only.state().flushes() > before);
        }
    }

    @Test
    void everyServerAppliesTheSameEntriesInTheSameOrder() throws IOException {
        try (TestEnsemble ensemble =
                TestEnsemble.steady(directory, LogLimits.USUAL).start()) {
            List<String> written = writeMany(ensemble.leader(), "x", 200);

            ensemble.awaitEverywhere(written);
        }
    }

    @Test
    void followersLearnOfACommitAlsoIfNoFurtherEntryCarriesTheNotification() throws IOException {
        try (TestEnsemble ensemble =
                TestEnsemble.steady(directory, LogLimits.USUAL).start()) {
            TestNode leader = ensemble.leader();
            leader.state().expectMore();

            List<String> written = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                assertThat(leader.write("x" + i)).isEqualTo(SubmitOutcome.APPLIED);
                written.add("x" + i);
                ensemble.awaitEverywhere(written);
            }
        }
    }

    @Test
    void aFollowerRefusesProposals() throws IOException {
        try (TestEnsemble ensemble =
                TestEnsemble.steady(directory, LogLimits.USUAL).start()) {
            assertThat(ensemble.follower().write("a")).isEqualTo(SubmitOutcome.NOT_LEADER);
        }
    }

    @Test
    void anotherServerLeadsWhenTheLeaderStopsAndNothingIsLost() throws IOException {
        try (TestEnsemble ensemble =
                TestEnsemble.steady(directory, LogLimits.USUAL).start()) {
            TestNode first = ensemble.leader();
            List<String> written = writeMany(first, "x", 50);

            first.stop();
            TestNode second = ensemble.leader();
            written.addAll(writeMany(second, "y", 50));
            first.start(StartMode.FOUNDING);

            ensemble.awaitEverywhere(written);
            assertThat(second.id()).isNotEqualTo(first.id());
        }
    }

    @Test
    void serversThatMovedFindEachOtherAtTheConfiguredAddresses() throws IOException {
        try (TestEnsemble ensemble =
                TestEnsemble.steady(directory, LogLimits.USUAL).start()) {
            List<String> written = writeMany(ensemble.leader(), "x", 20);
            ensemble.awaitEverywhere(written);
            for (TestNode node : ensemble.running()) {
                node.stop();
            }
            ensemble.moved().start();

            written.addAll(writeMany(ensemble.leader(), "y", 20));
            ensemble.awaitEverywhere(written);
        }
    }

    @Test
    void aConnectionWithAForeignProtocolIsClosedWithoutHarm() throws IOException {
        try (TestEnsemble ensemble =
                TestEnsemble.steady(directory, LogLimits.USUAL).start()) {
            TestNode leader = ensemble.leader();
            for (byte[] junk : List.of(
                    "GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII),
                    new byte[] {0x7f, -1, -1, -1, 1},
                    new byte[] {0, 0, 0, 9, 99, 0, 0, 0, 0, 0, 0, 0, 0},
                    new byte[] {-1, -1, -1, -1})) {
                try (Socket stranger = new Socket(
                        InetAddress.getLoopbackAddress(),
                        leader.settings().self().raftPort())) {
                    stranger.getOutputStream().write(junk);
                    assertThat(stranger.getInputStream().read()).isEqualTo(-1);
                }
            }
            ensemble.awaitEverywhere(writeMany(leader, "x", 20));
            assertThat(leader.halts()).isEmpty();
        }
    }

    /** A deadlock in Ratis must not keep the process alive. */
    @Test
    void stoppingFailsAfterATimeoutIfRaftHangs() throws IOException, InterruptedException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, LogLimits.USUAL).start()) {
            TestNode only = ensemble.leader();
            only.state().hold("x");
            var _ = only.submit("x");
            only.state().awaitHolding();

            assertThatThrownBy(only::stop)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("did not stop within 5 s");

            only.state().release();
        }
    }

    @Test
    void aRestartAppliesOnlyTheEntriesThatTheStateLacks() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, LogLimits.USUAL).start()) {
            TestNode only = ensemble.leader();
            List<String> written = writeMany(only, "x", 20);
            only.state().persist();
            written.addAll(writeMany(only, "y", 20));

            only.stop();
            only.start(StartMode.FOUNDING);

            assertThat(only.state().entries()).hasSizeLessThan(41).startsWith("x0");
            ensemble.leader();
            ensemble.awaitEverywhere(written);
            assertThat(only.halts()).isEmpty();
        }
    }

    static List<String> writeMany(TestNode leader, String prefix, int count) {
        List<String> written = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            assertThat(leader.write(prefix + i)).isEqualTo(SubmitOutcome.APPLIED);
            written.add(prefix + i);
        }
        return written;
    }
}
