package io.paddock.server.ensemble.peer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageCodec;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.TooLongFrameException;
import io.paddock.server.ensemble.protocol.PeerCodec;
import io.paddock.server.ensemble.protocol.PeerMessage;
import java.util.List;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frames on a connection, each with a {@link PeerMessage}; see docs/internals/formats.md. Owned by the event loop.
 *
 * <p>Only a hello may lack its checksum, so that a server can find out the release of any other one. The accepting side
 * then demands checksums by a pong before all else. Until the other side has identified itself, only short frames are allowed.
 */
final class PeerFraming extends ByteToMessageCodec<PeerMessage> {

    private static final Logger LOG = LoggerFactory.getLogger(PeerFraming.class);

    private static final int GREETING_BYTES_MAX = 8 * 1024;

    /** Begins a frame with a checksum. As a length, it is beyond every limit. */
    private static final int CHECKED = 0x7fff_ffff;

    private static final int TLS_HANDSHAKE = 22;

    private static final int LENGTH_AT = 4;
    private static final int COMPLEMENT_AT = 8;
    private static final int CHECKSUM_AT = 12;
    private static final int CHECKED_HEADER_BYTES = 16;

    private final int frameBytesMax;
    private final boolean isAccepting;
    private final CRC32C checksum = new CRC32C();

    private boolean sendsChecksums;
    private boolean requiresChecksums;
    private boolean hasReceived;
    private boolean greeted;
    private boolean isBroken;

    private PeerFraming(int frameBytesMax, boolean isAccepting, boolean sendsChecksums) {
        super(PeerMessage.class);
        this.frameBytesMax = frameBytesMax;
        this.isAccepting = isAccepting;
        this.sendsChecksums = sendsChecksums;
    }

    static PeerFraming accepting(int frameBytesMax) {
        return new PeerFraming(frameBytesMax, true, false);
    }

    static PeerFraming connecting(int frameBytesMax) {
        return new PeerFraming(frameBytesMax, false, true);
    }

    /** Checksums begin once the other side has shown that it knows them. */
    static PeerFraming connectingToAnyRelease(int frameBytesMax) {
        return new PeerFraming(frameBytesMax, false, false);
    }

    @Override
    protected void encode(ChannelHandlerContext context, PeerMessage message, ByteBuf out) {
        int start = out.writerIndex();
        int body = out.writeZero(sendsChecksums ? CHECKED_HEADER_BYTES : Integer.BYTES)
                .writerIndex();
        PeerCodec.encode(message, out);
        int length = out.writerIndex() - body;
        if (length > frameBytesMax) {
            throw new TooLongFrameException(
                    "expected a message of at most " + frameBytesMax + " bytes but got " + length);
        }
        if (sendsChecksums) {
            out.setInt(start, CHECKED)
                    .setInt(start + LENGTH_AT, length)
                    .setInt(start + COMPLEMENT_AT, ~length)
                    .setInt(start + CHECKSUM_AT, checksumOf(out, body, length));
        } else {
            out.setInt(start, length);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        // Netty decodes the rest when the connection closes, but no message may follow a lost one.
        if (isBroken) {
            in.skipBytes(in.readableBytes());
        } else if (in.readableBytes() >= Integer.BYTES) {
            isBroken = true;
            noteFrame(context, in.getByte(in.readerIndex()));
            if (in.getInt(in.readerIndex()) == CHECKED) {
                decodeChecked(context, in, out);
            } else {
                decodePlain(context, in, out);
            }
            isBroken = false;
        }
    }

    private void decodeChecked(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() < CHECKED_HEADER_BYTES) {
            return;
        }
        int start = in.readerIndex();
        int length = in.getInt(start + LENGTH_AT);
        requireSound(context, in.getInt(start + COMPLEMENT_AT) == ~length);
        if (in.readableBytes() - CHECKED_HEADER_BYTES >= allowed(length)) {
            requireSound(
                    context, in.getInt(start + CHECKSUM_AT) == checksumOf(in, start + CHECKED_HEADER_BYTES, length));
            sendsChecksums = true;
            requiresChecksums = true;
            take(in.skipBytes(CHECKED_HEADER_BYTES).readSlice(length), out);
        }
    }

    private void decodePlain(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        requireSound(context, !requiresChecksums);
        if (isAccepting && greeted) {
            throw new MissingChecksumException();
        }
        int length = allowed(in.getInt(in.readerIndex()));
        if (in.readableBytes() - Integer.BYTES >= length) {
            take(in.skipBytes(Integer.BYTES).readSlice(length), out);
        }
    }

    private int allowed(int length) {
        int max = greeted ? frameBytesMax : GREETING_BYTES_MAX;
        if (length < 1 || length > max) {
            throw new TooLongFrameException("expected a frame of 1 to " + max + " bytes but got " + length);
        }
        return length;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection
    private void noteFrame(ChannelHandlerContext context, byte first) {
        if (isAccepting && !hasReceived && first != TLS_HANDSHAKE) {
            ByteBuf offer = Unpooled.buffer();
            encode(context, new PeerMessage.Pong(), offer);
            context.writeAndFlush(offer);
        }
        hasReceived = true;
    }

    private void take(ByteBuf body, List<Object> out) {
        PeerMessage message = PeerCodec.decode(body);
        if (!isAccepting && !greeted && message.kind() == PeerMessage.Kind.PONG) {
            sendsChecksums = true;
        } else {
            greeted = true;
            out.add(message);
        }
    }

    private int checksumOf(ByteBuf bytes, int index, int length) {
        checksum.reset();
        checksum.update(bytes.nioBuffer(index, length));
        return (int) checksum.getValue();
    }

    /** The connecting server has ignored the demand for checksums, as the first releases do. */
    static final class MissingChecksumException extends CorruptedFrameException {
        private static final long serialVersionUID = 1;

        MissingChecksumException() {
            super("a frame after the hello has no checksum");
        }
    }

    private static void requireSound(ChannelHandlerContext context, boolean isSound) {
        if (!isSound) {
            LOG.warn(
                    "{} has sent a corrupt message: closing the connection"
                            + ". If this repeats, check the network and the memory of both machines",
                    context.channel().remoteAddress());
            throw new CorruptedFrameException("a frame is corrupt");
        }
    }
}
