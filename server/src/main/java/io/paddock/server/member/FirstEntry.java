package io.paddock.server.member;

import io.paddock.command.EntryCodec;
import io.paddock.raft.RaftNode;
import io.paddock.server.peer.PeerChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a new leader puts into the log before it takes writes: the identity of the history, if the state lacks it. The
 * entry does not pass the batcher, so it is never sent again in a later term. If it is lost, so is the leadership, and the
 * next leader decides anew.
 *
 * @param clockMs the time of the log
 */
record FirstEntry(RaftNode raft, PeerChannel peers, LongSupplier clockMs) {

    private static final Logger LOG = LoggerFactory.getLogger(FirstEntry.class);

    /** Submits the entry if there is anything to do. The role thread, after all earlier entries are applied. */
    void submit() {
        List<byte[]> batches = new ArrayList<>();
        peers.history().missingBatch().ifPresent(batches::add);
        if (!batches.isEmpty()) {
            raft.submit(
                    EntryCodec.encodeEntry(clockMs.getAsLong(), batches),
                    outcome -> LOG.debug("the first entry of this leader: {}", outcome));
        }
    }
}
