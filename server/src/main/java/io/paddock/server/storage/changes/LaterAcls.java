package io.paddock.server.storage.changes;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.acl.AccessCheck;
import io.paddock.acl.Acl;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * The last ACL of each znode that was closed to some readers after a recorded change. A reader sees a change only if both
 * the ACL of that moment and the last one let it read. For a deleted znode, the last ACL is the one before the deletion.
 *
 * <p>The memory has a limit. Beyond it, the oldest ACL is dropped, and the changes before it must not be read any more.
 *
 * <p>Thread-safe.
 */
final class LaterAcls {

    /** The heap of a restriction without its path and ACL. */
    private static final int RESTRICTION_BYTES = 240;

    private static final Comparator<Restriction> BY_PATH =
            Comparator.<Restriction, String>comparing(one -> one.path).thenComparing(one -> one.at);

    private final long bytesMax;

    @GuardedBy("this")
    private final NavigableSet<Restriction> byPath = new TreeSet<>(BY_PATH);

    @GuardedBy("this")
    private final Set<Restriction> byAge = new LinkedHashSet<>();

    @GuardedBy("this")
    private long bytes;

    private volatile Cursor begin = new Cursor(0, 0);

    /** An ACL that applies to the changes of its znode before it. Compared by identity. */
    private static final class Restriction {
        private final String path;
        private final Cursor at;
        private final Acl acl;
        /** Then later ACLs of this path belong to another znode. */
        private boolean isDeleted;

        Restriction(TreeChange change) {
            this.path = change.path();
            this.at = change.at();
            this.acl = change.readers();
        }

        long bytes() {
            return RESTRICTION_BYTES + 2L * path.length() + acl.heapBytes();
        }
    }

    LaterAcls(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Takes the next change. */
    void note(TreeChange change) {
        if (change.kind() == TreeChange.Kind.ACL_CHANGED || change.kind() == TreeChange.Kind.DELETED) {
            note(new Restriction(change), change.kind());
        }
    }

    private synchronized void note(Restriction next, TreeChange.Kind kind) {
        Restriction last = byPath.lower(next);
        boolean isSameZnode = last != null && last.path.equals(next.path) && !last.isDeleted;
        if (kind == TreeChange.Kind.DELETED) {
            if (isSameZnode) {
                last.isDeleted = true;
            }
            return;
        }
        if (isSameZnode) {
            remove(last);
        }
        if (!AccessCheck.allows(next.acl, Permission.READ, List.of())) {
            byPath.add(next);
            byAge.add(next);
            bytes += next.bytes();
        }
        while (bytes > bytesMax) {
            dropUpTo(byAge.iterator().next().at);
        }
    }

    @GuardedBy("this")
    private void remove(Restriction restriction) {
        byPath.remove(restriction);
        byAge.remove(restriction);
        bytes -= restriction.bytes();
    }

    /** Drops the ACLs up to a place. The changes before it must not be read any more. */
    synchronized void dropUpTo(Cursor place) {
        begin = begin.or(place);
        for (Iterator<Restriction> oldest = byAge.iterator(); oldest.hasNext(); oldest = byAge.iterator()) {
            Restriction next = oldest.next();
            if (place.isBefore(next.at)) {
                return;
            }
            remove(next);
        }
    }

    /** Returns the place after which {@link #readersOf} is right. Check it after using that method. */
    Cursor begin() {
        return begin;
    }

    /** Returns who may see a change. */
    Readers readersOf(TreeChange change) {
        return new Readers(change.readers(), lastAcl(new Restriction(change)));
    }

    private synchronized Acl lastAcl(Restriction change) {
        Restriction later = byPath.higher(change);
        return later != null && later.path.equals(change.path) ? later.acl : Acl.OPEN;
    }

    /** The ACL of a znode at the moment of a change, and its last one. */
    record Readers(Acl then, Acl last) {
        boolean include(List<Identity> identities) {
            return AccessCheck.allows(then, Permission.READ, identities)
                    && AccessCheck.allows(last, Permission.READ, identities);
        }
    }
}
