package io.paddock.server.request.write;

/** The Raft log, as seen by the batcher. */
public interface EntryLog {

    /**
     * Appends an entry after all those that were submitted before. Called by one thread at a time, on the leader.
     *
     * @param term the term that this server leads as far as it knows; the log rejects the entry in any other
     * @param done receives the result; called by any thread, must be quick
     */
    void submit(long term, byte[] entry, Done done);

    /** Returns whether the submitted entries only wait for this server to apply them. */
    default boolean hasCommittedAll() {
        return false;
    }

    /** Returns the network's round trip that a write of this server waits for, in ns, or 0 if it is unknown. */
    default long roundTripNanos() {
        return 0;
    }

    /** Receives the result of a submission. */
    interface Done {
        /**
         * Reports the end of a submission.
         *
         * @param wasApplied false if it is unknown whether the entry will be applied
         */
        void done(boolean wasApplied);
    }
}
