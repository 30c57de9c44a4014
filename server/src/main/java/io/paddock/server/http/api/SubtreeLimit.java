package io.paddock.server.http.api;

import java.util.Locale;

/**
 * The size of a subtree that one request may hold in memory.
 *
 * @param bytes the length of its paths, data and ACLs
 * @param remedy what the caller can do with a larger one
 */
record SubtreeLimit(int znodes, long bytes, String remedy) {
    private static final int MIB = 1 << 20;
    private static final int ZNODES_USUAL = 10_000;
    private static final int BYTES_USUAL = 4 * MIB;
    private static final int HEAP_FOR_A_RESTORED_ZNODE = 8 << 10;
    private static final int HEAP_FOR_A_RESTORED_BYTE = 48;
    /** A request must end within minutes, however large the heap is. */
    private static final long HEAP_MAX = 4L << 30;

    /** Returns the limit for a subtree that passes through a request or a reply. */
    static SubtreeLimit usual(String remedy) {
        return new SubtreeLimit(ZNODES_USUAL, BYTES_USUAL, remedy);
    }

    /** Returns the limit for a restore, which stays in the server. Only trusted operators restore, and one at a time. */
    static SubtreeLimit ofRestore(String remedy) {
        long heap = Math.min(HEAP_MAX, Runtime.getRuntime().maxMemory());
        return new SubtreeLimit(
                (int) Math.max(ZNODES_USUAL, heap / HEAP_FOR_A_RESTORED_ZNODE / 1000 * 1000),
                Math.max(BYTES_USUAL, heap / HEAP_FOR_A_RESTORED_BYTE / MIB * MIB),
                remedy);
    }

    Failure exceeded() {
        return tooLong(
                String.format(Locale.ROOT, "the subtree has more than %,d znodes or %d MiB", znodes, bytes / MIB));
    }

    Failure tooLong(String reason) {
        return new Failure(Failure.TOO_LONG, "ReplyTooLong", reason + ", so nothing was changed; " + remedy);
    }
}
