package io.paddock.server.ensemble.peer;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.util.concurrent.TimeUnit;

/** Reports that nothing arrives, except during a TLS handshake, which has a {@link HandshakeDeadline}. Owned by the event loop. */
final class SilenceDetector extends IdleStateHandler {
    SilenceDetector(long silenceMs) {
        super(silenceMs, 0, 0, TimeUnit.MILLISECONDS);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent) {
            resetReadTimeout();
        }
        context.fireUserEventTriggered(event);
    }

    @Override
    protected void channelIdle(ChannelHandlerContext context, IdleStateEvent event) {
        SslHandler tls = context.pipeline().get(SslHandler.class);
        if (tls == null || tls.handshakeFuture().isDone()) {
            context.fireUserEventTriggered(event);
        }
    }
}
