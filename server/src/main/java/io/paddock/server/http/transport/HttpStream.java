package io.paddock.server.http.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.ReferenceCountUtil;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A reply without a known end. The connection serves no other requests. It ends when the client closes it, or reads
 * nothing for as long as it may pause while reading a reply. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failure ends the connection
public final class HttpStream {

    private static final Logger LOG = LoggerFactory.getLogger(HttpStream.class);

    private final Channel connection;
    private final boolean isChunked;

    private HttpStream(Channel connection, boolean isChunked) {
        this.connection = connection;
        this.isChunked = isChunked;
    }

    /** Sends the beginning of a reply, and passes on the stream. Runs in the event loop of the connection. */
    static void begin(ChannelHandlerContext context, HttpReply reply, ReplyForm form) {
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(reply.status()));
        HttpConversation.setHeaders(head, reply);
        head.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        boolean isChunked = reply.isFile() && form.takesChunks();
        if (isChunked) {
            head.headers().set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        }
        context.writeAndFlush(head);
        Channel connection = context.channel();
        if (!connection.isActive()) {
            // A closed connection has no handlers.
            reply.stream().orElseThrow().accept(new HttpStream(connection, isChunked));
            return;
        }
        ChannelPipeline handlers = connection.pipeline();
        // First this one, because the others pass on what they have received.
        handlers.replace(context.handler(), null, new Watcher());
        // Thousands of idle streams need less memory without these.
        List.of(
                        HttpServerCodec.class,
                        HttpServerKeepAliveHandler.class,
                        BodyStreamer.class,
                        BodyMemory.class,
                        HttpObjectAggregator.class,
                        FlowControlHandler.class)
                .forEach(handlers::remove);
        connection.config().setAutoRead(true);
        if (form.isHead()) {
            connection.close();
        }
        reply.stream().orElseThrow().accept(new HttpStream(connection, isChunked));
    }

    /**
     * Sends bytes from {@code offset} on, which nobody may change, after all earlier ones.
     *
     * @param then runs once they are sent, or the connection has ended
     */
    public void send(byte[] bytes, int offset, Runnable then) {
        ByteBuf part = Unpooled.wrappedBuffer(bytes, offset, bytes.length - offset);
        if (isChunked && part.isReadable()) {
            part = Unpooled.wrappedBuffer(
                    ascii(Integer.toHexString(part.readableBytes()) + "\r\n"), part, ascii("\r\n"));
        }
        connection.writeAndFlush(part).addListener(sent -> then.run());
    }

    private static ByteBuf ascii(String text) {
        return Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII);
    }

    /** Returns whether the client is still connected. */
    public boolean isOpen() {
        return connection.isActive();
    }

    /** Closes the connection after everything was sent. */
    public void finish() {
        connection.writeAndFlush(ascii(isChunked ? "0\r\n\r\n" : "")).addListener(ChannelFutureListener.CLOSE);
    }

    /** Resets the connection, so that neither the client nor a proxy takes the reply for complete. */
    public void fail() {
        connection.eventLoop().execute(() -> {
            if (connection.isActive()) {
                connection.config().setOption(ChannelOption.SO_LINGER, 0);
                // Passes by TLS, which would announce an orderly end.
                connection.pipeline().firstContext().close();
            }
        });
    }

    /** Closes the connection at once. */
    public void abort() {
        connection.close();
    }

    /** Runs a task after the connection has ended. */
    public void whenEnded(Runnable task) {
        connection.closeFuture().addListener(ended -> task.run());
    }

    /** Closes the connection when the client has left, or reads nothing. */
    private static final class Watcher extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ReferenceCountUtil.release(message);
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            // Only after the second event is it certain that the client has read nothing since the first one.
            boolean isStalled = event instanceof IdleStateEvent silence
                    && !silence.isFirst()
                    && !context.channel().isWritable();
            if (isStalled || event instanceof ChannelInputShutdownEvent) {
                context.close();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.debug("an HTTP stream failed", cause);
            context.close();
        }
    }
}
