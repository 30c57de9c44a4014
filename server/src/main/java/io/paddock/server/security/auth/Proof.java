package io.paddock.server.security.auth;

import io.paddock.acl.Identity;
import java.util.List;

/**
 * The result of a client's attempt to authenticate.
 *
 * @param verdict what happens to the connection
 * @param identities the proven identities
 */
public record Proof(Verdict verdict, List<Identity> identities) {

    /** The attempt failed. The client gets an error, and the connection ends. */
    public static final Proof FAILED = new Proof(Verdict.FAILED, List.of());

    /** The client looks for another ensemble. It gets no reply, so that it tries other servers. */
    public static final Proof STRANGER = new Proof(Verdict.STRANGER, List.of());

    /** The consequence for the connection. */
    public enum Verdict {
        /** The client gets a success reply. */
        ACCEPTED,
        /** The client gets an error, and the connection ends. */
        FAILED,
        /** The connection ends without a reply. */
        STRANGER
    }

    /** Copies the identities. */
    public Proof {
        identities = List.copyOf(identities);
    }

    /** Returns a success with these identities, if any. */
    static Proof of(Identity... identities) {
        return new Proof(Verdict.ACCEPTED, List.of(identities));
    }
}
