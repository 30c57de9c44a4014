package io.paddock.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.raft.PeerAuthentication;
import io.paddock.raft.PeerTls;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class PeerSocketsTest {

    @Test
    void aTlsHandshakeMayTakeLongerThanConnectingButNotForEver() throws Exception {
        PeerTls tls = new PeerTls(
                () -> new PeerTls.Keys(null, null),
                List.of(),
                List.of(),
                PeerTls.Mode.REQUIRED,
                PeerTls.ClientAuth.NEED);
        PeerSockets sockets = new PeerSockets("127.0.0.1", Optional.of(tls), PeerAuthentication.NONE);
        try (ServerSocket silent = sockets.listen(0)) {
            long begin = System.nanoTime();

            assertThatThrownBy(() -> sockets.connect((InetSocketAddress) silent.getLocalSocketAddress(), 1_000))
                    .isInstanceOf(SocketTimeoutException.class);

            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(Duration.ofSeconds(4));
        }
    }
}
