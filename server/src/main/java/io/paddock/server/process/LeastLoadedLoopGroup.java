package io.paddock.server.process;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Event loops that share the connections evenly: each new one gets the loop with the fewest connections, and the first of several such loops.
 *
 * <p>Any thread. Connections that arrive at the same moment may be shared less evenly.
 */
final class LeastLoadedLoopGroup extends MultiThreadIoEventLoopGroup {

    private final List<Loop> loops = new ArrayList<>();

    /** Starts {@code count} loops, at least 1. */
    LeastLoadedLoopGroup(int count, IoHandlerFactory handlers) {
        super(count, new DefaultThreadFactory("io-loop"), handlers);
        for (EventExecutor loop : this) {
            loops.add(new Loop((EventLoop) loop, new AtomicInteger()));
        }
    }

    EventLoop first() {
        return loops.get(0).executor();
    }

    /** Assigns a connection to a loop. Listening sockets do not count. */
    @Override
    public ChannelFuture register(Channel channel) {
        if (channel instanceof ServerChannel) {
            return super.register(channel);
        }
        Loop emptiest = loops.get(0);
        for (Loop loop : loops) {
            if (loop.connections().get() < emptiest.connections().get()) {
                emptiest = loop;
            }
        }
        AtomicInteger connections = emptiest.connections();
        connections.incrementAndGet();
        channel.closeFuture().addListener(closed -> connections.decrementAndGet());
        return emptiest.executor().register(channel);
    }

    private record Loop(EventLoop executor, AtomicInteger connections) {}
}
