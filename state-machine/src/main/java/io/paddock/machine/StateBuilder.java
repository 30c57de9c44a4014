package io.paddock.machine;

import io.paddock.acl.Acl;
import io.paddock.path.ZnodePath;
import io.paddock.session.Session;
import io.paddock.session.SessionTable;
import io.paddock.store.Position;
import io.paddock.store.StateEditor;
import io.paddock.store.StateStore;
import io.paddock.tree.Bytes;
import io.paddock.tree.StateDigest;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Fills an empty store with a tree from elsewhere, as if a single entry had created it. For one thread. Nobody else may
 * read the store until it is closed and opened again.
 */
public final class StateBuilder implements StateEditor {

    private static final int ZNODES_AT_ONCE = 1_000;
    private static final int BYTES_AT_ONCE = 1 << 20;

    private final StateStore store;
    private final long term;
    private final long index;
    private LongConsumer progress = count -> {};
    private long digest;
    private long znodes;
    private long dataBytes;
    private int unfinishedZnodes;
    private long unfinishedBytes;

    /**
     * Starts without writing anything.
     *
     * @param term the term of the entry
     * @param index the index of the entry, at least 0
     */
    public StateBuilder(StateStore store, long term, long index) {
        this.store = store;
        this.term = term;
        this.index = index;
    }

    /**
     * Adds a znode. Its parent must come first, and must count at least one child by then: the store concludes from a count
     * of 0 that no child exists. The exact count may be {@link #replace replaced} later. May wait for the disk.
     */
    public void add(String path, ZnodeStat stat, Acl acl, Bytes data) {
        Znode znode = new Znode(stat, acl, StateDigest.ofData(data));
        store.publish(path, znode, data);
        digest += StateDigest.ofZnode(path, znode);
        znodes++;
        dataBytes += path.length() + (long) stat.dataLength();
        published(path, znode, data.length());
    }

    @Override
    public Znode znode(String path) {
        return store.znode(path);
    }

    @Override
    public Bytes data(String path) {
        return store.data(path);
    }

    /** Replaces the stat of a znode that was added, except for its owner and the length of its data. */
    public void replace(String path, ZnodeStat stat) {
        replace(path, stat, store.znode(path).acl());
    }

    @Override
    public void replace(String path, ZnodeStat stat, Bytes data) {
        Znode before = store.znode(path);
        Znode znode = new Znode(stat, before.acl(), StateDigest.ofData(data));
        store.publish(path, znode, data);
        digest += StateDigest.ofZnode(path, znode) - StateDigest.ofZnode(path, before);
        dataBytes += (long) stat.dataLength() - before.stat().dataLength();
        published(path, znode, data.length());
    }

    /** Replaces the stat and the ACL of a znode that was added, except for its owner and the length of its data. */
    public void replace(String path, ZnodeStat stat, Acl acl) {
        Znode before = store.znode(path);
        Znode znode = new Znode(stat, acl, before.dataDigest());
        store.publish(path, znode);
        digest += StateDigest.ofZnode(path, znode) - StateDigest.ofZnode(path, before);
        published(path, znode, 0);
    }

    /** Removes a znode without children. Its parent must still count it. */
    public void remove(String path) {
        Znode last = store.znode(path);
        store.publishRemoval(path, last);
        digest -= StateDigest.ofZnode(path, last);
        znodes--;
        dataBytes -= path.length() + (long) last.stat().dataLength();
        published(path, last, 0);
    }

    /** Passes the paths of all descendants to {@code taker}, which must not change the state. Reads the disk. */
    public void forEachDescendant(String path, Consumer<String> taker) {
        store.forEachDescendant(path, taker);
    }

    /** Returns the paths of all descendants in a new list. Reads the disk. */
    public List<String> descendants(String path) {
        List<String> paths = new ArrayList<>();
        store.forEachDescendant(path, paths::add);
        return paths;
    }

    /** Adds a session, or replaces {@code before} unless that is {@link Session#ABSENT}. */
    public void putSession(Session session, Session before) {
        store.publishSession(session);
        digest += SessionTable.digestOf(session) - (before.exists() ? SessionTable.digestOf(before) : 0);
        published(ZnodePath.ROOT, Znode.ABSENT, 0);
    }

    /** Removes a session without ephemerals. */
    public void removeSession(Session session) {
        store.publishSessionEnd(session.id());
        digest -= SessionTable.digestOf(session);
        published(ZnodePath.ROOT, Znode.ABSENT, 0);
    }

    /** Returns the {@link StateDigest} so far. */
    public long digest() {
        return digest;
    }

    /** Returns the number of znodes so far. */
    public long znodes() {
        return znodes;
    }

    /** From now on, reports the number of znodes whenever the store gets a portion of changes. */
    public void reportTo(LongConsumer listener) {
        progress = listener;
    }

    @Override
    public void addOrigin(int server, long incarnation, long sequence) {
        store.publishOrigin(server, incarnation, sequence);
        digest += StateDigest.ofOrigin(server, incarnation, sequence);
    }

    /** The store writes finished entries only. */
    private void published(String path, Znode znode, int bytes) {
        unfinishedZnodes++;
        unfinishedBytes += path.length() + znode.acl().heapBytes() + bytes;
        if (unfinishedZnodes == ZNODES_AT_ONCE || unfinishedBytes >= BYTES_AT_ONCE) {
            finish(0, 0);
            store.awaitRoom();
            progress.accept(znodes);
        }
    }

    /** Finishes the state. Later entries get a higher zxid, and a time that is not before {@code timeMs}. */
    public void finish(long zxid, long timeMs) {
        store.publishPosition(new Position(term, index, zxid, timeMs, digest, znodes, dataBytes));
        unfinishedZnodes = 0;
        unfinishedBytes = 0;
    }
}
