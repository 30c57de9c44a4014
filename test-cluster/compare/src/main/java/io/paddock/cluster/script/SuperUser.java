package io.paddock.cluster.script;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** The super user of servers under comparison. */
public final class SuperUser {
    /** The user and password of the control session. */
    public static final String AUTH = "super:stage";

    /** The value of {@code superDigest} in the servers' configuration. */
    public static final String DIGEST = digest(AUTH);

    private SuperUser() {}

    /** Returns the id in scheme digest for a user and password. */
    public static String digest(String userAndPassword) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-1").digest(userAndPassword.getBytes(StandardCharsets.UTF_8));
            String user = userAndPassword.split(":", 2)[0];
            return user + ":" + Base64.getEncoder().encodeToString(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-1", e);
        }
    }
}
