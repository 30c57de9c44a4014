package io.paddock.server.ensemble.peer;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.paddock.raft.PeerTls;
import io.paddock.server.ensemble.protocol.PeerMessage;
import io.paddock.server.process.EventLoops;
import io.paddock.server.process.IdleConnections;
import io.paddock.server.process.TlsDetector;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The sockets of {@link PeerChannel} on an event loop, and temporary threads for work that may block.
 * Thread-safe.
 */
final class PeerTransport {

    private static final int CONNECT_TIMEOUT_MS = 3_000;
    private static final long MOVE_CHECK_MS = 250;
    private static final int KNOCK_TIMEOUT_MS = 1_000;
    private static final int UNSENT_BYTES_MAX = 256 << 20;
    private static final long CLOSE_MS = 2_000;
    private static final long HANDSHAKE_SILENCE_MS_MAX = 10_000;
    /** The limit for connections that have not introduced themselves. Anybody can open those. */
    static final int UNKNOWN_MAX = 64;

    private final PeerSettings settings;
    private final EventLoop loop;
    /** Closes later connections at once too. */
    private final ChannelGroup connections;

    private final IdleConnections unknown = new IdleConnections();
    private final AtomicLong partsReceived = new AtomicLong();
    private final TlsRefusals refusals = new TlsRefusals();
    private final ExecutorService disk;
    private final HandshakeThreads handshakes = new HandshakeThreads();
    private volatile boolean closing;
    private Channel listener;

    PeerTransport(PeerSettings settings, EventLoop loop) {
        this.settings = settings;
        this.loop = loop;
        this.connections = new DefaultChannelGroup(loop, true);
        this.disk = Executors.newCachedThreadPool(new DefaultThreadFactory("peer-disk", true));
    }

    /** Returns the event loop. */
    EventLoop loop() {
        return loop;
    }

    /** Runs the task on the event loop, unless that is closing. */
    void onLoop(Runnable task) {
        if (!closing) {
            loop.execute(task);
        }
    }

    /** Runs a task that may block, for example on the disk, in another thread. Does nothing while closing. */
    void blocking(Runnable task) {
        if (!closing) {
            disk.execute(task);
        }
    }

