package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogPosition;

/**
 * Records that the voters have continued from a log that may lack acknowledged writes.
 *
 * @param from the end of that log
 * @param atMs when, in ms since 1970
 */
public record Rollback(LogPosition from, long atMs) {
    /** The ensemble skips so many terms, so that no new entry has the term and index of a lost one. */
    private static final long SKIPPED_TERMS = 1_000;

    /** Returns the last skipped term. */
    long term() {
        return from.term() + SKIPPED_TERMS;
    }

    /** Returns whether a log that ends here has entries that the ensemble has lost. */
    boolean hasLost(LogPosition last) {
        return from.isBefore(last) && last.term() <= term();
    }
}
