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

    private final PeerMessage sign;
    private final long pauseNanos;
    private boolean isWelcomed;
    private long sentNanos;

    /**
     * @param sign a message that the other side of every release accepts at any time after the welcome
     * @param pauseMs the sign is sent if bytes arrive, and this side has sent nothing for so long
     */
    SignsOfLife(PeerMessage sign, long pauseMs) {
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
        context.fireChannelRead(message);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (isWelcomed && context.channel().isActive() && System.nanoTime() - sentNanos >= pauseNanos) {
            Connections.send(context.channel(), sign);
        }
        context.fireChannelReadComplete();
    }
}
