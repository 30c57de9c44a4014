package io.paddock.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.raft.PeerAuthentication;
import io.paddock.raft.PeerTls;
import io.paddock.ratis.protocol.RaftPeerId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class PeerListenerTest {

    /** Each connection needs a thread, and the system may refuse to create one. */
    @Test
    void connectionsAreAcceptedAfterOneThatExceededTheMemory() throws IOException {
        PeerSockets sockets = new PeerSockets(
                "127.0.0.1",
                Optional.of(new PeerTls(
                        () -> {
                            throw new OutOfMemoryError("unable to create native thread");
                        },
                        List.of(),
                        List.of(),
                        PeerTls.Mode.REQUIRED,
                        PeerTls.ClientAuth.NEED)),
                PeerAuthentication.NONE);
        ServerSocket socket = sockets.listen(0);
        try (PeerListener listener = new PeerListener(
                RaftPeerId.valueOf("1"), null, PeerHandlers.NONE, sockets, socket, 1_000, () -> false)) {
            listener.start();

            assertIsClosed(socket.getLocalPort());
            assertIsClosed(socket.getLocalPort());
        }
    }

    /** Raft restarts within the process. Linux keeps a closed socket listening while a thread waits in it. */
    @Test
    void thePortIsFreeAsSoonAsTheListenerIsClosed() throws IOException {
        PeerSockets sockets = new PeerSockets("127.0.0.1", Optional.empty(), PeerAuthentication.NONE);
        int port = FreePorts.next();
        for (int restart = 0; restart < 200; restart++) {
            try (PeerListener listener = new PeerListener(
                    RaftPeerId.valueOf("1"),
                    null,
                    PeerHandlers.NONE,
                    sockets,
                    sockets.listen(port),
                    1_000,
                    () -> false)) {
                listener.start();
                try (Socket peer = new Socket(InetAddress.getLoopbackAddress(), port)) {
                    peer.shutdownOutput();
                    assertThat(peer.getInputStream().read()).isEqualTo(-1);
                }
            }
        }
    }

    private static void assertIsClosed(int port) throws IOException {
        try (Socket peer = new Socket(InetAddress.getLoopbackAddress(), port)) {
            peer.setSoTimeout(30_000);
            assertThat(peer.getInputStream().read()).isEqualTo(-1);
        }
    }
}
