package io.paddock.store;

import io.paddock.session.SessionTable;
import io.paddock.tree.Bytes;
import io.paddock.tree.StateDigest;
import java.util.Optional;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Snapshot;

/**
 * Recomputes the digest from the records as of one moment, in steps. For one thread. {@link RocksStateStore} ensures that
 * the database is open during each call.
 */
final class DigestCount {

    private static final int STEP_BYTES = 1 << 20;

    /** So that a step of short records takes about as long as one of long records. */
    private static final int RECORD_BYTES = 256;

    private final RocksDB database;
    private final Snapshot moment;
    private final ZnodeCodec codec = new ZnodeCodec();

    /** The keys of long data come first. Those records are read with their znodes. */
    private byte[] next = {KeyLayout.DATA + 1};

    private long digest;
    private long znodes;
    private Optional<String> damage = Optional.empty();
    private boolean isReleased;

    DigestCount(RocksDB database) {
        this.database = database;
        this.moment = database.getSnapshot();
    }

    /** Reads the next records. Returns whether {@link #damage} is final. */
    boolean step() throws RocksDBException {
        try (ReadOptions options = new ReadOptions().setSnapshot(moment).setFillCache(false);
                RocksIterator records = database.newIterator(options);
                LongDataScan longData = new LongDataScan(database, options)) {
            long bytes = 0;
            for (records.seek(next); records.isValid() && damage.isEmpty(); records.next()) {
                next = records.key();
                if (bytes >= STEP_BYTES) {
                    return false;
                }
                bytes += RECORD_BYTES + count(next, records.value(), longData);
            }
            records.status();
            Position position = RocksStateStore.readPosition(database, options);
            if (damage.isEmpty() && position.digest() != digest) {
                damage = Optional.of("its records have the digest " + Long.toHexString(digest) + " instead of "
                        + Long.toHexString(position.digest()) + " after log entry " + position.index());
            }
        } catch (StoreException undecodable) {
            damage = Optional.of(undecodable.getMessage());
        }
        return true;
    }

    /** Returns the number of bytes that were read. Indexes are no part of the digest; long data counts with its znode. */
    private int count(byte[] key, byte[] value, LongDataScan longData) throws RocksDBException {
        if (key[0] == KeyLayout.ZNODE) {
            return value.length + countZnode(KeyLayout.pathOf(key), codec.decodeAll(value), longData);
        }
        if (key[0] == KeyLayout.SESSION) {
            digest += SessionTable.digestOf(SmallRecordCodec.decodeSession(KeyLayout.numberOf(key, Long.BYTES), value));
        } else if (key[0] == KeyLayout.ORIGIN) {
            Origin origin = SmallRecordCodec.decodeOrigin(value);
            int server = (int) KeyLayout.numberOf(key, Integer.BYTES);
            digest += StateDigest.ofOrigin(server, origin.incarnation(), origin.sequence());
        }
        return value.length;
    }

    private int countZnode(String path, CachedZnode found, LongDataScan longData) throws RocksDBException {
        Bytes data = found.hasData() ? found.data() : longData.dataOf(path);
        znodes++;
        digest += StateDigest.ofZnode(path, found.znode());
        if (StateDigest.ofData(data) != found.znode().dataDigest()) {
            damage = Optional.of("the data of the znode with czxid 0x"
                    + Long.toHexString(found.znode().stat().czxid()) + " does not match its digest");
        }
        return data.isNull() ? 0 : data.length();
    }

    long znodes() {
        return znodes;
    }

    Optional<String> damage() {
        return damage;
    }

    /** Lets RocksDB drop replaced records. Does nothing the second time. Any thread. */
    synchronized void release() {
        if (!isReleased) {
            isReleased = true;
            database.releaseSnapshot(moment);
        }
    }
}
