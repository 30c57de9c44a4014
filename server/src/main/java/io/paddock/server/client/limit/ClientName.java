package io.paddock.server.client.limit;

import io.paddock.acl.AclScheme;
import io.paddock.acl.DigestIds;
import io.paddock.acl.Identity;
import io.paddock.acl.IpRange;
import io.paddock.server.process.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A user or an address range. Unlike an identity in an ACL, it never contains the hash of a password.
 *
 * @param scheme {@code digest}, {@code sasl}, {@code x509} or {@code ip}
 */
public record ClientName(String scheme, String id) {
    /** The length of the longest name, with its scheme. */
    public static final int CHARS_MAX = 300;

    private static final Set<String> USERS = Set.of(AclScheme.DIGEST, AclScheme.SASL, AclScheme.X509);

    /** Reads {@code scheme:id}. Returns nothing if it is invalid. */
    public static Optional<ClientName> parse(String text) {
        String[] parts = text.split(":", 2);
        if (parts.length < 2
                || text.length() > CHARS_MAX
                || !Printable.of(text.strip()).equals(text)) {
            return Optional.empty();
        }
        return Optional.of(new ClientName(parts[0], parts[1])).filter(ClientName::isLegal);
    }

    /** Returns the name of an identity. */
    public static ClientName of(Identity identity) {
        return new ClientName(identity.scheme(), userOf(identity));
    }

    private boolean isLegal() {
        if (scheme.equals(AclScheme.IP)) {
            return IpRange.isLegal(id);
        }
        boolean hasSecret = scheme.equals(AclScheme.DIGEST) && id.contains(":");
        return USERS.contains(scheme) && !id.isEmpty() && !hasSecret;
    }

    /** Returns the printable names of a client's first users, which have at most {@link #CHARS_MAX} characters together. */
    public static List<String> usersOf(List<Identity> identities) {
        List<String> users = new ArrayList<>();
        int left = CHARS_MAX;
        for (Identity identity : identities) {
            if (left > 0 && USERS.contains(identity.scheme())) {
                String name = Printable.of(identity.scheme() + ":" + userOf(identity));
                users.add(name.length() > left ? name.substring(0, left - 1) + "…" : name);
                left -= name.length();
            }
        }
        return users.stream().distinct().toList();
    }

    private static String userOf(Identity identity) {
        return identity.scheme().equals(AclScheme.DIGEST) ? DigestIds.userOf(identity.id()) : identity.id();
    }

    /** Returns whether one of a client's identities has this name or lies in this range. */
    public boolean matches(List<Identity> identities) {
        return identities.stream().anyMatch(identity -> identity.scheme().equals(scheme) && hasId(identity));
    }

    private boolean hasId(Identity identity) {
        // A link-local IPv6 address ends with the name of an interface.
        return scheme.equals(AclScheme.IP)
                ? IpRange.matches(id, identity.id().split("%", 2)[0])
                : id.equals(userOf(identity));
    }

    /** Returns {@code scheme:id}. */
    public String text() {
        return scheme + ":" + id;
    }
}
