package io.paddock.server.security.auth;

import io.paddock.raft.PeerAuthentication;
import java.io.IOException;

/** The credentials with which this server authenticates to other servers. Thread-safe. */
interface PeerLogin {
    /**
     * Starts an authentication to the server at this host. May block.
     *
     * @throws IOException if the credentials cannot be used
     */
    PeerAuthentication.Side connect(String host) throws IOException;
}
