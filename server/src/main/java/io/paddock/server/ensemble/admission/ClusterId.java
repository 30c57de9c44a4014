package io.paddock.server.ensemble.admission;

import io.paddock.command.HistoryBatch;

/** The rules for cluster IDs, see docs/decisions/0016-histories.md. */
public final class ClusterId {
    /** Stands for data without an ID and without transactions. */
    public static final long NONE = HistoryBatch.NONE;

    /** Stands for data with transactions but no ID yet: an import, or data of a release before 0.3.0. */
    public static final long UNNAMED = 1;

    private ClusterId() {}

    /** Returns whether this is a real ID. */
    public static boolean isNamed(long id) {
        return id >= HistoryBatch.MIN;
    }

    /** Returns whether two values prove that their servers belong to different ensembles. */
    public static boolean differ(long one, long other) {
        long lower = Math.min(one, other);
        long higher = Math.max(one, other);
        return lower == UNNAMED ? HistoryBatch.isFromTheStart(higher) : lower != NONE && lower != higher;
    }

    /** Returns a new ID for data that has this value now. */
    public static long after(long id, long random) {
        if (isNamed(id)) {
            return HistoryBatch.branchOf(id, random);
        }
        return id == UNNAMED ? HistoryBatch.forUsedState(random) : HistoryBatch.forNewState(random);
    }

    /** Returns the value for people. */
    public static String text(long id) {
        return id == UNNAMED ? "from an earlier release" : Long.toHexString(id);
    }
}
