package io.paddock.server.client;

import io.paddock.tree.Bytes;
import java.security.SecureRandom;

/**
 * Generates the passwords that clients need to resume their sessions. Thread-safe.
 *
 * <p>A class of its own, because the first password takes 15 ms: Java loads its cryptography.
 */
final class SessionPasswords {

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int BYTES = 16;

    private SessionPasswords() {}

    /** Returns a random password. */
    static Bytes next() {
        byte[] password = new byte[BYTES];
        RANDOM.nextBytes(password);
        return Bytes.of(password);
    }
}
