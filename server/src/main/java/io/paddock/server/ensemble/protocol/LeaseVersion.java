package io.paddock.server.ensemble.protocol;

import io.paddock.tree.Bytes;
import java.nio.charset.StandardCharsets;

/**
 * Agrees on the version of the requests for a lease on one connection. Version 2 adds {@link LeaseRequest#silences}. A follower
 * asks before its first request, and a leader that has this version confirms it before its first grant. Releases up to 0.6.0
 * send an empty reply, as to each unknown question.
 */
public final class LeaseVersion {
    /** The follower's question. */
    public static final PeerMessage QUESTION = new PeerMessage.Question(bytes("LEASES 2"));

    /** The leader's confirmation. */
    public static final PeerMessage CONFIRMATION = new PeerMessage.StatusReply(bytes("version 2\n"));

    private LeaseVersion() {}

    private static Bytes bytes(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }
}
