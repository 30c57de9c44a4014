package io.paddock.server.client;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.paddock.server.process.TlsDetector;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Function;

/** A port for clients or operators, and its encryption. Immutable. */
public final class ClientPort {

    private final InetSocketAddress address;
    private final Function<Channel, List<ChannelHandler>> first;

    private ClientPort(InetSocketAddress address, Function<Channel, List<ChannelHandler>> first) {
        this.address = address;
        this.first = first;
    }

    /** Returns a port without encryption. */
    public static ClientPort plain(InetSocketAddress address) {
        return new ClientPort(address, channel -> List.of());
    }

    /** Returns a port with TLS. */
    public static ClientPort encrypted(InetSocketAddress address, ClientTls tls) {
        return new ClientPort(address, channel -> List.of(tls.newHandler(channel)));
    }

    /** Returns a port on which each client may use TLS. */
    public static ClientPort both(InetSocketAddress address, ClientTls tls) {
        return new ClientPort(address, channel -> List.of(new TlsDetector(tls::newHandler)));
    }

    /** Returns the address. */
    public InetSocketAddress address() {
        return address;
    }

    /** Returns the handlers between the socket and the connection. */
    public List<ChannelHandler> handlers(Channel channel) {
        return first.apply(channel);
    }
}
