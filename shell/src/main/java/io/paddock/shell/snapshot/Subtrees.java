package io.paddock.shell.snapshot;

import io.paddock.backupfile.SavedZnode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the largest subtrees among the upper levels of a tree, in a limited amount of memory. */
public final class Subtrees {
    private static final int LEVELS = 3;
    private static final int COUNTED_MAX = 100_000;

    private final Map<String, long[]> sizes = new HashMap<>();

    /**
     * A subtree.
     *
     * @param path its root
     * @param znodes the number of znodes, its root included
     * @param bytes the length of their data
     */
    public record Subtree(String path, long znodes, long bytes) {}

    /** Counts a znode. Beyond {@value #COUNTED_MAX} subtrees, it counts for those only that are known. */
    public void add(SavedZnode znode) {
        String path = znode.path();
        int end = 0;
        for (int level = 0; level < LEVELS && end < path.length() && path.length() > 1; level++) {
            int next = path.indexOf('/', end + 1);
            end = next < 0 ? path.length() : next;
            String root = path.substring(0, end);
            long[] size =
                    sizes.size() < COUNTED_MAX ? sizes.computeIfAbsent(root, any -> new long[2]) : sizes.get(root);
            if (size != null) {
                size[0]++;
                size[1] += znode.length();
            }
        }
    }

    /** Returns the largest subtrees by bytes, then by number of znodes. */
    public List<Subtree> largest(int count) {
        return sizes.entrySet().stream()
                .map(entry -> new Subtree(entry.getKey(), entry.getValue()[0], entry.getValue()[1]))
                .sorted(Comparator.comparingLong(Subtree::bytes)
                        .thenComparingLong(Subtree::znodes)
                        .reversed()
                        .thenComparing(Subtree::path))
                .limit(count)
                .toList();
    }
}
