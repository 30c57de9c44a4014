package io.paddock.quota;

import io.paddock.acl.Acl;
import io.paddock.tree.ZnodeOwner;
import java.nio.charset.StandardCharsets;

/**
 * The bytes that a znode takes of a {@linkplain QuotaText#isStrict strict} quota. ZooKeeper counts only the data, so empty
 * znodes with long names or ACLs could fill the disk and the heap. Outcomes of requests depend on these numbers, so
 * changing them requires a new format.
 */
public final class StrictSize {
    /** A stored znode without its path, ACL and data. */
    private static final int ZNODE_BYTES = 100;

    /** The path of an ephemeral, a container or a TTL znode stays in the heap, which is far smaller than the disk. */
    private static final int IN_HEAP_FACTOR = 16;

    private StrictSize() {}

    /** Returns the bytes of a znode with this {@link ZnodeOwner}, without its data. */
    public static long withoutData(String path, long owner, Acl acl) {
        long pathBytes = path.getBytes(StandardCharsets.UTF_8).length;
        boolean isInHeap = ZnodeOwner.kindOf(owner) != ZnodeOwner.Kind.PERSISTENT;
        return ZNODE_BYTES + pathBytes * (isInHeap ? IN_HEAP_FACTOR : 1) + of(acl);
    }

    /** Compares by value, because an ACL that equals {@link Acl#OPEN} becomes that object when it is read from a cache. */
    public static long of(Acl acl) {
        return acl.equalsOpen() ? 0 : acl.heapBytes();
    }
}
