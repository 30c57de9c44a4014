package io.paddock.store;

import io.paddock.path.ZnodePath;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/** A {@link FrozenTree} on a snapshot of RocksDB. {@link RocksStateStore} ensures that the database is open during each call. */
final class RocksFrozenTree {

    private static final byte[] FIRST = {KeyLayout.ZNODE};

    private final RocksDB database;
    private final ZnodeCodec codec;
    private final Snapshot snapshot;
    private final Position position;
    private boolean isReleased;

    /** Freezes the current state. */
    RocksFrozenTree(RocksDB database, ZnodeCodec codec) throws RocksDBException {
        this.database = database;
        this.codec = codec;
        this.snapshot = database.getSnapshot();
        try (ReadOptions options = options()) {
            this.position = RocksStateStore.readPosition(database, options);
        }
    }

    private ReadOptions options() {
        return new ReadOptions().setSnapshot(snapshot).setFillCache(false);
    }

    Position position() {
        return position;
    }

    void read(String after, FrozenTree.Taker taker) throws RocksDBException {
        visit(after, (iterator, longData) -> advance(iterator, take(iterator, longData, taker)));
    }

    /** The znode, its children and its deeper descendants are three ranges of keys. */
    void walk(String root, String after, FrozenTree.Visitor visitor) throws RocksDBException {
        Visitor steps = (iterator, longData) -> step(iterator, longData, visitor);
        if (ZnodePath.isRoot(root)) {
            visit(after, steps);
            return;
        }
        byte[] own = KeyLayout.ofPath(KeyLayout.ZNODE, root);
        byte[] first = after.isEmpty() ? own : justAfter(KeyLayout.ofPath(KeyLayout.ZNODE, after));
        boolean continues = !after.isEmpty() || visit(own, justAfter(own), steps);
        for (byte[] prefix : List.of(KeyLayout.childrenPrefix(root), KeyLayout.deeperPrefix(root))) {
            byte[] end = KeyLayout.endOf(prefix);
            if (continues && Arrays.compareUnsigned(first, end) < 0) {
                continues = visit(Arrays.compareUnsigned(first, prefix) > 0 ? first : prefix, end, steps);
            }
        }
    }

    private boolean step(RocksIterator iterator, LongDataScan longData, FrozenTree.Visitor visitor) {
        String path = KeyLayout.pathOf(iterator.key());
        CachedZnode found = codec.decodeAll(iterator.value());
        FrozenTree.Step step =
                visitor.visit(path, found.znode(), () -> found.hasData() ? found.data() : dataOf(path, longData));
        if (step instanceof FrozenTree.Step.SkipBelow(String ancestor)) {
            iterator.seek(KeyLayout.endOf(
                    ZnodePath.isChild(path, ancestor)
                            ? KeyLayout.childrenPrefix(ancestor)
                            : KeyLayout.deeperPrefix(ancestor)));
            return true;
        }
        return advance(iterator, step instanceof FrozenTree.Step.Next);
    }

    private static Bytes dataOf(String path, LongDataScan longData) {
        try {
            return longData.dataOf(path);
        } catch (RocksDBException failed) {
            throw new StoreException("cannot read the data of " + path + ": " + failed.getMessage(), failed);
        }
    }

    private static boolean advance(RocksIterator iterator, boolean continues) {
        if (continues) {
            iterator.next();
        }
        return continues;
    }

    synchronized Znode znode(String path) throws RocksDBException {
        requireOpen();
        try (ReadOptions options = new ReadOptions().setSnapshot(snapshot)) {
            byte[] value = database.get(options, KeyLayout.ofPath(KeyLayout.ZNODE, path));
            return value == null ? Znode.ABSENT : codec.decode(value);
        }
    }

    private void requireOpen() {
        if (isReleased) {
            throw new StoreException("the frozen tree is closed");
        }
    }

    private static byte[] justAfter(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    void readAcls(String after, FrozenTree.AclTaker taker) throws RocksDBException {
        visit(
                after,
                (iterator, longData) -> advance(
                        iterator,
                        taker.take(
                                KeyLayout.pathOf(iterator.key()),
                                codec.decode(iterator.value()).acl())));
    }

    /** Reads the record at the iterator, and moves the iterator on. Returns false instead to stop. */
    private interface Visitor {
        boolean visit(RocksIterator iterator, LongDataScan longData) throws RocksDBException;
    }

    private void visit(String after, Visitor visitor) throws RocksDBException {
        byte[] first = after.isEmpty() ? FIRST : justAfter(KeyLayout.ofPath(KeyLayout.ZNODE, after));
        visit(first, KeyLayout.endOf(FIRST), visitor);
    }

    /** Visits the keys from {@code first} on that are less than {@code end}. Returns false if the visitor has stopped. */
    private synchronized boolean visit(byte[] first, byte[] end, Visitor visitor) throws RocksDBException {
        requireOpen();
        try (Slice bound = new Slice(end);
                ReadOptions options = options().setIterateUpperBound(bound);
                RocksIterator iterator = database.newIterator(options);
                LongDataScan longData = new LongDataScan(database, options)) {
            iterator.seek(first);
            boolean continues = true;
            while (continues && iterator.isValid()) {
                continues = visitor.visit(iterator, longData);
            }
            iterator.status();
            return continues;
        }
    }

    private boolean take(RocksIterator iterator, LongDataScan longData, FrozenTree.Taker taker)
            throws RocksDBException {
        String path = KeyLayout.pathOf(iterator.key());
        CachedZnode found = codec.decodeAll(iterator.value());
        return taker.take(path, found.znode(), found.hasData() ? found.data() : longData.dataOf(path));
    }

    /** Does nothing the second time. */
    synchronized void release() {
        if (!isReleased) {
            isReleased = true;
            database.releaseSnapshot(snapshot);
        }
    }
}
