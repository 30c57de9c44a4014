package io.paddock.server.ensemble.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.raft.Wait;
import io.paddock.server.ensemble.protocol.ChangeAnswer;
import io.paddock.server.ensemble.protocol.ChangeRequest;
import io.paddock.server.ensemble.protocol.ExchangeAcceptorState;
import io.paddock.server.ensemble.protocol.ExchangeTicks;
import io.paddock.server.ensemble.protocol.LeaseGrant;
import io.paddock.server.ensemble.protocol.LeaseRequest;
import io.paddock.server.ensemble.protocol.ListBackups;
import io.paddock.server.ensemble.protocol.SessionReport;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class PeerChannelTest {

    @TempDir
    Path directory;

    private final Map<Integer, PeerAddress> all = TestPeer.addresses(3);

    @Test
    void batchesArriveInTheOrderInWhichTheyWereSent() throws IOException {
        try (TestPeer leader = TestPeer.start(1, all, directory);
                TestPeer follower = TestPeer.start(2, all, directory).admitted()) {
            follow(follower, 1);

            List<String> expected = new ArrayList<>();
            for (int i = 0; i < 500; i++) {
                assertThat(follower.channel().send(bytes("b" + i))).isTrue();
                expected.add("batch 2 b" + i);
            }

            Wait.until("all batches", () -> leader.events().size() == 500);
            assertThat(leader.events()).isEqualTo(expected);
        }
    }

    /** With TLS and little CPU time, each further handshake delays all others. */
    @Test
    void repeatedExchangesOfTicksAndStatusRequestsShareOneConnection() throws IOException {
        try (TestPeer asked = TestPeer.start(1, all, directory);
                TestPeer asking = TestPeer.start(2, all, directory)) {
            for (int i = 0; i < 5; i++) {
                var ticks = asking.channel().exchangeTicks(1, new ExchangeTicks(List.of()));
                var status = asking.channel().status(1);
                ticks.toCompletableFuture().join();
                status.toCompletableFuture().join();
            }

            assertThat(asked.welcomes()).isOne();
        }
    }

    @Test
    void aLargeBatchArrives() throws IOException {
        try (TestPeer leader = TestPeer.start(1, all, directory);
                TestPeer follower = TestPeer.start(2, all, directory).admitted()) {
            follow(follower, 1);
            String large = "x".repeat(20_000_000);

            assertThat(follower.channel().send(bytes(large))).isTrue();

            Wait.until("the batch", () -> !leader.events().isEmpty());
            assertThat(leader.events().get(0)).hasSize(large.length() + "batch 2 ".length());
        }
    }

    @Test
    void theSenderIsNotifiedWhenABatchReachesAServerThatDoesNotLead() throws IOException {
        try (TestPeer leader = TestPeer.start(1, all, directory);
                TestPeer follower = TestPeer.start(2, all, directory).admitted()) {
            leader.leads(false);
            follow(follower, 1);

            follower.channel().send(bytes("a"));

            Wait.until("the answer", () -> follower.events().contains("not leader 1"));
        }
    }

    @Test
    void withoutALeaderNothingIsSent() throws IOException {
        try (TestPeer follower = TestPeer.start(2, all, directory).admitted()) {
            assertThat(follower.channel().send(bytes("a"))).isFalse();
        }
    }

    @Test
    void theChannelReconnectsWhenTheLeaderReturns() throws IOException {
        try (TestPeer follower = TestPeer.start(2, all, directory).admitted()) {
            try (TestPeer leader = TestPeer.start(1, all, directory)) {
                follow(follower, 1);
                assertThat(leader.halts()).isEmpty();
            }
            Wait.until("the break", () -> follower.events().contains("down 1"));
            try (TestPeer again = TestPeer.start(1, all, directory)) {
                Wait.until("the second connection", () -> follower.events().equals(List.of("up 1", "down 1", "up 1")));

                assertThat(follower.channel().send(bytes("a"))).isTrue();
                Wait.until("the batch", () -> again.events().contains("batch 2 a"));
            }
        }
    }

    @Test
    void theChannelConnectsToANewLeader() throws IOException {
        try (TestPeer one = TestPeer.start(1, all, directory);
                TestPeer two = TestPeer.start(2, all, directory);
                TestPeer three = TestPeer.start(3, all, directory)) {
            follow(two.admitted(), 1);

            follow(two, 3);
            two.channel().send(bytes("a"));

            Wait.until("the batch", () -> three.events().contains("batch 2 a"));
            assertThat(two.events()).containsExactly("up 1", "down 1", "up 3");
            assertThat(one.events()).isEmpty();
        }
    }

    @Test
    void aRequestBehindALargeBatchAlsoTakesASecondConnection() throws IOException {
        try (TestPeer leader = TestPeer.start(1, all, directory);
                TestPeer follower = TestPeer.start(2, all, directory).admitted()) {
            follow(follower, 1);
            String lease = "lease " + new LeaseGrant(4, 77, 2, 0, 0);

            assertThat(follower.channel().send(new byte[LeaseBypass.AHEAD_BYTES_MAX + 1]))
                    .isTrue();
            follower.channel().request(new LeaseRequest(new SessionReport(4, List.of()), 1, 77, OptionalLong.empty()));

            Wait.until("both leases", () -> Collections.frequency(follower.events(), lease) == 2);
            assertThat(follower.events()).containsOnlyOnce("up 1").doesNotContain("down 1");
            assertThat(leader.events()).doesNotContain("up 2");
        }
    }

    @Test
    void aRequestWithSilencesGetsALease() throws IOException {
        try (TestPeer leader = TestPeer.start(1, all, directory);
                TestPeer follower = TestPeer.start(2, all, directory).admitted()) {
            follow(follower, 1);
            SessionReport report = new SessionReport(4, List.of());

            List<LeaseRequest.Silence> silences = List.of(new LeaseRequest.Silence(17, 1, 5));
            follower.channel().request(new LeaseRequest(report, 1, 78, OptionalLong.empty(), silences));
            Wait.until("the lease", () -> follower.events().contains("lease " + new LeaseGrant(4, 78, 2, 0, 0)));
            assertThat(leader.events()).doesNotContain("up 2");
            assertThat(follower.events()).doesNotContain("down 1");
        }
    }

    @Test
    void sessionReportsAndStatusRequestsArrive() throws IOException {
        try (TestPeer leader = TestPeer.start(1, all, directory);
                TestPeer follower = TestPeer.start(2, all, directory).admitted()) {
            follow(follower, 1);
            SessionReport report = new SessionReport(4, List.of(new SessionReport.Heard(17, 1)));

            follower.channel().request(new LeaseRequest(report, 1, 77, OptionalLong.empty()));

            Wait.until("the lease", () -> follower.events().contains("lease " + new LeaseGrant(4, 77, 2, 0, 0)));
            assertThat(follower.channel().status(1).toCompletableFuture().join())
                    .isEqualTo(leader.status()
                            .forAskerAt(
                                    Optional.of("127.0.0.1"), leader.admission().answer(2)));
            assertThat(follower.channel()
                            .call(1, new ExchangeAcceptorState("1 2"))
                            .toCompletableFuture()
                            .join())
                    .contains("you sent: 1 2");
            assertThat(follower.channel()
                            .call(1, new ListBackups())
                            .toCompletableFuture()
                            .join())
                    .isEmpty();
        }
    }

    @Test
    void statusRequestsAndProbesShareOneConnectionUntilThePeerRestarts() throws IOException {
        try (TestPeer asking = TestPeer.start(2, all, directory)) {
            for (int start = 0; start < 2; start++) {
                try (TestPeer asked = TestPeer.start(1, all, directory)) {
                    for (int round = 0; round < 3; round++) {
                        asking.channel()
                                .status(1)
                                .thenCombine(asking.channel().probe(1), List::of)
                                .toCompletableFuture()
                                .join();
                    }
                    assertThat(asked.welcomes()).isEqualTo(1);
                }
            }
            assertThatThrownBy(() ->
                            asking.channel().status(1).toCompletableFuture().join())
                    .hasCauseInstanceOf(IOException.class);
        }
    }

    @Test
    void aRequestToChangeMembersIsAnswered() throws IOException {
        try (TestPeer leader = TestPeer.start(1, all, directory);
                TestPeer follower = TestPeer.start(2, all, directory).admitted()) {
            ChangeAnswer answer = follower.channel()
                    .requestChange(1, new ChangeRequest(true, 7, List.of()))
                    .toCompletableFuture()
                    .join();

            assertThat(answer).isEqualTo(ChangeAnswer.DONE);
            assertThat(leader.events()).containsExactly("change 2 7");
        }
    }

    @Test
    void aServerIsFoundOnlyAtItsOwnAddress() throws IOException {
        try (TestPeer one = TestPeer.start(1, all, directory);
                TestPeer two = TestPeer.start(2, all, directory)) {
            assertThat(isThere(one, 2, all.get(2))).isTrue();
            assertThat(isThere(one, 3, all.get(2))).isFalse();
            assertThat(isThere(one, 3, all.get(3))).isFalse();
            assertThat(two.halts()).isEmpty();
        }
    }

    private static boolean isThere(TestPeer asking, int server, PeerAddress address) {
        return asking.channel()
                .greet(server, address)
                .toCompletableFuture()
                .join()
                .isPresent();
    }

    /** A copy of a machine has its record too. */
    @Test
    void aCopyOfARunningServerStopsAndTheOriginalKeepsRunning() throws IOException {
        try (TestPeer one = TestPeer.start(1, all, directory).admitted();
                TestPeer two = TestPeer.start(2, all, directory).admitted();
                TestPeer three = TestPeer.start(3, all, directory).admitted()) {
            Wait.until(
                    "the confirmations", () -> two.admission().state().trusted().size() == 2);
            Path copy = Files.createDirectories(directory.resolve("copy/server2"));
            Files.copy(directory.resolve("server2/identity"), copy.resolve("identity"));
            Map<Integer, PeerAddress> others = new HashMap<>(all);
            others.put(2, TestPeer.addresses(1).get(1));

            try (TestPeer second =
                    TestPeer.start(2, others, directory.resolve("copy")).admitted()) {
                Wait.until("the stop", () -> !second.halts().isEmpty());

                assertThat(second.halts().get(0))
                        .contains("another server with id 2 runs at 127.0.0.1:"
                                + all.get(2).port());
            }
            assertThat(List.of(one.halts(), two.halts(), three.halts())).allMatch(List::isEmpty);
        }
    }

    @Test
    void aCopyFromEarlierInAStartIsRecognisedByItsMark() throws IOException {
        Path record = directory.resolve("server2/identity");
        try (TestPeer one = TestPeer.start(1, all, directory).admitted()) {
            byte[] copy;
            try (TestPeer two = TestPeer.start(2, all, directory).admitted()) {
                Wait.until(
                        "the confirmations",
                        () -> two.admission().state().trusted().contains(1)
                                && one.admission().state().trusted().contains(2));
                copy = Files.readAllBytes(record);
                two.admission().raiseMarks();
                Wait.until("the raised mark", () -> !two.status().marks().isEmpty());
                one.channel().status(2).toCompletableFuture().join();
                Wait.until(
                        "the mark",
                        () -> one.admission().state().record().counters().seenOf(2)
                                > two.admission().incarnation());
            }
            Files.write(record, copy);

            try (TestPeer restored = TestPeer.start(2, all, directory).admitted()) {
                Wait.until("the loss", () -> restored.admission().isLost());

                assertThat(restored.admission().state().record().loss())
                        .contains("server 1 has seen a later start of it than its identity file records");
            }
        }
    }

    @Test
    void aServerOfAnotherEnsembleIsRefused() throws IOException {
        try (TestPeer one = TestPeer.start(1, all, directory);
                TestPeer stranger = TestPeer.start(TestPeer.settings(2, "other", all), directory)) {
            assertThatThrownBy(() ->
                            stranger.channel().status(1).toCompletableFuture().join())
                    .hasMessageContaining("this is the ensemble test, not other");
            assertThat(one.events()).isEmpty();
        }
    }

    @Test
    void aServerAtTheAddressOfAnotherIsReportedAndNotUsed() throws IOException {
        Map<Integer, PeerAddress> mixedUp = Map.of(1, all.get(3), 2, all.get(2), 3, all.get(1));
        try (TestPeer three = TestPeer.start(3, all, directory);
                TestPeer two = TestPeer.start(TestPeer.settings(2, "test", mixedUp), directory)) {
            assertThatThrownBy(
                            () -> two.channel().status(1).toCompletableFuture().join())
                    .hasMessageContaining("expected server 1 but found server 3");
            assertThat(three.events()).isEmpty();
        }
    }

    private static void follow(TestPeer follower, int leader) {
        follower.channel().follow(OptionalInt.of(leader));
        Wait.until("the connection", () -> follower.events().contains("up " + leader));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    @Test
    void silentConnectionsTakeFewDescriptorsAndLockNoServerOut() throws IOException {
        List<Socket> silent = new ArrayList<>();
        try (TestPeer one = TestPeer.start(1, all, directory);
                TestPeer two = TestPeer.start(2, all, directory)) {
            for (int i = 0; i < PeerTransport.UNKNOWN_MAX; i++) {
                silent.add(new Socket(all.get(1).host(), all.get(1).port()));
            }

            assertThat(two.channel().status(1).toCompletableFuture().join())
                    .isEqualTo(one.status()
                            .forAskerAt(
                                    Optional.of("127.0.0.1"), one.admission().answer(2)));

            // The first one is closed already, not after the time-out for silence.
            silent.get(0).setSoTimeout(1_000);
            assertThat(silent.get(0).getInputStream().read()).isEqualTo(-1);
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }
}
