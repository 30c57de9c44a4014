package io.paddock.server.ensemble.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.paddock.server.ensemble.protocol.PeerCodec;
import io.paddock.server.ensemble.protocol.PeerMessage;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OtherVersionTest {
    private static final int VERSION_AT = 5;

    @Test
    void aServerOfAnotherReleaseGetsTheReasonForItsRefusal(@TempDir Path folder) throws IOException {
        Map<Integer, PeerAddress> addresses = TestPeer.addresses(2);
        ByteBuf hello = Unpooled.buffer();
        PeerCodec.encode(new PeerMessage.Hello("test", 2, 1, 0, PeerMessage.Purpose.PROBE), hello);
        hello.setByte(VERSION_AT, PeerCodec.VERSION + 1);
        try (TestPeer peer = TestPeer.start(1, addresses, folder);
                Socket socket = new Socket(
                        InetAddress.getLoopbackAddress(), addresses.get(1).port())) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(hello.readableBytes());
            out.write(ByteBufUtil.getBytes(hello));

            DataInputStream in = new DataInputStream(socket.getInputStream());
            assertThat(in.readNBytes(in.readInt())).as("the offer of checksums").containsExactly(8);
            byte[] answer = new byte[in.readInt()];
            in.readFully(answer);
            PeerMessage.Refusal refusal = (PeerMessage.Refusal) PeerCodec.decode(Unpooled.wrappedBuffer(answer));
            assertThat(refusal.reason()).contains("version 2 of the messages between servers", "version 1");
            assertThat(peer.halts()).isEmpty();
        }
    }

    @Test
    void aHelloHasAChecksumUnlessTheOtherServerHasClosedTheConnectionWithoutAReply(@TempDir Path folder)
            throws IOException {
        Map<Integer, PeerAddress> addresses = TestPeer.addresses(2);

        try (TestPeer peer = TestPeer.start(1, addresses, folder);
                ServerSocket earlier = new ServerSocket(addresses.get(2).port(), 5, InetAddress.getLoopbackAddress())) {
            CompletableFuture<?> status = peer.channel().status(2).toCompletableFuture();

            assertThat(firstNumberAt(earlier)).isEqualTo(Integer.MAX_VALUE);
            assertThat(firstNumberAt(earlier)).as("the length of a plain hello").isBetween(1, 100);
            assertThat(status).failsWithin(Duration.ofMinutes(1));
        }
    }

    private static int firstNumberAt(ServerSocket listener) throws IOException {
        try (Socket socket = listener.accept()) {
            return new DataInputStream(socket.getInputStream()).readInt();
        }
    }
}
