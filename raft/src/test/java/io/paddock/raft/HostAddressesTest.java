package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class HostAddressesTest {
    private static final String HOST = "zk1";

    private final PlayedNameServer nameServer = new PlayedNameServer();
    private final HostAddresses hosts = new HostAddresses(nameServer);

    /** Gives every name the same address, and can fail or hang. */
    private static final class PlayedNameServer implements HostAddresses.NameServer {
        private final AtomicInteger lookUps = new AtomicInteger();
        private volatile Optional<InetAddress> answer = Optional.empty();
        private volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

        @Override
        public InetAddress addressOf(String host) throws UnknownHostException {
            lookUps.incrementAndGet();
            gate.join();
            return answer.orElseThrow(() -> new UnknownHostException(host + ": no such name"));
        }

        InetAddress answer(int lastByte) throws UnknownHostException {
            InetAddress address = InetAddress.getByAddress(HOST, new byte[] {127, 0, 0, (byte) lastByte});
            answer = Optional.of(address);
            return address;
        }

        void awaitLookUps(int further) {
            int wanted = lookUps.get() + further;
            Wait.until(() -> further + " more look-ups", () -> lookUps.get() >= wanted);
        }
    }

    @AfterEach
    void stop() {
        hosts.stopLookUps();
        nameServer.gate.complete(true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.9", "::1", "[::1]"})
    void aLiteralAddressNeedsNoLookUp(String literal) throws IOException {
        hosts.prepare(literal);

        assertThat(hosts.current(literal)).isEqualTo(InetAddress.getByName(literal));
        assertThat(hosts.find(literal)).isCompleted();
        assertThat(nameServer.lookUps).hasValue(0);
    }

    @Test
    void aPreparedNameKeepsItsAddressWhileTheNameServerHangs() throws IOException {
        InetAddress address = nameServer.answer(1);
        hosts.prepare(HOST);
        awaitAt(address);

        nameServer.gate = new CompletableFuture<>();

        assertThat(hosts.current(HOST)).isEqualTo(address);
        assertThat(hosts.find(HOST).join()).isEqualTo(address);
        assertThat(hosts.own(HOST)).isEqualTo(address);
    }

    private void awaitAt(InetAddress address) {
        Wait.until(() -> HOST + " at " + address, () -> hosts.namesAt(address).contains(HOST));
    }

    @Test
    void anAttemptDoesNotWaitForTheFirstLookUp() throws IOException {
        InetAddress address = nameServer.answer(1);
        nameServer.gate = new CompletableFuture<>();

        CompletableFuture<InetAddress> found = hosts.find(HOST);
        assertThatThrownBy(() -> hosts.current(HOST)).isInstanceOf(UnknownHostException.class);
        nameServer.gate.complete(true);

        assertThat(found.join()).isEqualTo(address);
    }

    @Test
    void aNameThatAppearsLaterIsFoundWithoutAnotherAttempt() throws IOException {
        assertThatThrownBy(() -> hosts.own(HOST)).hasMessage("zk1: no such name");

        InetAddress address = nameServer.answer(1);

        awaitAt(address);
    }

    @Test
    void aNewAddressReplacesTheOneThatWorked() throws IOException {
        InetAddress old = connectAt(1);

        InetAddress moved = nameServer.answer(2);
        hosts.current(HOST);
        awaitAt(moved);

        assertThat(hosts.current(HOST)).isEqualTo(moved);
        assertThat(hosts.hasLeft(HOST, old)).isTrue();
        assertThat(hosts.namesAt(old)).isEmpty();
    }

    private InetAddress connectAt(int lastByte) throws UnknownHostException {
        nameServer.answer(lastByte);
        InetAddress address = hosts.find(HOST).join();
        hosts.connected(HOST, address);
        return address;
    }

    @Test
    void theAddressThatWorkedIsTriedAgainWhenTheNameServerFailsAfterAnotherAnswer() throws IOException {
        InetAddress old = connectAt(1);
        InetAddress untried = nameServer.answer(2);
        hosts.current(HOST);
        awaitAt(untried);

        nameServer.answer = Optional.empty();
        hosts.current(HOST);
        nameServer.awaitLookUps(2);

        assertThat(List.of(hosts.current(HOST), hosts.current(HOST))).containsExactlyInAnyOrder(old, untried);
        assertThat(hosts.hasLeft(HOST, old)).isFalse();
    }
}
