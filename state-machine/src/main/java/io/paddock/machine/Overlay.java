package io.paddock.machine;

import io.paddock.acl.Acl;
import io.paddock.path.ZnodePath;
import io.paddock.store.StateStore;
import io.paddock.tree.Bytes;
import io.paddock.tree.StateDigest;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The tree as the requests of an entry see it: the published state with the changes of earlier requests in the same
 * entry. Only for the apply thread.
 *
 * <p>Each request is a step. The step begins, makes changes, and then either ends with a list of writes to publish, or
 * is rolled back.
 */
final class Overlay {

    /** A larger table is released after the entry that needed it. */
    private static final int ROOM_KEPT = 1 << 14;

    private static final Comparator<Pending> PARENTS_FIRST = Comparator.comparingInt(pending -> pending.path.length());

    private final StateStore store;
    private final CostMeter meter;
    private Map<String, Pending> pendings = new HashMap<>();
    private final List<Pending> touched = new ArrayList<>();
    private long step;
    private long digest;
    private long znodes;
    private long dataBytes;

    Overlay(StateStore store, CostMeter meter) {
        this.meter = meter;
        this.store = store;
    }

    /** Sets the running totals. */
    void restore(long restoredDigest, long restoredZnodes, long restoredDataBytes) {
        digest = restoredDigest;
        znodes = restoredZnodes;
        dataBytes = restoredDataBytes;
    }

    long digest() {
        return digest;
    }

    long znodes() {
        return znodes;
    }

    long dataBytes() {
        return dataBytes;
    }

    /** Adds a change outside the tree to the digest. */
    void addToDigest(long change) {
        digest += change;
    }

    /** Forgets the entry's changes after they are published. */
    void clear() {
        if (pendings.size() > ROOM_KEPT) {
            pendings = new HashMap<>();
        } else {
            pendings.clear();
        }
    }

    /**
     * Returns a znode that the request names, or its parent. The path may be invalid; then the znode does not exist.
     */
    Pending find(String path) {
        Pending pending = pendings.get(path);
        if (pending == null) {
            pending = load(path);
            meter.addListed(Cost.ofZnode(path));
        }
        if (pending.isFirstLookOf(step)) {
            meter.addReached(Cost.ofAcl(pending.znode().acl()));
        }
        return pending;
    }

    /** Like {@link #find}, for a znode that the request reaches without naming it. */
    Pending reach(String path) {
        return reach(path, 0);
    }

    /** @param costAgain the cost if the request has looked at the znode before */
    private Pending reach(String path, long costAgain) {
        Pending pending = pendings.get(path);
        if (pending == null) {
            pending = load(path);
        }
        meter.addReached(
                pending.isFirstLookOf(step)
                        ? Cost.ofZnode(path) + Cost.ofAcl(pending.znode().acl())
                        : costAgain);
        return pending;
    }

    private Pending load(String path) {
        Pending pending = new Pending(path, ZnodePath.isLegal(path) ? store.znode(path) : Znode.ABSENT);
        pendings.put(path, pending);
        return pending;
    }

    /** Returns the data of an existing znode. */
    Bytes dataOf(Pending pending) {
        meter.addReached(pending.znode().stat().dataLength());
        return pending.hasDataInStore() ? store.data(pending.path) : pending.data();
    }

    /**
     * Returns the children of an existing znode, ordered by name. Searches the znodes of this entry only if the entry
     * created or deleted children. Returns only some of them if the request exceeds its cost.
     */
    List<Pending> children(Pending parent) {
        List<Pending> children = new ArrayList<>();
        for (String path : storedChildren(parent.path)) {
            // A multi can delete and create the same parent many times, and each deletion lists its stored children.
            Pending child = reach(path, Cost.ofZnode(path));
            if (meter.isRequestOver()) {
                return children;
            }
            if (child.exists()) {
                children.add(child);
            }
        }
        if (children.size() < parent.znode().stat().numChildren() && !meter.isRequestOver()) {
            children.clear();
            forEach(pending -> {
                if (pending.exists() && ZnodePath.isChild(pending.path, parent.path)) {
                    children.add(reach(pending.path));
                }
            });
            children.sort(Comparator.comparing(pending -> pending.path));
        }
        return children;
    }

