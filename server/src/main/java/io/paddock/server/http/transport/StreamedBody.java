package io.paddock.server.http.transport;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.EOFException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A request body of any length. The connection reads only while a thread waits in {@link #next}, so a rejected request
 * costs neither memory nor disk. The event loop of the connection adds the parts, and one other thread takes them.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failure ends the connection
public final class StreamedBody {
    private final ChannelHandlerContext context;
    private final long idleMs;

    /** An empty array is the end of the body, and an absent one the loss of the connection. */
    private final BlockingQueue<Optional<byte[]>> parts = new LinkedBlockingQueue<>();

    private volatile boolean awaitsContinue;
    private volatile boolean isDiscarded;
    private boolean hasEnded;

    StreamedBody(ChannelHandlerContext context, int idleMs, boolean awaitsContinue) {
        this.context = context;
        this.idleMs = idleMs > 0 ? idleMs : Long.MAX_VALUE;
        this.awaitsContinue = awaitsContinue;
    }

    /**
     * Waits for the next bytes. Returns an empty array at the end of the body.
     *
     * @throws EOFException if the client disconnects or stalls before that
     */
    public byte[] next() throws EOFException, InterruptedException {
        if (awaitsContinue) {
            awaitsContinue = false;
            context.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
        if (parts.isEmpty()) {
            context.executor().execute(this::readMore);
        }
        Optional<byte[]> part = parts.poll(idleMs, TimeUnit.MILLISECONDS);
        if (part == null) {
            throw new EOFException("the client sent nothing for " + idleMs + " ms (admin.idleTimeout)");
        }
        return part.orElseThrow(() -> new EOFException("the request body is incomplete"));
    }

    /** After the client has shut down its output, a read would fail in Netty's epoll transport, and cost the reply. */
    private void readMore() {
        if (!hasEnded) {
            context.read();
        }
    }

    void add(HttpContent part) {
        if (part.decoderResult().isFailure()) {
            fail();
        } else if (!isDiscarded) {
            if (part.content().isReadable()) {
                parts.add(Optional.of(ByteBufUtil.getBytes(part.content())));
            }
            if (part instanceof LastHttpContent) {
                hasEnded = true;
                parts.add(Optional.of(new byte[0]));
            }
        }
    }

    boolean isDiscarded() {
        return isDiscarded;
    }

    void fail() {
        hasEnded = true;
        parts.add(Optional.empty());
    }

    /** Discards the rest. A client that still waits for status 100 may never send it, so its connection must close. */
    HttpReply endWith(HttpReply reply) {
        isDiscarded = true;
        parts.clear();
        return awaitsContinue ? reply.with("connection", "close") : reply;
    }
}
