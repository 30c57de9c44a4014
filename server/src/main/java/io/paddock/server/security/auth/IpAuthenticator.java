package io.paddock.server.security.auth;

import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.tree.Bytes;

/** The scheme ip: proves the address of the connection, regardless of what the client sends. */
public final class IpAuthenticator implements Authenticator {

    @Override
    public String scheme() {
        return AclScheme.IP;
    }

    @Override
    public Proof prove(Bytes credentials, String address) {
        return Proof.of(new Identity(AclScheme.IP, address));
    }
}
