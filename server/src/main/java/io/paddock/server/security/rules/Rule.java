package io.paddock.server.security.rules;

import io.paddock.acl.AclScheme;
import io.paddock.acl.DigestIds;
import io.paddock.acl.Identity;

/**
 * Grants permissions on a znode and its descendants.
 *
 * @param line its number in the file
 * @param identity as in an ACL, so an {@code ip} may be a range
 * @param permissions the bits of {@link io.paddock.acl.Permission}
 */
public record Rule(int line, Identity identity, String path, int permissions) {

    /** Returns the identity without the hash of a password. */
    public String name() {
        boolean isDigest = identity.scheme().equals(AclScheme.DIGEST);
        return identity.scheme() + ":" + (isDigest ? DigestIds.userOf(identity.id()) : identity.id());
    }

    @Override
    public String toString() {
        return "line " + line + " for " + name();
    }
}
