package io.paddock.server.ensemble.protocol;

import io.paddock.tree.Bytes;
import java.nio.charset.StandardCharsets;

/**
 * A follower of 0.7.0 asks this question before its first request for a lease, and sends {@link LeaseRequest#silences} only to
 * a leader that has confirmed it. This release only answers it.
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
