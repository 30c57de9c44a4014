package io.paddock.raft.transport;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A commit notification that passes Ratis on neither side. From format 7 on, it replaces an empty request to a follower
 * that has accepted entries in this term. It is no heartbeat.
 *
 * @param commit the leader's commit index
 * @param committable see {@link LeaderNote}
 */
public record CommitNotice(int leader, long term, long commit, long committable) {

    private static final int BYTES = Integer.BYTES + 3 * Long.BYTES;

    byte[] encode(long clusterId) {
        byte[] field = ClusterIdField.ifAny(clusterId);
        return ByteBuffer.allocate(field.length + BYTES)
                .put(field)
                .putInt(leader)
                .putLong(term)
                .putLong(commit)
                .putLong(committable)
                .array();
    }

    static CommitNotice decode(byte[] body) throws IOException {
        if (body.length != BYTES && body.length != ClusterIdField.BYTES + BYTES) {
            throw new IOException("invalid length of a commit notification: " + body.length);
        }
        ByteBuffer in = ByteBuffer.wrap(body, body.length - BYTES, BYTES);
        return new CommitNotice(in.getInt(), in.getLong(), in.getLong(), in.getLong());
    }
}
