package io.paddock.server.ensemble.peer;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.paddock.server.ensemble.protocol.PeerMessage;
import java.util.concurrent.TimeUnit;

/**
 * Shows the other server that its bytes arrive. On a slow link, its pings and their replies wait behind large messages,
 * so it would close a connection that makes progress. Owned by the event loop.
 */
final class SignsOfLife extends ChannelDuplexHandler {

    /** A message that takes longer to arrive is slow. */
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final PeerMessage sign;
    private final long pauseNanos;
    private final Runnable onSlowPart;
    private boolean isWelcomed;
    /** Whether bytes have arrived after the last message, first at {@link #partNanos}. */
    private boolean hasPart;

    private long partNanos;
    private boolean hasReadMessage;
    private long sentNanos;

    /**
     * @param sign a message that the other side of every release accepts at any time after the welcome
     * @param pauseMs the sign is sent if bytes arrive, and this side has sent nothing for so long
     * @param onSlowPart runs for each further part of a slow message
     */
    SignsOfLife(PeerMessage sign, long pauseMs, Runnable onSlowPart) {
        this.onSlowPart = onSlowPart;
        this.sign = sign;
        this.pauseNanos = TimeUnit.MILLISECONDS.toNanos(pauseMs);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) throws Exception {
        isWelcomed |= message instanceof PeerMessage.Welcome;
        sentNanos = System.nanoTime();
        super.write(context, message, promise);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        isWelcomed |= message instanceof PeerMessage.Welcome;
        hasReadMessage = true;
        context.fireChannelRead(message);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (isWelcomed && context.channel().isActive() && System.nanoTime() - sentNanos >= pauseNanos) {
            Connections.send(context.channel(), sign);
        }
        notePart();
        context.fireChannelReadComplete();
    }

    private void notePart() {
        if (hasReadMessage || !isWelcomed) {
            hasReadMessage = false;
            hasPart = false;
        } else if (!hasPart) {
            hasPart = true;
            partNanos = System.nanoTime();
        } else if (System.nanoTime() - partNanos >= SLOW_NANOS) {
            onSlowPart.run();
        }
    }
}
