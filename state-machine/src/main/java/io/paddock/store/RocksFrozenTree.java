package io.paddock.store;

import io.paddock.tree.Bytes;
import java.util.Arrays;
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
        visit(after, (iterator, options) -> take(iterator, options, taker));
    }

    void readAcls(String after, FrozenTree.AclTaker taker) throws RocksDBException {
        visit(
                after,
                (iterator, options) -> taker.take(
                        KeyLayout.pathOf(iterator.key()),
                        codec.decodeAll(iterator.value()).znode().acl()));
    }

    /** Reads the record at the iterator, and returns whether to continue with the next one. */
    private interface Visitor {
        boolean visit(RocksIterator iterator, ReadOptions options) throws RocksDBException;
    }

    private synchronized void visit(String after, Visitor visitor) throws RocksDBException {
        if (isReleased) {
            throw new StoreException("the frozen tree is closed");
        }
        byte[] last = after.isEmpty() ? FIRST : KeyLayout.ofPath(KeyLayout.ZNODE, after);
        try (Slice bound = new Slice(KeyLayout.endOf(FIRST));
                ReadOptions options = options().setIterateUpperBound(bound);
                RocksIterator iterator = database.newIterator(options)) {
            iterator.seek(last);
            if (iterator.isValid() && Arrays.equals(iterator.key(), last)) {
                iterator.next();
            }
            while (iterator.isValid() && visitor.visit(iterator, options)) {
                iterator.next();
            }
            iterator.status();
        }
    }

    private boolean take(RocksIterator iterator, ReadOptions options, FrozenTree.Taker taker) throws RocksDBException {
        String path = KeyLayout.pathOf(iterator.key());
        CachedZnode found = codec.decodeAll(iterator.value());
        if (found.hasData()) {
            return taker.take(path, found.znode(), found.data());
        }
        byte[] data = database.get(options, KeyLayout.ofPath(KeyLayout.DATA, path));
        return taker.take(path, found.znode(), data == null ? Bytes.NULL : ZnodeCodec.decodeData(data));
    }

    /** Does nothing the second time. */
    synchronized void release() {
        if (!isReleased) {
            isReleased = true;
            database.releaseSnapshot(snapshot);
        }
    }
}
