package io.paddock.command;

import java.util.List;

/**
 * An entry of the Raft log.
 *
 * @param timeMs the leader's wall clock when it made the entry, in ms since 1970
 * @param steady the same moment on the monotonic clock of the ensemble
 * @param batches in order
 */
public record Entry(long timeMs, SteadyTime steady, List<Batch> batches) {

    public Entry {
        batches = List.copyOf(batches);
    }

    /** Creates an entry without a steady time. */
    public Entry(long timeMs, List<Batch> batches) {
        this(timeMs, SteadyTime.NONE, batches);
    }
}
