package io.paddock.server.ensemble.admission;

/** The rules for cluster IDs, see docs/internals/admission.md#cluster-ids. */
public final class ClusterId {
    /** Stands for data without an ID and without transactions. */
    public static final long NONE = 0;

    /** Stands for data with transactions but no ID yet: an import, or data of a release before 0.3.0. */
    public static final long UNNAMED = 1;

    private static final long LOWEST = 2;
    private static final long FROM_THE_START = 1;
    private static final int BRANCH_BITS = 40;

    private ClusterId() {}

    /** Returns whether this is a real ID. */
    public static boolean isNamed(long id) {
        return id >= LOWEST;
    }

    /** Returns whether two values prove that their servers belong to different ensembles. */
    public static boolean differ(long one, long other) {
        long lower = Math.min(one, other);
        long higher = Math.max(one, other);
        return lower == UNNAMED ? isFromTheStart(higher) : lower != NONE && lower != higher;
    }

    /** Returns whether the ID preceded the first transaction, so that every state with a transaction has it. */
    public static boolean isFromTheStart(long id) {
        return isNamed(id) && (id & FROM_THE_START) != 0;
    }

    /** Returns a new, higher ID for data that has this value now. A first ID leaves room for millions of later ones. */
    public static long after(long id, long random) {
        if (isNamed(id)) {
            return id + 2 * (1 + (random >>> (Long.SIZE - BRANCH_BITS)));
        }
        long first = LOWEST + ((random >>> 2) & ~FROM_THE_START);
        return id == UNNAMED ? first : first | FROM_THE_START;
    }

    /** Returns the value for people. */
    public static String text(long id) {
        return id == UNNAMED ? "from an earlier release" : Long.toHexString(id);
    }
}
