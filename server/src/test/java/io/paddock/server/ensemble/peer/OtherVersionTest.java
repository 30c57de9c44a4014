package io.paddock.server.ensemble.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.paddock.server.ensemble.protocol.LeaseVersion;
import io.paddock.server.ensemble.protocol.PeerCodec;
import io.paddock.server.ensemble.protocol.PeerMessage;
import io.paddock.server.ensemble.protocol.Release;
import io.paddock.server.ensemble.protocol.SessionReport;
import io.paddock.tree.Bytes;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OtherVersionTest {
    private static final int VERSION_AT = 5;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final PeerMessage HELLO = new PeerMessage.Hello("test", 2, 1, 0, PeerMessage.Purpose.PROBE);

    @Test
    void aServerOfAnotherReleaseGetsTheReasonForItsRefusal(@TempDir Path folder) throws IOException {
        Map<Integer, PeerAddress> addresses = TestPeer.addresses(2);
        ByteBuf hello = Unpooled.buffer();
        PeerCodec.encode(HELLO, hello);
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
    void aServerThatSendsNoChecksumsIsRefusedWithTheRemedy(@TempDir Path folder) throws IOException {
        Map<Integer, PeerAddress> addresses = TestPeer.addresses(2);
        try (TestPeer peer = TestPeer.start(1, addresses, folder);
                Socket socket = new Socket(
                        InetAddress.getLoopbackAddress(), addresses.get(1).port())) {
            sendPlain(socket, HELLO);
            assertThat(receivePlain(socket).kind()).isEqualTo(PeerMessage.Kind.PONG);
            assertThat(receivePlain(socket).kind()).isEqualTo(PeerMessage.Kind.WELCOME);

            sendPlain(socket, new PeerMessage.ForwardedBatch(Bytes.of(new byte[1])));

            assertThat(receivePlain(socket)).isEqualTo(new PeerMessage.Refusal(Release.refusalOf(2)));
            assertThat(peer.events()).isEmpty();
        }
    }

    @Test
    void anOutdatedServerIsRefusedOnBothPortsUntilItIsUpgraded(@TempDir Path folder) throws IOException {
        Map<Integer, PeerAddress> addresses = TestPeer.addresses(2);
        try (TestPeer peer = TestPeer.start(1, addresses, folder)) {
            try (TestPeer old = TestPeer.start(2, addresses, folder)) {
                old.reports(new Release("0.6.0", 7));
                assertThat(old.channel().probe(1)).succeedsWithin(TIMEOUT);

                assertRefused(peer.channel().probe(2));
                assertRefused(peer.channel().status(2));
                assertRefused(old.channel().announce(1));
                assertRefused(old.channel().probe(1));
                assertThat(peer.admission().isOutdated(2)).isTrue();
            }
            try (TestPeer upgraded = TestPeer.start(2, addresses, folder)) {
                assertThat(peer.channel().probe(2)).succeedsWithin(TIMEOUT);
                assertThat(upgraded.channel().announce(1)).succeedsWithin(TIMEOUT);
                assertThat(peer.admission().isOutdated(2)).isFalse();
            }
        }
    }

    @Test
    void aFollowerOfThePreviousReleaseMaySendItsOldReportAndAskForTheVersionOfLeases(@TempDir Path folder)
            throws IOException {
        Map<Integer, PeerAddress> addresses = TestPeer.addresses(2);
        try (TestPeer leader = TestPeer.start(1, addresses, folder);
                Socket socket = new Socket(
                        InetAddress.getLoopbackAddress(), addresses.get(1).port())) {
            EmbeddedChannel framing = new EmbeddedChannel(PeerFraming.connecting(PeerSettings.FRAME_BYTES_MAX));
            assertThat(exchange(socket, framing, HELLO).kind()).isEqualTo(PeerMessage.Kind.WELCOME);

            PeerMessage report = new PeerMessage.Sessions(new SessionReport(4, List.of()));

            assertThat(exchange(socket, framing, report, LeaseVersion.QUESTION)).isEqualTo(LeaseVersion.CONFIRMATION);
            assertThat(leader.halts()).isEmpty();
        }
    }

    private static void assertRefused(CompletionStage<?> call) {
        assertThat(call).failsWithin(TIMEOUT).withThrowableThat().withMessageContaining(Release.refusalOf(2));
    }

    private static PeerMessage exchange(Socket socket, EmbeddedChannel framing, PeerMessage... messages)
            throws IOException {
        for (PeerMessage message : messages) {
            framing.writeOutbound(message);
            socket.getOutputStream().write(ByteBufUtil.getBytes(framing.readOutbound()));
        }
        DataInputStream in = new DataInputStream(socket.getInputStream());
        while (framing.inboundMessages().isEmpty()) {
            framing.writeInbound(Unpooled.buffer().writeByte(in.readByte()));
        }
        return framing.readInbound();
    }

    private static void sendPlain(Socket socket, PeerMessage message) throws IOException {
        ByteBuf bytes = Unpooled.buffer().writeInt(0);
        PeerCodec.encode(message, bytes);
        socket.getOutputStream().write(ByteBufUtil.getBytes(bytes.setInt(0, bytes.readableBytes() - Integer.BYTES)));
    }

    private static PeerMessage receivePlain(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return PeerCodec.decode(Unpooled.wrappedBuffer(in.readNBytes(in.readInt())));
    }
}
