package io.paddock.server.http.transport;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpContent;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory for the bodies of requests that are arriving or being processed. Refuses a body that exceeds
 * what the others leave, and closes its connection. Long bodies leave a reserve to short ones, and only tiny ones always have
 * room, because a port has thousands of connections. Owned by the event loop of the connection.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the connection closes in any case
final class BodyMemory extends ChannelDuplexHandler {

    /** The limit for all connections. Short bodies may fill as much again. */
    static final long BYTES_MAX = Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 8);

    private static final int SHORT_BYTES = 64 << 10;

    /** Enough for the data of a lock. */
    private static final int TINY_BYTES = 1 << 10;

    private final AtomicLong all;
    private long own;
    private boolean isRefused;

    /** @param all the bytes of all connections, which share this counter */
    BodyMemory(AtomicLong all) {
        this.all = all;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpContent part) {
            int bytes = part.content().readableBytes();
            own += bytes;
            long total = all.addAndGet(bytes);
            if (!isRefused && !hasRoom(total)) {
                isRefused = true;
                context.writeAndFlush(HttpConversation.response(HttpConversation.LATER))
                        .addListener(ChannelFutureListener.CLOSE);
            }
            if (isRefused) {
                ReferenceCountUtil.release(message);
                return;
            }
        }
        context.fireChannelRead(message);
    }

    private boolean hasRoom(long total) {
        return own <= TINY_BYTES || total == own || total <= (own <= SHORT_BYTES ? 2 * BYTES_MAX : BYTES_MAX);
    }

    /** The reply to a request follows after its body is no longer needed. */
    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        release();
        context.write(message, promise);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        release();
        context.fireChannelInactive();
    }

    /** Counts the body of a request that outlives its connection. Any thread may complete {@code answered}. */
    void keep(int bytes, CompletableFuture<Void> answered) {
        all.addAndGet(bytes);
        answered.thenRun(() -> all.addAndGet(-bytes));
    }

    private void release() {
        all.addAndGet(-own);
        own = 0;
    }
}
