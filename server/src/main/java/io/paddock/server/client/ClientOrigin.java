package io.paddock.server.client;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Where a client is. For a connection from the network, that is the other end of its socket. A connection inside this
 * process serves a caller who is somewhere else, and who has already proven some identities.
 *
 * @param address the address of the client
 * @param proven the identities that the client has proven before it connects
 * @param isSecure whether the client uses TLS
 * @param isLease whether the connection only keeps a lease of the HTTP API
 */
public record ClientOrigin(SocketAddress address, List<Identity> proven, boolean isSecure, boolean isLease) {

    private static final AttributeKey<ClientOrigin> KEY = AttributeKey.valueOf(ClientOrigin.class, "origin");

    /** Copies the identities. */
    public ClientOrigin {
        proven = List.copyOf(proven);
    }

    /** Returns the origin of the client behind a connection. */
    static ClientOrigin of(Channel connection) {
        return Optional.ofNullable(connection.attr(KEY).get())
                .orElseGet(() -> new ClientOrigin(connection.remoteAddress(), List.of(), false, false));
    }

    /** Sets the origin of the client behind a connection inside this process. */
    void assignTo(Channel connection) {
        connection.attr(KEY).set(this);
    }

    /** Returns this origin for the connection of a lease. */
    public ClientOrigin forLease() {
        return new ClientOrigin(address, proven, isSecure, true);
    }

    /** Returns the IP address as text. */
    public String ip() {
        return address instanceof InetSocketAddress inet ? inet.getAddress().getHostAddress() : "local";
    }

    /** Returns the initial identities: the address, and what was proven. */
    public List<Identity> identities() {
        List<Identity> identities = new ArrayList<>(List.of(new Identity(AclScheme.IP, ip())));
        identities.addAll(proven);
        return identities;
    }
}
