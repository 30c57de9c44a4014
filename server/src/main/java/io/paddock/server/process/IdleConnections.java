package io.paddock.server.process;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Connections that have no request in progress, the longest idle first. A full port closes one of them for each new connection,
 * so that connections which only stay open lock nobody out. Thread-safe.
 */
public final class IdleConnections {

    @GuardedBy("this")
    private final Set<Channel> idle = new LinkedHashSet<>();

    /**
     * Returns a handler that tracks one connection. It belongs behind the decoder of requests.
     *
     * @param endsReply whether the connection is idle again once this message is sent
     */
    public ChannelHandler tracker(Predicate<Object> endsReply) {
        return new Tracker(endsReply);
    }

    /** Returns the number of idle connections. */
    public synchronized int size() {
        return idle.size();
    }

    /** Closes the chosen connection that has been idle longest, if there is one. On its event loop, that happens at once. */
    public void closeOldest(Predicate<Channel> chosen) {
        takeOldest(chosen).ifPresent(channel -> {
            // Past the handlers, because TLS would wait until it has sent its goodbye.
            var _ = channel.pipeline().firstContext().close();
        });
    }

    private synchronized Optional<Channel> takeOldest(Predicate<Channel> chosen) {
        Optional<Channel> oldest = idle.stream().filter(chosen).findFirst();
        oldest.ifPresent(idle::remove);
        return oldest;
    }

    private synchronized void set(Channel channel, boolean isIdle) {
        if (isIdle && channel.isOpen()) {
            idle.add(channel);
        } else {
            idle.remove(channel);
        }
    }

    private final class Tracker extends ChannelDuplexHandler {
        private final Predicate<Object> endsReply;

        Tracker(Predicate<Object> endsReply) {
            this.endsReply = endsReply;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            set(context.channel(), true);
            context.channel().closeFuture().addListener(closed -> set(context.channel(), false));
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object request) {
            set(context.channel(), false);
            context.fireChannelRead(request);
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            ChannelFuture _ = context.write(
                    message,
                    endsReply.test(message)
                            ? promise.unvoid().addListener(sent -> set(context.channel(), true))
                            : promise);
        }
    }
}
