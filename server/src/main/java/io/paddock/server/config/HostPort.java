package io.paddock.server.config;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * A host and a port from the configuration, with the host name unresolved.
 *
 * @param host a name or an address, IPv6 without brackets; {@link #ANY_HOST} for all addresses of this machine
 * @param port 0 to 65535; 0 requests a free port from the system
 */
public record HostPort(String host, int port) {
    /** Means all addresses of this machine. */
    public static final String ANY_HOST = "0.0.0.0";

    /** The same in the notation of IPv6. */
    public static final String ANY_IPV6_HOST = "::";

    /** Means that the service is off. */
    public static final HostPort NONE = new HostPort("", 0);

    static final int PORT_MAX = 65535;

    private static final String LOOPBACK = "127.0.0.1";

    /** Checks the range of the port. */
    public HostPort {
        if (port < 0 || port > PORT_MAX) {
            throw new IllegalArgumentException("port " + port + " is not between 0 and " + PORT_MAX);
        }
    }

    /** Converts a socket address. */
    public static HostPort of(InetSocketAddress address) {
        if (address.isUnresolved()) {
            return new HostPort(address.getHostString(), address.getPort());
        }
        String host = address.getAddress().isAnyLocalAddress()
                ? ANY_HOST
                : address.getAddress().getHostAddress();
        return new HostPort(host, address.getPort());
    }

    /** Returns the address for clients on this machine. */
    public HostPort fromHere() {
        return isAnyHost() ? new HostPort(LOOPBACK, port) : this;
    }

    /** Returns whether this is {@link #NONE}. */
    public boolean isNone() {
        return host.isEmpty();
    }

    /** Returns whether this means all addresses of the machine. */
    public boolean isAnyHost() {
        return host.equals(ANY_HOST) || host.equals(ANY_IPV6_HOST) || host.equals("0:0:0:0:0:0:0:0");
    }

    /** Returns whether only this machine can connect to the address. */
    public boolean isLoopback() {
        return host.equalsIgnoreCase("localhost") || host.startsWith("127.") || host.equals("::1");
    }

    /**
     * Returns the address to listen on or to connect to. If {@link #isAnyHost()}, these are all addresses, including
     * IPv6.
     *
     * <p>Blocks, because it looks up names in DNS. The result is unresolved if the name is unknown.
     */
    public InetSocketAddress resolve() {
        return isAnyHost() ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
    }

    /** Returns {@code host:port}, with brackets around IPv6 addresses. */
    @Override
    public String toString() {
        if (isNone()) {
            return "none";
        }
        return host.contains(":") ? "[" + host + "]:" + port : host + ":" + port;
    }

    /**
     * Splits {@code host:port:...} at its colons. A host in brackets may contain colons.
     *
     * @throws IllegalArgumentException if a bracket is not closed, or is not followed by a colon
     */
    static List<String> split(String text) {
        if (!text.startsWith("[")) {
            return List.of(text.split(":", -1));
        }
        int close = text.indexOf(']');
        if (close < 0) {
            throw new IllegalArgumentException("'" + text + "' starts with '[' but has no matching ']'");
        }
        String host = text.substring(1, close);
        String rest = text.substring(close + 1);
        if (rest.isEmpty()) {
            return List.of(host);
        }
        if (!rest.startsWith(":")) {
            throw new IllegalArgumentException("'" + text + "' has no ':' after ']'");
        }
        List<String> parts = new ArrayList<>();
        parts.add(host);
        parts.addAll(List.of(rest.substring(1).split(":", -1)));
        return List.copyOf(parts);
    }

    /**
     * Parses {@code host:port}, with brackets around IPv6 addresses.
     *
     * @throws IllegalArgumentException if the text is invalid
     */
    public static HostPort parse(String text) {
        List<String> parts = split(text);
        if (parts.size() != 2 || parts.get(0).isBlank()) {
            throw new IllegalArgumentException("expected host:port but got " + text);
        }
        return new HostPort(parts.get(0), port(parts.get(1)));
    }

    /**
     * Parses a port.
     *
     * @throws IllegalArgumentException unless it is a number from 0 to 65535
     */
    static int port(String text) {
        try {
            int port = Integer.parseInt(text.trim());
            if (port >= 0 && port <= PORT_MAX) {
                return port;
            }
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("'" + text + "' is not a port (a number from 0 to 65535)", e);
        }
        throw new IllegalArgumentException("'" + text + "' is not a port (a number from 0 to 65535)");
    }
}
