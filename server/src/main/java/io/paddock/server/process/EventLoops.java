package io.paddock.server.process;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.util.concurrent.TimeUnit;

/**
 * The event loops of a server for the connections of clients and other servers, and the matching types of channels. Their threads keep the process
 * alive.
 *
 * <p>Any thread.
 */
public final class EventLoops implements AutoCloseable {

    private static final long STOP_MS_MAX = 1_000;

    private final LeastLoadedLoopGroup group;

    private EventLoops(LeastLoadedLoopGroup group) {
        this.group = group;
    }

    /** Starts {@code count} loops, at least 1. */
    public static EventLoops start(int count) {
        return new EventLoops(new LeastLoadedLoopGroup(
                count, Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory()));
    }

    /** All loops, which share new connections evenly. */
    public EventLoopGroup all() {
        return group;
    }

    /** The loop for the connections with other servers. */
    public EventLoop first() {
        return group.first();
    }

    /** The type of listening sockets. */
    public static Class<? extends ServerChannel> serverChannel() {
        return Epoll.isAvailable() ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    /** The type of outgoing connections. */
    public static Class<? extends Channel> clientChannel() {
        return Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    /** Stops the loops and closes their connections. */
    @Override
    public void close() {
        group.shutdownGracefully(0, STOP_MS_MAX, TimeUnit.MILLISECONDS).awaitUninterruptibly();
    }
}
