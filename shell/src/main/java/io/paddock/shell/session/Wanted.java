package io.paddock.shell.session;

import java.io.Serial;
import java.util.function.IntConsumer;
import java.util.function.Predicate;

/**
 * What a command wants of a subtree.
 *
 * @param depthMax 0 for the root alone, 1 for the root and its children, and so on
 * @param paths rejects the roots of unwanted subtrees
 * @param skipsClosed is asked for each znode that the session may not read. Unless it accepts the path, the read fails
 * @param progress gets the number of znodes so far
 * @param heapBytesMax the memory that the result may take
 */
record Wanted(
        Detail detail,
        int depthMax,
        Predicate<String> paths,
        Predicate<String> skipsClosed,
        IntConsumer progress,
        long heapBytesMax) {
    private static final int ZNODE_BYTES = 400;

    /** Returns an estimate of the memory for a znode without its data. */
    static long heapBytes(int pathLength) {
        return ZNODE_BYTES + 2L * pathLength;
    }

    /** Ends a read whose result would take too much memory. */
    static final class TooLarge extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1L;
    }
}
