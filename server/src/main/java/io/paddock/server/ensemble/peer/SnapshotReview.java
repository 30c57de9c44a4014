package io.paddock.server.ensemble.peer;

import io.paddock.raft.LogPosition;
import java.io.IOException;

/** Decides from its listing whether a snapshot is worth the transfer. */
@FunctionalInterface
public interface SnapshotReview {

    /** Accepts every snapshot. */
    SnapshotReview NONE = (position, bytes) -> {};

    /**
     * Called before anything is written, in a thread that may block.
     *
     * @param bytes how many have yet to arrive
     * @throws IOException to reject the snapshot; the fetch fails with it
     */
    void check(LogPosition position, long bytes) throws IOException;
}
