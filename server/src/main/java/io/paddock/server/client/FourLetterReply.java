package io.paddock.server.client;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The reply to a four-letter command. It is sent in portions, and each waits until the client has taken the one before.
 * So a reply of any length takes little memory. Closing the stream closes the connection after the last portion.
 *
 * <p>For one thread, which must not be an event loop unless the reply is short.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection
final class FourLetterReply extends OutputStream {

    private static final int PORTION_BYTES = 64 << 10;

    private final ChannelHandlerContext context;
    private final int timeoutMs;
    private final Runnable end;
    private final ByteArrayOutputStream portion = new ByteArrayOutputStream();
    private Optional<ChannelFuture> previous = Optional.empty();

    /**
     * @param timeoutMs how long a client may take for a portion
     * @param end closes the connection; any thread may call it, and more than once
     */
    FourLetterReply(ChannelHandlerContext context, int timeoutMs, Runnable end) {
        this.context = context;
        this.timeoutMs = timeoutMs;
        this.end = end;
    }

    @Override
    public void write(int next) {
        write(new byte[] {(byte) next}, 0, 1);
    }

    /** @throws ClientGoneException so that the caller computes no more of a reply that nobody reads */
    @Override
    public void write(byte[] bytes, int offset, int length) {
        portion.write(bytes, offset, length);
        if (portion.size() >= PORTION_BYTES) {
            if (!hasTakenPrevious()) {
                throw new ClientGoneException();
            }
            previous = Optional.of(send());
        }
    }

    private ChannelFuture send() {
        byte[] bytes = portion.toByteArray();
        portion.reset();
        return context.writeAndFlush(Unpooled.wrappedBuffer(bytes));
    }

    private boolean hasTakenPrevious() {
        if (previous.isEmpty()) {
            return true;
        }
        if (!previous.get().awaitUninterruptibly(timeoutMs)) {
            end.run();
        }
        return previous.get().isSuccess();
    }

    /** Sends the rest without waiting for the client, which still has its time for it. */
    @Override
    public void close() {
        ScheduledFuture<?> timeout = context.executor().schedule(end, timeoutMs, TimeUnit.MILLISECONDS);
        send().addListener(sent -> {
            timeout.cancel(false);
            end.run();
        });
    }
}