    /**
     * Returns the sorted paths, or none if they alone exceed the cost of the request. The store passes them in any
     * order, so neither the result nor the cost may depend on which ones came first.
     */
    private List<String> storedChildren(String parent) {
        List<String> paths = new ArrayList<>();
        long[] left = {meter.requestLeft()};
        store.forEachChild(parent, name -> {
            String path = ZnodePath.child(parent, name);
            paths.add(path);
            left[0] -= Cost.ofZnode(path);
            return left[0] >= 0;
        });
        if (left[0] < 0) {
            meter.addReached(Cost.REQUEST_MAX + 1);
            return new ArrayList<>();
        }
        paths.sort(null);
        return paths;
    }

    void create(Pending place, ZnodeStat stat, Acl acl, Bytes data) {
        meter.addListed(Cost.ofAcl(acl));
        become(place, new Znode(stat, acl, StateDigest.ofData(data)), data);
    }

    void replace(Pending pending, Znode znode) {
        if (pending.become(znode, step)) {
            touched.add(pending);
        }
    }

    void replace(Pending pending, ZnodeStat stat, Bytes data) {
        become(pending, new Znode(stat, pending.znode().acl(), StateDigest.ofData(data)), data);
    }

    void remove(Pending pending) {
        become(pending, Znode.ABSENT, Bytes.NULL);
    }

    private void become(Pending pending, Znode znode, Bytes data) {
        if (pending.become(znode, data, step)) {
            touched.add(pending);
        }
    }

    void beginStep() {
        step++;
        touched.clear();
    }

    /** Rolls back the step. */
    void rollBack() {
        for (int i = 0; i < touched.size(); i++) {
            touched.get(i).rollBack();
        }
        touched.clear();
    }

    /**
     * Ends the step and returns its writes. Deleted children come before their parents, and created children after
     * them.
     */
    List<Write> endStep() {
        if (touched.isEmpty()) {
            return new ArrayList<>();
        }
        if (touched.size() > 2) {
            touched.sort(PARENTS_FIRST);
        }
        List<Write> writes = new ArrayList<>(touched.size());
        for (int i = touched.size() - 1; i >= 0; i--) {
            Pending pending = touched.get(i);
            if (isGone(pending)) {
                writes.add(new Write(Write.Kind.REMOVE, pending.path, pending.before(), Bytes.NULL));
            }
        }
        for (int i = 0; i < touched.size(); i++) {
            Pending pending = touched.get(i);
            if (pending.exists()) {
                boolean isData = pending.hasOtherData();
                writes.add(new Write(
                        isData ? Write.Kind.PUT : Write.Kind.PUT_STAT,
                        pending.path,
                        pending.znode(),
                        isData ? pending.data() : Bytes.NULL));
            }
            sum(pending);
        }
        return writes;
    }

    /** Returns whether the znode that existed before the step is gone. There may be a new one at the same path. */
    private static boolean isGone(Pending pending) {
        if (!pending.before().exists()) {
            return false;
        }
        return !pending.exists()
                || pending.znode().stat().czxid() != pending.before().stat().czxid();
    }

    private void sum(Pending pending) {
        digest += pending.digestChange();
        Znode before = pending.before();
        Znode after = pending.znode();
        if (before.exists()) {
            znodes--;
            dataBytes -= pending.path.length() + (long) before.stat().dataLength();
        }
        if (after.exists()) {
            znodes++;
            dataBytes += pending.path.length() + (long) after.stat().dataLength();
        }
    }

    /** Passes every znode that the entry has looked at to {@code taker}. */
    void forEach(Consumer<Pending> taker) {
        meter.addReached(pendings.size());
        pendings.values().forEach(taker);
    }
}
