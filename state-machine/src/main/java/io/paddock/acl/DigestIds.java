package io.paddock.acl;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** Ids of the scheme {@code digest}: {@code user:base64(hash of "user:password")}. */
public final class DigestIds {

    /** ZooKeeper 3.9.5's default. */
    public static final String DEFAULT_ALGORITHM = "SHA-1";

    private DigestIds() {}

    /**
     * Returns the id of a user.
     *
     * @param userAndPassword {@code user:password}; the user ends at the first colon
     * @throws IllegalArgumentException if the algorithm is unknown
     */
    public static String idOf(String userAndPassword, String algorithm) {
        int colon = userAndPassword.indexOf(':');
        String user = colon < 0 ? userAndPassword : userAndPassword.substring(0, colon);
        byte[] hash = digest(algorithm).digest(userAndPassword.getBytes(StandardCharsets.UTF_8));
        return user + ':' + Base64.getEncoder().encodeToString(hash);
    }

    /** Returns the id without its hash, for clients that may not see it: {@code user:x}. */
    public static String masked(String id) {
        return userOf(id) + ":x";
    }

    /** Returns the user of an id. */
    public static String userOf(String id) {
        int colon = id.indexOf(':');
        return colon < 0 ? id : id.substring(0, colon);
    }

    private static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalArgumentException("unknown hash algorithm: " + algorithm, e);
        }
    }
}
