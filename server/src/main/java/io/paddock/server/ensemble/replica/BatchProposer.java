package io.paddock.server.ensemble.replica;

import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.request.write.WriteBatcher;
import java.util.function.Predicate;

/** Proposes batches that belong to no server's own sequence, on whichever server leads. Any thread. */
public record BatchProposer(Leadership leadership, WriteBatcher batcher, PeerChannel peers)
        implements Predicate<byte[]> {

    /** Whether the leader got the batch; it may still be lost. */
    @Override
    public boolean test(byte[] batch) {
        if (leadership.role() != Leadership.ServingRole.LEADING) {
            return peers.send(batch);
        }
        boolean isTaken = batcher.addForwarded(batch);
        batcher.move();
        return isTaken;
    }
}
