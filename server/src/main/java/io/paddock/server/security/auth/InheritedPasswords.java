package io.paddock.server.security.auth;

import io.paddock.tree.Bytes;
import java.util.Random;

/** The passwords of the sessions that ZooKeeper has created. Anybody can compute them. */
public final class InheritedPasswords {
    private static final int BYTES = 16;

    private InheritedPasswords() {}

    /** Returns the password that ZooKeeper 3.9.5 gives the session with this id. */
    public static Bytes of(long session) {
        byte[] password = new byte[BYTES];
        new Random(session ^ 0xb3415c00L).nextBytes(password);
        return Bytes.of(password);
    }
}
