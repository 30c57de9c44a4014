package io.paddock.server.http.transport;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.Optional;

/**
 * Passes a request on before its body has arrived, if the service reads that as a {@link StreamedBody}. Owned by the
 * event loop of the connection.
 */
final class BodyStreamer extends ChannelDuplexHandler {
    private final HttpService service;
    private final int idleMs;
    private Optional<StreamedBody> arriving = Optional.empty();

    BodyStreamer(HttpService service, int idleMs) {
        this.service = service;
        this.idleMs = idleMs;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (arriving.isPresent() && message instanceof HttpContent part) {
            arriving.get().add(part);
            part.release();
            if (part instanceof LastHttpContent) {
                arriving = Optional.empty();
            }
        } else if (message instanceof io.netty.handler.codec.http.HttpRequest head && isStreamed(head)) {
            StreamedBody body = new StreamedBody(context, idleMs, HttpUtil.is100ContinueExpected(head));
            arriving = Optional.of(body);
            context.fireChannelRead(new Head(head, body));
        } else {
            context.fireChannelRead(message);
        }
    }

    private boolean isStreamed(io.netty.handler.codec.http.HttpRequest head) {
        if (head.decoderResult().isFailure() || !head.method().equals(HttpMethod.POST)) {
            return false;
        }
        try {
            QueryStringDecoder uri = new QueryStringDecoder(head.uri());
            return service.streamsBodyAt(uri.path());
        } catch (IllegalArgumentException malformed) {
            // The conversation rejects it.
            return false;
        }
    }

    /** Later handlers see no parts of the body, and must not ask for more of it. */
    @Override
    public void read(ChannelHandlerContext context) {
        if (arriving.isEmpty() || arriving.get().isDiscarded()) {
            context.read();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            arriving.ifPresent(StreamedBody::fail);
        }
        context.fireUserEventTriggered(event);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        arriving.ifPresent(StreamedBody::fail);
        context.fireChannelInactive();
    }

    /** Returns the body that follows a request, if it is streamed. */
    static Optional<StreamedBody> bodyOf(FullHttpRequest request) {
        return request instanceof Head head ? Optional.of(head.body) : Optional.empty();
    }

    /** Later handlers take it for a whole request. */
    private static final class Head extends DefaultFullHttpRequest {
        private final StreamedBody body;

        Head(io.netty.handler.codec.http.HttpRequest head, StreamedBody body) {
            super(head.protocolVersion(), head.method(), head.uri());
            headers().set(head.headers());
            this.body = body;
        }
    }
}
