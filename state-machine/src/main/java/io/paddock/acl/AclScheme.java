package io.paddock.acl;

import javax.security.auth.x500.X500Principal;

/** The schemes of ACL entries and identities, with ZooKeeper 3.9.5's rules for their ids. */
public final class AclScheme {

    /** Everybody. The only id is {@link #ANYONE}. */
    public static final String WORLD = "world";

    /** The only id of {@link #WORLD}. */
    public static final String ANYONE = "anyone";

    /** Stands for the client that sets the ACL. Valid in requests only. */
    public static final String AUTH = "auth";

    /** {@code user:base64(hash)}, see {@link DigestIds}. */
    public static final String DIGEST = "digest";

    /** An IP address or a range of addresses. */
    public static final String IP = "ip";

    /** The subject of a certificate. */
    public static final String X509 = "x509";

    /** A SASL principal. */
    public static final String SASL = "sasl";

    /**
     * An additional identity of every SASL user. It matches the entry of {@link #SASL} with the same id. Never stored
     * in an ACL or shown.
     */
    public static final String ANY_SASL = "sasl-any";

    /**
     * An additional identity of a client with a valid password of a tenant. It matches each entry of {@link #DIGEST} for
     * that user, whatever its hash is, so a new password needs no new ACLs. Never stored in an ACL or shown.
     */
    public static final String DIGEST_USER = "digest-user";

    /** An identity that may do everything. Never stored in an ACL. */
    public static final String SUPER = "super";

    /** The longest subject of a certificate that is accepted. */
    private static final int NAME_CHARS_MAX = 4096;

    private AclScheme() {}

    /** Returns the constant that equals {@code scheme}, or {@code scheme} itself if none does. */
    static String shared(String scheme) {
        return switch (scheme) {
            case WORLD -> WORLD;
            case AUTH -> AUTH;
            case DIGEST -> DIGEST;
            case IP -> IP;
            case X509 -> X509;
            case SASL -> SASL;
            default -> scheme;
        };
    }

    /** Returns whether an ACL may contain {@code id} with {@code scheme}. */
    static boolean isLegalId(String scheme, String id) {
        return switch (scheme) {
            case WORLD -> id.equals(ANYONE);
            case DIGEST -> isDigestId(id);
            case IP -> IpRange.isLegal(id);
            case X509 -> isDistinguishedName(id);
            case SASL -> isPrincipal(id);
            default -> false;
        };
    }

    /**
     * Returns whether {@code auth} includes identities of this scheme. ZooKeeper 3.9.5 leaves out those that prove
     * nothing.
     */
    static boolean provesIdentity(String scheme) {
        return scheme.equals(DIGEST) || scheme.equals(SASL) || scheme.equals(X509);
    }

    /** Two parts with one colon between them. Like ZooKeeper 3.9.5, ignores colons at the end. */
    private static boolean isDigestId(String id) {
        int end = id.length();
        while (end > 0 && id.charAt(end - 1) == ':') {
            end--;
        }
        int colon = id.indexOf(':');
        return colon >= 0 && colon < end && id.lastIndexOf(':', end - 1) == colon;
    }

    /** Java's parser needs quadratic time: a name of one megabyte would block every server for seconds. */
    private static boolean isDistinguishedName(String id) {
        if (id.length() > NAME_CHARS_MAX) {
            return false;
        }
        try {
            return new X500Principal(id).getEncoded().length > 0;
        } catch (IllegalArgumentException notAName) {
            return false;
        }
    }

    /** {@code service/host@realm}. The host and the realm are optional. */
    private static boolean isPrincipal(String id) {
        int at = id.indexOf('@');
        if (at < 0) {
            return true;
        }
        int slash = id.indexOf('/');
        boolean isHostSingle = slash < 0 || (slash < at && id.indexOf('/', slash + 1) < 0);
        return isHostSingle && id.indexOf('@', at + 1) < 0;
    }
}
