package io.paddock.store;

import io.paddock.path.ZnodePath;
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
        visit(after, (iterator, longData) -> take(iterator, longData, taker));
    }

    /** The znode, its children and its deeper descendants are three ranges of keys. */
    void readSubtree(String root, FrozenTree.Taker taker) throws RocksDBException {
        Visitor visitor = (iterator, longData) -> take(iterator, longData, taker);
        if (ZnodePath.isRoot(root)) {
            visit("", visitor);
            return;
        }
        byte[] own = KeyLayout.ofPath(KeyLayout.ZNODE, root);
        boolean continues = visit(own, justAfter(own), visitor);
        for (byte[] prefix : List.of(KeyLayout.childrenPrefix(root), KeyLayout.deeperPrefix(root))) {
            continues = continues && visit(prefix, KeyLayout.endOf(prefix), visitor);
        }
    }

    private static byte[] justAfter(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    void readAcls(String after, FrozenTree.AclTaker taker) throws RocksDBException {
        visit(
                after,
                (iterator, longData) -> taker.take(
                        KeyLayout.pathOf(iterator.key()),
                        codec.decode(iterator.value()).acl()));
    }

    /** Reads the record at the iterator, and returns whether to continue with the next one. */
    private interface Visitor {
        boolean visit(RocksIterator iterator, LongDataScan longData) throws RocksDBException;
    }

    private void visit(String after, Visitor visitor) throws RocksDBException {
        byte[] first = after.isEmpty() ? FIRST : justAfter(KeyLayout.ofPath(KeyLayout.ZNODE, after));
        visit(first, KeyLayout.endOf(FIRST), visitor);
    }

    /** Visits the keys from {@code first} on that are less than {@code end}. Returns false if the visitor has stopped. */
    private synchronized boolean visit(byte[] first, byte[] end, Visitor visitor) throws RocksDBException {
        if (isReleased) {
            throw new StoreException("the frozen tree is closed");
        }
        try (Slice bound = new Slice(end);
                ReadOptions options = options().setIterateUpperBound(bound);
                RocksIterator iterator = database.newIterator(options);
                LongDataScan longData = new LongDataScan(database, options)) {
            iterator.seek(first);
            while (iterator.isValid() && visitor.visit(iterator, longData)) {
                iterator.next();
            }
            iterator.status();
            return !iterator.isValid();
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
