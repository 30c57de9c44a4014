package io.paddock.server.ensemble.address;

import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.HostPort;

/** The part of a {@code server.N} line that concerns clients. Each address can be {@link HostPort#NONE}. */
public record ClientPorts(HostPort plain, HostPort secure) {
    /** Those of a line without a client port. */
    public static final ClientPorts NONE = new ClientPorts(HostPort.NONE, HostPort.NONE);

    /** Returns those of a line. */
    public static ClientPorts of(EnsembleMember line) {
        return new ClientPorts(line.clientAddress(), line.secureClientAddress());
    }

    /**
     * Reads the result of {@link #encode}.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static ClientPorts decode(String text) {
        String[] parts = text.split(";", 2);
        return new ClientPorts(address(parts[0]), address(parts.length == 2 ? parts[1] : ""));
    }

    private static HostPort address(String text) {
        return text.isEmpty() ? HostPort.NONE : HostPort.parse(text);
    }

    /** Returns {@code plain} or {@code plain;secure}, as a member in the log has them. */
    public String encode() {
        return (plain.isNone() ? "" : plain.toString()) + (secure.isNone() ? "" : ";" + secure);
    }

    /** Returns the line with these ports. */
    public EnsembleMember applyTo(EnsembleMember line) {
        return new EnsembleMember(
                line.id(), line.raftAddress(), line.peerAddress(), line.role(), plain, secure, line.vote());
    }

    /** Replaces each {@code 0.0.0.0} by the host that {@code known} has for the same port, which clients can use. */
    public ClientPorts withHostsOf(ClientPorts known) {
        return new ClientPorts(named(plain, known.plain), named(secure, known.secure));
    }

    private static HostPort named(HostPort address, HostPort known) {
        return address.isAnyHost() && !known.isNone() && known.port() == address.port() ? known : address;
    }
}
