package io.paddock.server.ensemble.peer;

import io.paddock.server.ensemble.address.ServerAddress;

/** The address of a server's second port. */
public record PeerAddress(String host, int port) {
    static PeerAddress of(ServerAddress address) {
        return new PeerAddress(address.host(), address.peerPort());
    }
}
