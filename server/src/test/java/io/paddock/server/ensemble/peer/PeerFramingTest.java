package io.paddock.server.ensemble.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.TooLongFrameException;
import io.paddock.server.ensemble.protocol.PeerMessage;
import io.paddock.tree.Bytes;
import org.junit.jupiter.api.Test;

class PeerFramingTest {

    private static final int FRAME_BYTES_MAX = 100_000;
    private static final String PLAIN_PING = "0000000107";
    private static final String CHECKED_PING = "7fffffff00000001fffffffe86b737ba07";

    private final EmbeddedChannel channel = new EmbeddedChannel(PeerFraming.accepting(FRAME_BYTES_MAX));

    @Test
    void aFrameThatComesByteByByteIsOneMessage() {
        ByteBuf bytes = framed(new PeerMessage.Refusal("no"));

        while (bytes.isReadable()) {
            channel.writeInbound(bytes.readBytes(1));
        }

        assertThat(channel.<PeerMessage>readInbound()).isEqualTo(new PeerMessage.Refusal("no"));
        assertThat(channel.<PeerMessage>readInbound()).isNull();
    }

    @Test
    void aLongFrameFromAStrangerIsRefused() {
        ByteBuf head = Unpooled.buffer().writeInt(50_000);

        assertThatThrownBy(() -> channel.writeInbound(head))
                .isInstanceOf(TooLongFrameException.class)
                .hasMessageContaining("8192");
    }

    @Test
    void aLongFrameIsTakenAfterTheGreeting() {
        channel.writeInbound(framed(new PeerMessage.Ping()));
        PeerMessage batch = new PeerMessage.ForwardedBatch(Bytes.of(new byte[50_000]));

        channel.writeInbound(framed(batch));

        assertThat(channel.<PeerMessage>readInbound()).isEqualTo(new PeerMessage.Ping());
        assertThat(channel.<PeerMessage>readInbound()).isEqualTo(batch);
    }

    @Test
    void aNegativeAndAZeroLengthAreRefused() {
        for (int length : new int[] {-1, 0, Integer.MIN_VALUE, Integer.MAX_VALUE - 1}) {
            EmbeddedChannel fresh = new EmbeddedChannel(PeerFraming.accepting(FRAME_BYTES_MAX));
            ByteBuf head = Unpooled.buffer().writeInt(length);

            assertThatThrownBy(() -> fresh.writeInbound(head)).hasMessageContaining(String.valueOf(length));
        }
    }

    @Test
    void aMessageThatIsTooLongIsNotSent() {
        PeerMessage batch = new PeerMessage.ForwardedBatch(Bytes.of(new byte[FRAME_BYTES_MAX]));

        assertThatThrownBy(() -> channel.writeOutbound(batch)).hasMessageContaining("at most " + FRAME_BYTES_MAX);
    }

    @Test
    void bothSidesUseChecksumsAfterAPlainHello() {
        EmbeddedChannel first = new EmbeddedChannel(PeerFraming.connectingToAnyRelease(FRAME_BYTES_MAX));

        channel.writeInbound(ping(first, PLAIN_PING));
        assertThat(first.writeInbound(channel.<ByteBuf>readOutbound())).isFalse();
        first.writeInbound(ping(channel, PLAIN_PING));
        channel.writeInbound(ping(first, CHECKED_PING));
        first.writeInbound(ping(channel, CHECKED_PING));
    }

    @Test
    void noMessageIsTakenFromAFlippedBitOn() {
        for (int bit = 0; bit < CHECKED_PING.length() / 2 * Byte.SIZE; bit++) {
            byte[] bytes = ByteBufUtil.decodeHexDump(CHECKED_PING.repeat(2));
            bytes[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            EmbeddedChannel reader = new EmbeddedChannel(PeerFraming.accepting(FRAME_BYTES_MAX));

            assertThatThrownBy(() -> reader.writeInbound(Unpooled.wrappedBuffer(bytes)))
                    .isInstanceOf(DecoderException.class);
            reader.finish();
            assertThat(reader.inboundMessages()).isEmpty();
            assertThat(reader.outboundMessages())
                    .as("the pong, without which the sender would drop its checksum")
                    .hasSize(1);
        }
    }

    private static ByteBuf ping(EmbeddedChannel sender, String expected) {
        sender.writeOutbound(new PeerMessage.Ping());
        ByteBuf sent = sender.readOutbound();
        assertThat(ByteBufUtil.hexDump(sent)).isEqualTo(expected);
        return sent;
    }

    private static ByteBuf framed(PeerMessage message) {
        EmbeddedChannel writer = new EmbeddedChannel(PeerFraming.connecting(FRAME_BYTES_MAX));
        writer.writeOutbound(message);
        return writer.readOutbound();
    }
}
