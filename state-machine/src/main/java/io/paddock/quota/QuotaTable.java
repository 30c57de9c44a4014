package io.paddock.quota;

import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;

/**
 * The published subtrees that have limits. The limits themselves are read from their znodes.
 *
 * <p>Guarded by the publish lock: the apply thread holds it exclusively to change the table, and needs no lock to read
 * it. Other threads hold it shared to read.
 */
public final class QuotaTable {

    /** The memory for each subtree in addition to its path. */
    private static final int ROOT_BYTES = 90;

    private final NavigableSet<String> roots = new TreeSet<>();
    private long heapBytes;

    /** Returns whether there are no quotas. */
    public boolean isEmpty() {
        return roots.isEmpty();
    }

    /** Returns whether {@code root} itself has limits. */
    public boolean hasLimits(String root) {
        return roots.contains(root);
    }

    /** Returns the last subtree that does not follow {@code path} in the order of strings, or an empty text. */
    public String floor(String path) {
        return Objects.requireNonNullElse(roots.floor(path), "");
    }

    /** Returns the first subtree that follows {@code path} in the order of strings, or an empty text. */
    public String higher(String path) {
        return Objects.requireNonNullElse(roots.higher(path), "");
    }

    /** Returns roughly how much memory the table takes. */
    public long heapBytes() {
        return heapBytes;
    }

    /** Returns roughly how much memory a znode at {@code path} adds to the table. */
    public static long heapBytes(String path) {
        return QuotaPaths.isLimits(path) ? ROOT_BYTES + (long) path.length() : 0;
    }

    /** Records that a znode exists. Only for the apply thread, or while the state is opened. */
    public void note(String path) {
        if (QuotaPaths.isLimits(path) && roots.add(QuotaPaths.rootOf(path))) {
            heapBytes += heapBytes(path);
        }
    }

    /** Records the removal of a znode. Only for the apply thread. */
    public void noteRemoval(String path) {
        if (QuotaPaths.isLimits(path) && roots.remove(QuotaPaths.rootOf(path))) {
            heapBytes -= heapBytes(path);
        }
    }
}
