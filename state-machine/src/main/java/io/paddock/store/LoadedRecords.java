package io.paddock.store;

import io.paddock.compact.TextSet;
import io.paddock.store.ChildSets.ChildSet;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.util.HashMap;
import java.util.Map;

/**
 * The records that a load has read from disk, as of the generation {@link #asOf}. Not thread-safe: the loading thread
 * passes it to the reading one.
 */
final class LoadedRecords implements StateStore.Loaded {

    /** Contains nothing. */
    static final LoadedRecords NOTHING = new LoadedRecords(new GenerationChain(), 0);

    private final Map<String, CachedZnode> znodes = new HashMap<>();
    private final Map<String, TextSet> children = new HashMap<>();
    private final GenerationChain chain;
    private long asOf;

    LoadedRecords(GenerationChain chain, long asOf) {
        this.chain = chain;
        this.asOf = asOf;
    }

    /** Returns false if the records are from another store, such as one that a snapshot has replaced. */
    boolean isOf(GenerationChain other) {
        return chain == other;
    }

    long asOf() {
        return asOf;
    }

    void putZnode(String path, Znode znode, Bytes data) {
        znodes.put(path, CachedZnode.of(znode, data));
    }

    void putChildren(String parent, TextSet names) {
        children.put(parent, names);
    }

    CachedZnode znode(String path) {
        return znodes.getOrDefault(path, CachedZnode.UNKNOWN);
    }

    Map<String, CachedZnode> znodes() {
        return znodes;
    }

    /** Returns whether the children of {@code parent} were loaded and are still here. */
    boolean holdsChildren(String parent) {
        return children.containsKey(parent);
    }

    /**
     * Returns the set of the children of {@code parent}, updated with the live generations. Each set can be taken only
     * once, because it is shared from then on.
     */
    ChildSet giveChildren(String parent, GenerationChain.Live live) {
        TextSet names = children.remove(parent);
        live.writing().applyChildChanges(parent, names);
        live.current().applyChildChanges(parent, names);
        return new ChildSet(names);
    }

    /** Applies a generation that was retired after the load. */
    void apply(Generation retired) {
        // A large load meets many generations, so it must not visit all its records for each.
        if (retired.znodes().size() < znodes.size()) {
            for (PendingZnode pending : retired.znodes()) {
                znodes.computeIfPresent(pending.path(), (path, old) -> after(pending, old));
            }
        } else {
            znodes.replaceAll((path, old) -> after(retired.find(path), old));
        }
        children.forEach((parent, names) -> retired.applyChildChanges(parent, names));
    }

    private static CachedZnode after(PendingZnode pending, CachedZnode old) {
        if (pending == PendingZnode.NONE) {
            return old;
        }
        return CachedZnode.of(pending.znode(), pending.hasData() ? pending.data() : old.data());
    }

    /** Records that all generations up to this number have been {@link #apply applied}. */
    void reached(long number) {
        asOf = number;
    }
}
