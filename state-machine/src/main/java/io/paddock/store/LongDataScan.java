package io.paddock.store;

import io.paddock.tree.Bytes;
import java.util.Arrays;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Reads the separate data records during a scan of znodes. Both kinds of keys have the same order, so the next record is
 * usually the wanted one. A lookup would read an index, a filter and a block for each. For one thread.
 */
final class LongDataScan implements AutoCloseable {

    private final RocksIterator records;

    LongDataScan(RocksDB database, ReadOptions options) {
        records = database.newIterator(options);
    }

    /** Returns the data of a znode whose own record has none. */
    Bytes dataOf(String path) throws RocksDBException {
        byte[] key = KeyLayout.ofPath(KeyLayout.DATA, path);
        if (records.isValid()) {
            records.next();
        }
        boolean isFound = isAt(key);
        if (!isFound) {
            records.seek(key);
            isFound = isAt(key);
        }
        return isFound ? ZnodeCodec.decodeData(records.value()) : Bytes.NULL;
    }

    private boolean isAt(byte[] key) throws RocksDBException {
        records.status();
        return records.isValid() && Arrays.equals(records.key(), key);
    }

    @Override
    public void close() {
        records.close();
    }
}
