package io.paddock.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

final class FrameChannelTest {

    private static final String PLAIN = "0000000b" + "02" + "0000000000000007" + "abcd";
    private static final String CHECKED = "00000011" + "05" + "0000000000000000" + "0000000b" + "a430532f" + PLAIN;

    private interface Receiver {
        void use(FrameChannel channel) throws IOException;
    }

    @Test
    void aFrameWithoutAChecksumIsRefusedWithTheRemedy() throws IOException {
        exchange(
                HexFormat.of().parseHex(PLAIN),
                channel -> assertThatThrownBy(channel::receive).hasMessageContaining("start it with this release"));
    }

    @Test
    void aFrameHasFixedBytes() throws IOException {
        byte[] reply = exchange(HexFormat.of().parseHex(CHECKED), channel -> {
            Frame frame = channel.receive();
            channel.send(frame.kind(), frame.callId(), frame.body());
        });

        assertThat(HexFormat.of().formatHex(reply)).isEqualTo(CHECKED);
    }

    @Test
    void everyFlippedBitIsNoticedWithoutWaitingForMoreBytes() throws IOException {
        int length = CHECKED.length() / 2;
        for (int bit = 0; bit < length * Byte.SIZE; bit++) {
            byte[] bytes = HexFormat.of().parseHex(CHECKED.repeat(2));
            bytes[length + bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));

            exchange(bytes, channel -> {
                assertThat(channel.receive().callId()).isEqualTo(7);
                assertThatThrownBy(channel::receive)
                        .isInstanceOf(IOException.class)
                        .isNotInstanceOf(EOFException.class);
            });
        }
    }

    /** Sends bytes to a channel, and returns those that it sends back. */
    private static byte[] exchange(byte[] bytes, Receiver receiver) throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket sender = new Socket(listener.getInetAddress(), listener.getLocalPort());
                Socket accepted = listener.accept()) {
            sender.getOutputStream().write(bytes);
            sender.shutdownOutput();
            receiver.use(new FrameChannel(new PeerSocket(accepted), 1 << 20));
            accepted.shutdownOutput();
            return sender.getInputStream().readAllBytes();
        }
    }
}
