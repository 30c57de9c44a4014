package io.paddock.server.http.transport;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.paddock.server.client.ClientPort;
import io.paddock.server.process.EventLoops;
import io.paddock.server.process.SocketBudget;
import io.paddock.server.process.UnavailablePortException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A port that serves HTTP. Not thread-safe. */
public final class HttpListener implements AutoCloseable {
    private static final int STOP_MS_MAX = 1000;
    /**
     * A connection counts as writable only when everything was sent. So {@link HttpConversation} notices whether the
     * client still reads.
     */
    private static final WriteBufferWaterMark ALL_SENT = new WriteBufferWaterMark(1, 1);

    private final Channel channel;
    private final ChannelGroup connections;

    private HttpListener(Channel channel, ChannelGroup connections) {
        this.channel = channel;
        this.connections = connections;
    }

    /**
     * Opens a port.
     *
     * @param port the address, and whether to use TLS
     * @param loops the first of them handles the connections, which do not count as clients there; not closed with this
     *     object
     * @param idleMs how long a client may take to send a request, and may pause while reading the reply; 0 or less for
     *     no limit
     * @param service answers the requests
     * @param sockets limits the connections, as does the service
     * @throws IOException if the port is not available
     */
    public static HttpListener open(
            ClientPort port, EventLoops loops, int idleMs, HttpService service, SocketBudget sockets)
            throws IOException {
        ChannelGroup connections = new DefaultChannelGroup(loops.first(), true);
        AtomicLong unsentBytes = new AtomicLong();
        AtomicLong bodyBytes = new AtomicLong();
        // Requests that outlive their connections keep those places, or resets could queue them without a limit.
        AtomicInteger abandoned = new AtomicInteger();
        ChannelFuture bound = new ServerBootstrap()
                .group(loops.first())
                .channel(EventLoops.serverChannel())
                .option(ChannelOption.SO_REUSEADDR, true)
                // A client may close its sending side before it gets the reply, like nc -N.
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel accepted) {
                        if (!makesRoom(connections, service.limits().connectionsMax() - abandoned.get(), sockets)) {
                            var _ = accepted.close();
                            return;
                        }
                        accepted.closeFuture().addListener(closed -> sockets.releaseOfHttp());
                        connections.add(accepted);
                        port.handlers(accepted).forEach(accepted.pipeline()::addLast);
                        prepare(accepted.pipeline(), idleMs, service, new BodyMemory(bodyBytes), unsentBytes);
                        HttpConversation requests = accepted.pipeline().get(HttpConversation.class);
                        accepted.closeFuture().addListener(closed -> {
                            abandoned.incrementAndGet();
                            requests.afterAnswer(abandoned::decrementAndGet);
                        });
                        String conversation = accepted.pipeline().lastContext().name();
                        accepted.pipeline()
                                .addBefore(
                                        conversation,
                                        null,
                                        sockets.idleHttp().tracker(LastHttpContent.class::isInstance));
                    }
                })
                .bind(port.address())
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new UnavailablePortException(port.address(), bound.cause());
        }
        return new HttpListener(bound.channel(), connections);
    }

    /** Takes a descriptor for a new connection. An idle one yields, so that probes and metrics always get through. */
    private static boolean makesRoom(ChannelGroup ofPort, int connectionsMax, SocketBudget sockets) {
        if (ofPort.size() >= connectionsMax) {
            sockets.idleHttp().closeOldest(ofPort::contains);
        }
        if (ofPort.size() >= connectionsMax) {
            return false;
        }
        if (sockets.takeForHttp()) {
            return true;
        }
        sockets.idleHttp().closeOldest(any -> true);
        return sockets.takeForHttp();
    }

    static void prepare(
            ChannelPipeline pipeline, int idleMs, HttpService service, BodyMemory bodies, AtomicLong unsentBytes) {
        pipeline.channel().config().setWriteBufferWaterMark(ALL_SENT);
        // Ignore received bytes, because a client could send a request byte by byte.
        pipeline.addLast(new IdleStateHandler(true, 0, idleMs, 0, TimeUnit.MILLISECONDS))
                .addLast(new HttpServerCodec(new HttpDecoderConfig()
                        .setHeadersFactory(new FewHeaders(DefaultHttpHeadersFactory.headersFactory()))
                        .setTrailersFactory(new FewHeaders(DefaultHttpHeadersFactory.trailersFactory()))))
                .addLast(new HttpServerKeepAliveHandler())
                .addLast(new BodyStreamer(service, idleMs))
                .addLast(bodies)
                .addLast(new BodyAggregator(service.limits()))
                // Process pipelined requests one after the other.
                .addLast(new FlowControlHandler())
                .addLast(new HttpConversation(service, bodies, unsentBytes));
    }

    /** Returns the address, with the actual port if 0 was requested. */
    public InetSocketAddress address() {
        return (InetSocketAddress) channel.localAddress();
    }

    /** Closes all connections and releases the port. */
    @Override
    public void close() {
        channel.close().awaitUninterruptibly(STOP_MS_MAX);
        connections.close().awaitUninterruptibly(STOP_MS_MAX);
    }
}
