package io.paddock.store;

import io.paddock.acl.Acl;
import io.paddock.tree.Bytes;
import io.paddock.tree.StateDigest;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeOwner;
import io.paddock.tree.ZnodeStat;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * A store that one thread fills while nobody else uses it. It keeps no znodes on the heap. After {@link #finish} and
 * {@link #close}, {@link WriteBehindStore} can open the directory; without the former, it is useless.
 *
 * <p>Every method throws {@link StoreException} if the disk fails.
 */
public final class BulkStore implements StateEditor, AutoCloseable {

    private static final long NATIVE_BYTES = 4 << 20;
    private static final int OPEN_FILES_MAX = 32;

    private final Path directory;
    private final RocksOptions options;
    private final RocksDB database;
    private final SortedTables znodeTables;
    private final SortedTables dataTables;
    private final ZnodeCodec codec = new ZnodeCodec();
    private final RecordWriter value = new RecordWriter(256);

    /** These three are relative to the stored position. */
    private long addedDigest;

    private long addedZnodes;
    private long addedDataBytes;

    /** Opens a store that this class has written, or creates an empty one. The parent directory must exist. */
    public BulkStore(Path directory) {
        this.directory = directory;
        options = RocksOptions.forStore(StoreSettings.DEFAULT
                .withRocks(NATIVE_BYTES, NATIVE_BYTES, StoreSettings.DEFAULT.flushMsMax())
                .withOpenFiles(OPEN_FILES_MAX));
        try {
            database = RocksDB.open(options.options(), directory.toString());
        } catch (RocksDBException e) {
            options.close();
            throw failure(e);
        }
        znodeTables = new SortedTables(database, options, directory.resolve("znodes.unfinished"));
        dataTables = new SortedTables(database, options, directory.resolve("data.unfinished"));
    }

    private StoreException failure(RocksDBException e) {
        return new StoreException("cannot fill the store " + directory + ": " + e.getMessage(), e);
    }

    /**
     * Adds a new znode, which must follow the previous one in the order of {@link FrozenTree#read}. Append all znodes
     * first, because every other use of a znode ends the current table files.
     */
    public void append(String path, ZnodeStat stat, Acl acl, Bytes data) {
        Znode znode = new Znode(stat, acl, StateDigest.ofData(data));
        try {
            znodeTables.put(KeyLayout.ofPath(KeyLayout.ZNODE, path), encode(znode, data));
            if (!ZnodeCodec.isShort(data.length())) {
                dataTables.put(KeyLayout.ofPath(KeyLayout.DATA, path), ZnodeCodec.encodeData(data));
            }
        } catch (RocksDBException e) {
            throw failure(e);
        }
        noteAdded(path, znode);
    }

    private byte[] encode(Znode znode, Bytes data) {
        value.clear();
        if (ZnodeCodec.isShort(znode.stat().dataLength())) {
            ZnodeCodec.encode(znode, data, value);
        } else {
            ZnodeCodec.encode(znode, value);
        }
        return value.toArray();
    }

    private void noteAdded(String path, Znode znode) {
        count(path, znode, 1);
        if (znode.stat().owner() != ZnodeOwner.PERSISTENT) {
            write(GenerationEncoder.indexKey(znode.stat().owner(), path), SmallRecordCodec.mark());
        }
    }

    private void count(String path, Znode znode, int sign) {
        addedDigest += sign * StateDigest.ofZnode(path, znode);
        addedZnodes += sign;
        addedDataBytes += sign * (path.length() + (long) znode.stat().dataLength());
    }

    @Override
    public Znode znode(String path) {
        return find(path).znode();
    }

    private CachedZnode find(String path) {
        return read(KeyLayout.ofPath(KeyLayout.ZNODE, path))
                .map(codec::decodeAll)
                .orElse(CachedZnode.ABSENT);
    }

    @Override
    public Bytes data(String path) {
        CachedZnode found = find(path);
        return found.hasData()
                ? found.data()
                : ZnodeCodec.decodeData(
                        read(KeyLayout.ofPath(KeyLayout.DATA, path)).orElseThrow());
    }

    /** Changes a stat, except for its owner and the length of its data. Returns false if the znode does not exist. */
    public boolean change(String path, UnaryOperator<ZnodeStat> change) {
        CachedZnode found = find(path);
        Znode before = found.znode();
        if (before.exists()) {
            Znode znode = before.withStat(change.apply(before.stat()));
            write(KeyLayout.ofPath(KeyLayout.ZNODE, path), encode(znode, found.data()));
            count(path, before, -1);
            count(path, znode, 1);
        }
        return before.exists();
    }

    @Override
    public void replace(String path, ZnodeStat stat, Bytes data) {
        put(path, stat, znode(path).acl(), data);
    }

    /** Adds or replaces a znode, in any order. */
    public void put(String path, ZnodeStat stat, Acl acl, Bytes data) {
        Znode before = znode(path);
        if (before.exists()) {
            forget(path, before);
        }
        Znode znode = new Znode(stat, acl, StateDigest.ofData(data));
        write(KeyLayout.ofPath(KeyLayout.ZNODE, path), encode(znode, data));
        if (!ZnodeCodec.isShort(data.length())) {
            write(KeyLayout.ofPath(KeyLayout.DATA, path), ZnodeCodec.encodeData(data));
        }
        noteAdded(path, znode);
    }

    private void forget(String path, Znode znode) {
        count(path, znode, -1);
        try {
            if (!ZnodeCodec.isShort(znode.stat().dataLength())) {
                database.delete(options.writeOptions(), KeyLayout.ofPath(KeyLayout.DATA, path));
            }
            if (znode.stat().owner() != ZnodeOwner.PERSISTENT) {
                database.delete(
                        options.writeOptions(),
                        GenerationEncoder.indexKey(znode.stat().owner(), path));
            }
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public void addOrigin(int server, long incarnation, long sequence) {
        value.clear();
        SmallRecordCodec.encode(new Origin(incarnation, sequence), value);
        write(KeyLayout.origin(server), value.toArray());
        addedDigest += StateDigest.ofOrigin(server, incarnation, sequence);
    }

    /** Makes all changes durable, with the term, index and time of {@code entry}. Only {@link #close} may follow. */
    public void finish(Position entry, long zxid) {
        Position before = read(KeyLayout.POSITION_KEY)
                .map(SmallRecordCodec::decodePosition)
                .orElse(Position.START);
        Position position = new Position(
                entry.term(),
                entry.index(),
                zxid,
                entry.timeMs(),
                before.digest() + addedDigest,
                before.znodes() + addedZnodes,
                before.dataBytes() + addedDataBytes);
        value.clear();
        SmallRecordCodec.encode(position, value);
        write(KeyLayout.POSITION_KEY, value.toArray());
        write(KeyLayout.FORMAT_KEY, SmallRecordCodec.mark());
        try {
            database.flush(options.flushAndWait());
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    private Optional<byte[]> read(byte[] key) {
        try {
            znodeTables.endTable();
            dataTables.endTable();
            return Optional.ofNullable(database.get(key));
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    private void write(byte[] key, byte[] record) {
        try {
            database.put(options.writeOptions(), key, record);
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public void close() {
        znodeTables.close();
        dataTables.close();
        database.close();
        options.close();
    }
}
