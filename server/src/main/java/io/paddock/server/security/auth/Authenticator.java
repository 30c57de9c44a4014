package io.paddock.server.security.auth;

import io.paddock.tree.Bytes;

/** Verifies auth packets of one scheme. Immutable. */
public interface Authenticator {

    /** Returns the scheme. */
    String scheme();

    /**
     * Verifies the credentials.
     *
     * @param address the IP address of the client
     */
    Proof prove(Bytes credentials, String address);
}
