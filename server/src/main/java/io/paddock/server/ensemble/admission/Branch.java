package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogPosition;

/**
 * Records that an operator has let the ensemble continue from this server's copy, under a new cluster ID.
 *
 * @param parent the previous cluster ID
 * @param accepted the newest copy that the operator has given up. A server with a newer one keeps it
 * @param term the last term before the first leader under the new ID
 */
public record Branch(long parent, LogPosition accepted, long term) {
    /** Returns the floor of its members, which any entry of its first leader reaches. */
    LogPosition floor() {
        return new LogPosition(term + 1, 0);
    }
}
