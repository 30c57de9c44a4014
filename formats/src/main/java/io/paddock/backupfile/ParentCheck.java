package io.paddock.backupfile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that each znode of a {@link ZnodeSequence} has a parent that may have children. Not thread-safe.
 *
 * <p>The groups of siblings arrive in the order of their parents' paths. So a group can hold the parent of a later one
 * only while its own parent's path is a prefix of the current parent's. Those groups form a stack, and each is searched
 * from its first name to its last once. The stack holds a 64-bit hash of each name.
 */
final class ParentCheck implements AutoCloseable {

    private static final long HASH_SEED = 0xcbf29ce484222325L;
    private static final long HASH_FACTOR = 0x9e3779b97f4a7c15L;

    private final PagedLongs names;
    private final List<Group> groups = new ArrayList<>(List.of(new Group(0, 0)));
    /** The path before the last slash of the current siblings. */
    private String parent = "";

    /** Siblings, whose hashes are in {@link #names} before {@code end}. The search continues at {@code next}. */
    private static final class Group {
        private final int parentLength;
        private long next;
        private long end;

        private Group(int parentLength, long begin) {
            this.parentLength = parentLength;
            this.next = begin;
            this.end = begin;
        }
    }

    ParentCheck(Path scratch) {
        names = new PagedLongs(scratch);
    }

    void take(SavedZnode znode) throws IOException {
        String path = znode.path();
        int slash = path.lastIndexOf('/');
        if (slash != parent.length() || !path.startsWith(parent)) {
            beginGroup(path.substring(0, slash));
        }
        if (!znode.isEphemeral()) {
            names.set(top().end++, hashOfName(path));
        }
    }

    private void beginGroup(String next) throws IOException {
        while (!next.regionMatches(0, parent, 0, top().parentLength)) {
            groups.remove(groups.size() - 1);
        }
        if (!exists(next)) {
            throw InvalidBackupException.impossible(next, "has children, but is missing or ephemeral");
        }
        groups.add(new Group(next.length(), top().end));
        parent = next;
    }

    private boolean exists(String path) throws IOException {
        int slash = path.lastIndexOf('/');
        int at = groups.size() - 1;
        while (groups.get(at).parentLength > slash) {
            at--;
        }
        Group siblings = groups.get(at);
        long wanted = hashOfName(path);
        for (; siblings.parentLength == slash && siblings.next < siblings.end; siblings.next++) {
            if (names.get(siblings.next) == wanted) {
                return true;
            }
        }
        return false;
    }

    private Group top() {
        return groups.get(groups.size() - 1);
    }

    private static long hashOfName(String path) {
        long hash = HASH_SEED;
        for (int at = path.lastIndexOf('/') + 1; at < path.length(); at++) {
            hash = (hash ^ path.charAt(at)) * HASH_FACTOR;
            hash ^= hash >>> Integer.SIZE;
        }
        return hash;
    }

    @Override
    public void close() throws IOException {
        names.close();
    }
}
