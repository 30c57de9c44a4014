package io.paddock.server.ensemble.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.embedded.EmbeddedChannel;
import io.paddock.raft.Wait;
import io.paddock.server.ensemble.protocol.MembershipStatus;
import io.paddock.server.process.LogRecorder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class LeaderWaitTest {

    @TempDir
    Path directory;

    /** Too long for a name: no name service is asked. */
    private static final String NOWHERE = "x".repeat(64);

    private final Map<Integer, PeerAddress> all = TestPeer.addresses(3);

    @Test
    void aServerWithoutALeaderLogsEachSilentServerOnceWithAddressAndReason() throws Exception {
        Map<Integer, PeerAddress> known = new HashMap<>(all);
        known.put(3, new PeerAddress(NOWHERE, 3888));
        try (LogRecorder log = LogRecorder.of(LeaderWait.class);
                TestPeer one = TestPeer.start(1, known, directory)) {

            Wait.until("the message", () -> one.waits() > 0);

            assertThat(log.texts())
                    .containsExactly(
                            "this server has no leader and does not serve clients: it waits for server 2 at 127.0.0.1:"
                                    + all.get(2).port()
                                    + " (Connection refused), server 3 at " + NOWHERE
                                    + ":3888 (cannot resolve the host name). Start the missing servers. If they run,"
                                    + " check their server.N lines, the firewall and the name service");
        }
    }

    /** Servers that start together need some seconds for that, which is no reason for a warning. */
    @Test
    void anElectionIsLoggedOnlyIfItTakesLong() {
        EmbeddedChannel clock = new EmbeddedChannel();
        clock.freezeTime();
        AtomicInteger waits = new AtomicInteger();
        LeaderWait wait = new LeaderWait(
                clock.eventLoop(),
                () -> Map.of(2, all.get(2)),
                server -> CompletableFuture.completedFuture(MembershipStatus.MEMBER),
                waits::incrementAndGet);

        wait.hasLeader(false);
        pass(clock, 5);
        int afterAWhile = waits.get();
        pass(clock, 10);

        assertThat(afterAWhile).isZero();
        assertThat(waits).hasValue(1);
    }

    private static void pass(EmbeddedChannel clock, int seconds) {
        for (int i = 0; i < seconds; i++) {
            clock.advanceTimeBy(1, TimeUnit.SECONDS);
            clock.runPendingTasks();
        }
    }

    @Test
    void aNonMemberNamesTheServersThatDoNotAcceptIt() throws Exception {
        Map<Integer, PeerAddress> members = Map.of(2, all.get(2), 3, all.get(3));
        try (LogRecorder log = LogRecorder.of(LeaderWait.class);
                TestPeer two = TestPeer.start(2, members, directory);
                TestPeer three = TestPeer.start(3, members, directory)) {
            two.channel().follow(OptionalInt.of(2));
            three.channel().follow(OptionalInt.of(2));
            two.standing(MembershipStatus.STRANGER);
            two.admitted();
            three.admitted();
            Wait.until(
                    "a membership", () -> !two.admission().report().membership().isEmpty());

            try (TestPeer one = TestPeer.start(1, all, directory)) {
                Wait.until("the message", () -> one.waits() > 0);
            }

            assertThat(log.texts()).singleElement().asString().contains("waits for server 2 to accept it as a member");
            assertThat(two.waits() + three.waits()).isZero();
        }
    }

    @Test
    void aRefusedConnectionAlwaysFailsWithItsCause(@TempDir Path data) throws IOException {
        try (TestPeer peer = TestPeer.start(1, TestPeer.addresses(2), data)) {
            for (int attempt = 0; attempt < 2_000; attempt++) {
                assertThatThrownBy(() ->
                                peer.channel().status(2).toCompletableFuture().join())
                        .hasMessageNotContaining("the connection was closed");
            }
        }
    }
}
