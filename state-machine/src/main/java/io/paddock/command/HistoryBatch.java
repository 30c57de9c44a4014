package io.paddock.command;

import java.util.List;

/**
 * The batch that gives a history its identity, a random positive number. It is empty and has a special origin, whose
 * incarnation is that number. Every release applies it like any other batch and keeps it in its store and snapshots, so it
 * needs no {@link EnsembleFormat}. A higher number replaces a lower one.
 */
public final class HistoryBatch {

    /** Its origin. No server has this id. */
    public static final int ORIGIN = Integer.MAX_VALUE - 16;

    /** Stands for the identity of a state that has none. */
    public static final long NONE = 0;

    /** The lowest identity. */
    public static final long MIN = 2;

    private static final long FROM_THE_START = 1;
    private static final int BRANCH_BITS = 40;

    private HistoryBatch() {}

    /** Returns an identity that precedes the first transaction of its history. */
    public static long forNewState(long random) {
        return forUsedState(random) | FROM_THE_START;
    }

    /** Returns an identity for a history that has transactions already. It leaves room for millions of branches. */
    public static long forUsedState(long random) {
        return MIN + ((random >>> 2) & ~FROM_THE_START);
    }

    /** Returns a higher identity for a server that leaves its ensemble with the state. */
    public static long branchOf(long identity, long random) {
        return identity + 2 * (1 + (random >>> (Long.SIZE - BRANCH_BITS)));
    }

    /** Returns whether every state of this history that has a transaction also has an identity. */
    public static boolean isFromTheStart(long identity) {
        return identity >= MIN && (identity & FROM_THE_START) != 0;
    }

    /** Encodes the batch. */
    public static byte[] of(long identity) {
        return CommandCodec.encodeBatch(new Batch(ORIGIN, identity, 1, false, List.of()));
    }
}
