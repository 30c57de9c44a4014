package io.paddock.server.client;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import io.netty.channel.local.LocalServerChannel;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A client port inside this process. Its connections are {@link ClientConnection}s like those from the network, so the
 * same order, permissions and limits apply. Thread-safe.
 */
public final class LocalPort implements AutoCloseable {

    private static final long STOP_MS_MAX = 1_000;

    /** Both ends of a connection share it. */
    private static final AttributeKey<AtomicReference<String>> END_REASON =
            AttributeKey.valueOf(LocalPort.class, "end");

    private final EventLoopGroup loop;
    private final Channel listening;

    private LocalPort(EventLoopGroup loop, Channel listening) {
        this.loop = loop;
        this.listening = listening;
    }

    /** Opens a port with its own event loop. */
    public static LocalPort open(ClientGate gate) {
        EventLoopGroup loop =
                new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("local-loop"), LocalIoHandler.newFactory());
        Channel listening = new ServerBootstrap()
                .group(loop)
                .channelFactory(OriginKeeper::new)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel accepted) {
                        accepted.pipeline().addLast(new ClientConnection(gate));
                    }
                })
                .bind(new LocalAddress(LocalPort.class))
                .syncUninterruptibly()
                .channel();
        return new LocalPort(loop, listening);
    }

    /** Passes the origin of a connection from its client end to its server end. */
    private static final class OriginKeeper extends LocalServerChannel {
        @Override
        protected LocalChannel newLocalChannel(LocalChannel client) {
            LocalChannel accepted = super.newLocalChannel(client);
            ClientOrigin.of(client).assignTo(accepted);
            accepted.attr(END_REASON).set(client.attr(END_REASON).get());
            return accepted;
        }
    }

    /** Connects a client on behalf of {@code caller}, without waiting. The future has the client's end of the connection. */
    public ChannelFuture connect(ClientOrigin caller, ChannelHandler... client) {
        return new Bootstrap()
                .group(loop)
                .channel(LocalChannel.class)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel opened) {
                        caller.assignTo(opened);
                        opened.attr(END_REASON).set(new AtomicReference<>("the connection has ended"));
                        opened.pipeline().addLast(client);
                    }
                })
                .connect(listening.localAddress());
    }

    /** Tells a client in this process why the server closes its connection. ZooKeeper's protocol cannot do that. */
    static void explainEnd(Channel connection, String reason) {
        if (connection.hasAttr(END_REASON)) {
            connection.attr(END_REASON).get().set(reason);
        }
    }

    /** Returns why the server has closed a connection that {@link #connect} has returned. */
    public static String endReasonOf(Channel connection) {
        return connection.attr(END_REASON).get().get();
    }

    /** Closes all connections. Their sessions stay until they expire. */
    @Override
    public void close() {
        listening.close().awaitUninterruptibly(STOP_MS_MAX);
        loop.shutdownGracefully(0, STOP_MS_MAX, TimeUnit.MILLISECONDS).awaitUninterruptibly();
    }
}
