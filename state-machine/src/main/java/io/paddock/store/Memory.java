package io.paddock.store;

import io.paddock.path.ZnodePath;
import io.paddock.store.ChildSets.ChildSet;
import io.paddock.store.GenerationChain.Live;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.util.concurrent.atomic.LongAdder;

/**
 * Everything in memory, and the order of lookups: first the live generations, newest first, then the cache, then the
 * set of the parent's children.
 *
 * <p>For threads that hold the publish lock, and for the apply thread. Callers pass the live generations as an
 * argument: several lookups for the same read, and a load that belongs to it, must use the same ones.
 */
final class Memory {

    private final GenerationChain chain = new GenerationChain();
    private final ZnodeCache cache;
    private final ChildSets childSets;
    private final LongAdder hits = new LongAdder();
    private final LongAdder misses = new LongAdder();

    Memory(StoreSettings settings) {
        cache = new ZnodeCache(settings.cacheBytesMax());
        childSets = new ChildSets(settings.childSetBytesMax());
    }

    GenerationChain chain() {
        return chain;
    }

    ZnodeCache cache() {
        return cache;
    }

    ChildSets childSets() {
        return childSets;
    }

    /** Returns the znode, {@link Znode#ABSENT} if it does not exist, or {@link CachedZnode#NO_ZNODE} if unknown. */
    Znode znode(Live live, String path) {
        Znode held = held(live, path);
        return !CachedZnode.isKnown(held) && isAbsentByParent(live, path) ? Znode.ABSENT : held;
    }

    /** Like {@link #znode}, but uses only the records of this path. */
    Znode held(Live live, String path) {
        PendingZnode pending = pending(live, path);
        return pending == PendingZnode.NONE ? cache.znode(path) : pending.znode();
    }

    /** Returns the newest record of this path. It may lack data that {@link #data} finds in an older one. */
    CachedZnode newest(Live live, String path) {
        PendingZnode pending = pending(live, path);
        if (pending == PendingZnode.NONE) {
            return cache.find(path);
        }
        return CachedZnode.of(pending.znode(), pending.hasData() ? pending.data() : CachedZnode.NO_DATA);
    }

    private static PendingZnode pending(Live live, String path) {
        PendingZnode pending = live.current().find(path);
        return pending == PendingZnode.NONE ? live.writing().find(path) : pending;
    }

    /** Returns whether the parent's children prove that the znode does not exist. */
    private boolean isAbsentByParent(Live live, String path) {
        if (ZnodePath.isRoot(path)) {
            return false;
        }
        String parent = ZnodePath.parentOf(path);
        ChildSet siblings = childSets.find(parent);
        return siblings == ChildSet.UNKNOWN
                ? hasNoChildren(held(live, parent))
                : !siblings.contains(ZnodePath.nameOf(path));
    }

    /** Returns whether a znode has no children as far as it is known. */
    static boolean hasNoChildren(Znode znode) {
        return CachedZnode.isKnown(znode) && znode.stat().numChildren() == 0;
    }

    /** Returns the data of an existing znode, or {@link CachedZnode#NO_DATA} if it is not in memory. */
    Bytes data(Live live, String path) {
        PendingZnode newest = live.current().find(path);
        if (newest.hasData()) {
            return newest.data();
        }
        PendingZnode older = live.writing().find(path);
        return older.hasData() ? older.data() : cache.data(path);
    }

    /** Counts a lookup. */
    void count(boolean isHit) {
        (isHit ? hits : misses).increment();
    }

    long hits() {
        return hits.sum();
    }

    long misses() {
        return misses.sum();
    }
}