    /** Starts listening, unless there is no port. Each connection gets its own handler. */
    void listen(Supplier<ChannelHandler> handler) throws IOException {
        if (settings.port() == 0) {
            return;
        }
        InetSocketAddress address = settings.bindHost().isEmpty()
                ? new InetSocketAddress(settings.port())
                : new InetSocketAddress(settings.hosts().own(settings.bindHost()), settings.port());
        var bound = new ServerBootstrap()
                .group(loop)
                .channel(EventLoops.serverChannel())
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        if (unknown.size() >= UNKNOWN_MAX) {
                            unknown.closeOldest(any -> true);
                        }
                        connections.add(channel);
                        settings.tls().ifPresent(tls -> addAcceptingTls(channel, tls));
                        channel.pipeline().addLast(new SilenceDetector(pingMs(), Initiator.PINGS_IN_SILENCE));
                        channel.pipeline().addLast(SaslHandler.accepting(settings.proof(), handshakes));
                        channel.pipeline().addLast(PeerFraming.accepting(settings.frameBytesMax()));
                        channel.pipeline().addLast(acceptingSigns());
                        channel.pipeline().addLast(unknown.tracker(sent -> false));
                        channel.pipeline().addLast(handler.get());
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException("could not listen for other servers on " + address, bound.cause());
        }
        listener = bound.channel();
    }

    private void addAcceptingTls(Channel channel, PeerTls tls) {
        channel.pipeline()
                .addLast(
                        tls.acceptsPlainText()
                                ? new TlsDetector(detected -> acceptingTls(detected, tls))
                                : acceptingTls(channel, tls));
    }

    private SslHandler acceptingTls(Channel channel, PeerTls tls) {
        InetSocketAddress peer = (InetSocketAddress) channel.remoteAddress();
        String address = peer.getAddress().getHostAddress();
        SslHandler handler = serverTls(tls).newHandler(channel.alloc(), address, peer.getPort(), handshakes);
        handler.handshakeFuture().addListener(done -> {
            if (!done.isSuccess()) {
                refusals.report(address, done.cause());
            }
        });
        return withDeadline(channel, handler);
    }

    private SslHandler withDeadline(Channel channel, SslHandler tls) {
        tls.setHandshakeTimeoutMillis(0);
        long silenceMs = Math.min(HANDSHAKE_SILENCE_MS_MAX, settings.silenceMs());
        channel.pipeline().addFirst(new HandshakeDeadline(tls.handshakeFuture(), silenceMs, handshakes::isBusy));
        return tls;
    }

    /** See {@link HandshakeThreads#isBusy}. */
    boolean computesHandshakes() {
        return handshakes.isBusy();
    }

    private static SslContext serverTls(PeerTls tls) {
        PeerTls.Keys keys = tls.keys().get();
        ClientAuth clientAuth = switch (tls.clientAuth()) {
            case NEED -> ClientAuth.REQUIRE;
            case WANT -> ClientAuth.OPTIONAL;
            case NONE -> ClientAuth.NONE;
        };
        try {
            return context(SslContextBuilder.forServer(keys.key()).clientAuth(clientAuth), keys, tls);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot set up TLS with the current keys", e);
        }
    }

    private static SslContext clientTls(PeerTls tls) throws IOException {
        PeerTls.Keys keys = tls.keys().get();
        return context(SslContextBuilder.forClient().keyManager(keys.key()), keys, tls);
    }

    /** Creates a context for each connection, because there are few, and the keys may have changed. */
    private static SslContext context(SslContextBuilder builder, PeerTls.Keys keys, PeerTls tls) throws IOException {
        return builder.sslProvider(SslProvider.JDK)
                .trustManager(keys.trust())
                .protocols(tls.protocols())
                .ciphers(tls.ciphers().isEmpty() ? null : tls.ciphers())
                .build();
    }

    /** Connects to a server, and sends the initiator's hello. Passes a failure to {@code failed}, on the event loop. */
    void dial(PeerAddress address, Initiator initiator, Consumer<Throwable> failed) {
        connect(address, PeerFraming.connecting(settings.frameBytesMax()), initiator, failed);
    }

    /** Like {@link #dial}, but the hello has no checksum, so the other server must not store its numbers. */
    void dialAnyRelease(PeerAddress address, Initiator initiator, Consumer<Throwable> failed) {
        connect(address, PeerFraming.connectingToAnyRelease(settings.frameBytesMax()), initiator, failed);
    }

    private void connect(PeerAddress address, PeerFraming framing, ChannelHandler handler, Consumer<Throwable> failed) {
        Future<?> _ = settings.hosts().find(address.host()).whenComplete((found, unknown) -> {
            if (unknown == null) {
                logInAndConnect(new InetSocketAddress(found, address.port()), address, framing, handler, failed);
            } else {
                onLoop(() -> failed.accept(unknown instanceof CompletionException ? unknown.getCause() : unknown));
            }
        });
    }

    /**
     * Opens a connection and closes it at once. Only the other machine's kernel takes part, so a busy server passes.
     * Reports the outcome on the event loop.
     */
    void knock(PeerAddress address, Consumer<Boolean> outcome) {
        Future<?> _ = settings.hosts()
                .find(address.host())
                .whenComplete((found, unknown) -> onLoop(() -> {
                    if (unknown != null) {
                        outcome.accept(false);
                        return;
                    }
                    ChannelFuture attempt = new Bootstrap()
                            .group(loop)
                            .channel(EventLoops.clientChannel())
                            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, KNOCK_TIMEOUT_MS)
                            .handler(new ChannelInboundHandlerAdapter())
                            .connect(found, address.port());
                    attempt.addListener(done -> {
                        Connections.close(attempt.channel());
                        outcome.accept(done.isSuccess());
                    });
                }));
    }

    private void logInAndConnect(
            InetSocketAddress resolved,
            PeerAddress address,
            PeerFraming framing,
            ChannelHandler handler,
            Consumer<Throwable> failed) {
        blocking(() -> {
            try {
                Optional<SaslHandler> proof = settings.proof().isOffered()
                        ? Optional.of(SaslHandler.connecting(settings.proof(), address.host(), handshakes))
                        : Optional.empty();
                // On the loop, so that a failure is reported with its cause before the handler sees the channel close.
                onLoop(() -> connect(resolved, address, proof, framing, handler, failed));
            } catch (IOException e) {
                onLoop(() -> failed.accept(e));
            }
        });
    }

    private void connect(
            InetSocketAddress resolved,
            PeerAddress address,
            Optional<SaslHandler> proof,
            PeerFraming framing,
            ChannelHandler handler,
            Consumer<Throwable> failed) {
        ChannelFuture attempt = new Bootstrap()
                .group(loop)
                .channel(EventLoops.clientChannel())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS)
                .option(
                        ChannelOption.WRITE_BUFFER_WATER_MARK,
                        new WriteBufferWaterMark(UNSENT_BYTES_MAX / 2, UNSENT_BYTES_MAX))
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) throws IOException {
                        connections.add(channel);
                        if (settings.tls().filter(PeerTls::connectsWithTls).isPresent()) {
                            SslHandler tls = clientTls(settings.tls().get())
                                    .newHandler(channel.alloc(), address.host(), address.port(), handshakes);
                            channel.pipeline().addLast(withDeadline(channel, tls));
                        }
                        channel.pipeline().addLast(new SilenceDetector(pingMs(), 1));
                        proof.ifPresent(channel.pipeline()::addLast);
                        channel.pipeline().addLast(framing);
                        channel.pipeline().addLast(new SignsOfLife(new PeerMessage.Ping(), pingMs(), () -> {}));
                        channel.pipeline().addLast(handler);
                    }
                })
                .connect(resolved);
        Future<?> watch = abandonIfMoved(attempt, address.host(), resolved.getAddress());
        attempt.addListener(done -> {
            watch.cancel(false);
            if (done.isSuccess()) {
                settings.hosts().connected(address.host(), resolved.getAddress());
            } else {
                failed.accept(done.cause());
            }
        });
    }

    /** The old address of a pod is silent, so the attempt would last until its timeout. */
    private Future<?> abandonIfMoved(ChannelFuture attempt, String host, InetAddress tried) {
        Runnable check = () -> {
            if (settings.hosts().hasLeft(host, tried)) {
                Connections.close(attempt.channel());
            }
        };
        return loop.scheduleWithFixedDelay(check, MOVE_CHECK_MS, MOVE_CHECK_MS, TimeUnit.MILLISECONDS);
    }

    private SignsOfLife acceptingSigns() {
        return new SignsOfLife(
                new PeerMessage.Pong(), Math.min(pingMs(), settings.pulseMs()), partsReceived::incrementAndGet);
    }

    /** Returns a number that grows while a message of another server arrives slowly. */
    long partsReceived() {
        return partsReceived.get();
    }

    private long pingMs() {
        return settings.silenceMs() / Initiator.PINGS_IN_SILENCE;
    }

    /** Closes all connections and waits for that. The event loop continues. */
    void close() throws InterruptedException {
        closing = true;
        if (listener != null) {
            listener.close().await();
        }
        connections.close().await(CLOSE_MS);
        settings.hosts().stopLookUps();
        handshakes.close();
        disk.shutdown();
        if (!disk.awaitTermination(CLOSE_MS, TimeUnit.MILLISECONDS)) {
            disk.shutdownNow();
        }
    }
}
