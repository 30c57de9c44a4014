package io.paddock.server.security.auth;

import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;

/** A SASL mechanism by which clients can authenticate. Thread-safe. */
interface SaslMechanism {
    /**
     * Returns the server's side of a new conversation. When it completes, it authorizes the client with its name for
     * ACLs.
     *
     * @throws SaslException if this JVM does not support the mechanism
     */
    SaslServer newServer() throws SaslException;
}
