package io.paddock.server.client;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.paddock.server.process.EventLoops;
import io.paddock.server.process.UnavailablePortException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Accepts connections on the client ports, and assigns each to an event loop. Not thread-safe. */
public final class ClientListener implements AutoCloseable {

    private static final int BACKLOG = 1024;
    /**
     * The limit of connections with four-letter commands before the server serves clients, because it needs file
     * descriptors to find its ensemble.
     */
    private static final int WORD_CONNECTIONS_MAX = 200;

    private static final int STOP_MS_MAX = 2000;
    /**
     * Bytes that the socket has not accepted are outside the memory budget, so a connection takes nothing more from its outbox
     * until they are sent. Short replies stay below the mark, because crossing it costs two events.
     */
    private static final WriteBufferWaterMark UNSENT = new WriteBufferWaterMark(1, 4 << 10);

    private final List<Channel> channels;
    private final ChannelGroup clients;

    private ClientListener(List<Channel> channels, ChannelGroup clients) {
        this.channels = channels;
        this.clients = clients;
    }

    /**
     * Opens the ports.
     *
     * @param ports at least one
     * @param loops handle the connections; not closed with this object
     * @param backlog the number of clients that the system keeps waiting to be accepted; -1 for its default
     * @throws IOException if a port is not available; then none is open
     */
    public static ClientListener open(List<ClientPort> ports, EventLoops loops, int backlog, ClientGate gate)
            throws IOException {
        return open(ports, loops, backlog, () -> new ClientConnection(gate), Integer.MAX_VALUE);
    }

    /**
     * Like {@link #open}, for a server that does not serve clients yet. It replies only to four-letter commands.
     *
     * @param timeoutMs how long a connection may take to send one
     */
    public static ClientListener openForFourLetterCommands(
            List<ClientPort> ports, EventLoops loops, int backlog, FourLetterAnswers words, int timeoutMs)
            throws IOException {
        return open(ports, loops, backlog, () -> new StartupConnection(words, timeoutMs), WORD_CONNECTIONS_MAX);
    }

    private static ClientListener open(
            List<ClientPort> ports,
            EventLoops loops,
            int backlog,
            Supplier<ChannelHandler> connections,
            int connectionsMax)
            throws IOException {
        ChannelGroup clients = new DefaultChannelGroup(loops.first(), true);
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(loops.all())
                .channel(EventLoops.serverChannel())
                .option(ChannelOption.SO_BACKLOG, backlog < 0 ? BACKLOG : backlog)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                // A client may close its sending side before it gets the reply to a four-letter command, like nc -N.
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, UNSENT);
        List<Channel> channels = new ArrayList<>();
        for (ClientPort port : ports) {
            ChannelFuture bound = bootstrap
                    .clone()
                    .childHandler(new Acceptor(port, connections, clients, connectionsMax))
                    .bind(port.address())
                    .awaitUninterruptibly();
            if (!bound.isSuccess()) {
                channels.forEach(channel -> channel.close().awaitUninterruptibly());
                throw new UnavailablePortException(port.address(), bound.cause());
            }
            channels.add(bound.channel());
        }
        return new ClientListener(List.copyOf(channels), clients);
    }

    /** Returns the addresses in the order of the ports, with the actual ports if 0 was requested. */
    public List<InetSocketAddress> addresses() {
        return channels.stream()
                .map(channel -> (InetSocketAddress) channel.localAddress())
                .toList();
    }

    /** Closes all connections and releases the ports. */
    @Override
    public void close() {
        channels.forEach(channel -> channel.close().syncUninterruptibly());
        clients.close().awaitUninterruptibly(STOP_MS_MAX);
    }

    /** Initialises the connections of a port. */
    private static final class Acceptor extends ChannelInitializer<Channel> {
        private final ClientPort port;
        private final Supplier<ChannelHandler> connections;
        private final ChannelGroup clients;
        private final int connectionsMax;

        Acceptor(ClientPort port, Supplier<ChannelHandler> connections, ChannelGroup clients, int connectionsMax) {
            this.port = port;
            this.connections = connections;
            this.clients = clients;
            this.connectionsMax = connectionsMax;
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // it is closed in any case
        protected void initChannel(Channel accepted) {
            if (clients.size() >= connectionsMax) {
                accepted.close();
                return;
            }
            clients.add(accepted);
            port.handlers(accepted).forEach(accepted.pipeline()::addLast);
            accepted.pipeline().addLast(connections.get());
        }
    }
}
