package io.paddock.server.ensemble.peer;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Ends a TLS handshake that makes no progress. It belongs before the TLS handler. Owned by the event loop.
 *
 * <p>Time does not count while this server computes handshakes. With little CPU time, those with all other servers share
 * it, so a fixed deadline would end them all shortly before they succeed, and again at each attempt.
 */
final class HandshakeDeadline extends ChannelInboundHandlerAdapter {
    private static final long LOOK_MS = 250;

    /** Anybody can keep a handshake alive, with single bytes or with further handshakes. */
    private static final long TOTAL_MS_MAX = 120_000;

    private final Future<?> handshake;
    private final long silenceMs;
    private final BooleanSupplier isComputing;
    private long quietMs;
    private long totalMs;

    /** @param silenceMs for how long the other side may be silent while this one has nothing to compute */
    HandshakeDeadline(Future<?> handshake, long silenceMs, BooleanSupplier isComputing) {
        this.handshake = handshake;
        this.silenceMs = silenceMs;
        this.isComputing = isComputing;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        Future<?> looks =
                context.executor().scheduleWithFixedDelay(() -> look(context), LOOK_MS, LOOK_MS, TimeUnit.MILLISECONDS);
        Future<?> unused = handshake.addListener(done -> looks.cancel(false));
        unused = context.channel().closeFuture().addListener(closed -> looks.cancel(false));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        quietMs = 0;
        context.fireChannelRead(bytes);
    }

    private void look(ChannelHandlerContext context) {
        totalMs += LOOK_MS;
        quietMs += isComputing.getAsBoolean() ? 0 : LOOK_MS;
        if (quietMs >= silenceMs || totalMs >= TOTAL_MS_MAX) {
            context.fireExceptionCaught(new SslHandshakeTimeoutException("the TLS handshake makes no progress"));
            // Past the TLS handler, which would wait until it has sent its goodbye.
            var _ = context.close();
        }
    }
}
