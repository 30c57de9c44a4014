package io.paddock.store;

import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Reads the {@link RocksBacklog} from RocksDB's numbers. Its texts depend on the locale. Only for the writer. */
final class BacklogMeter {

    /** No setting: only tests pretend a backlog, which would take gigabytes of writes. */
    private static final long ADDED_BYTES = Long.getLong("io.paddock.addedBacklogMib", 0) << 20;

    private final RocksDB database;
    private long version = -1;
    private int firstLevelFiles;
    private long firstLevelBytes;
    private long pendingBytes;
    private boolean hasWarned;

    BacklogMeter(RocksDB database) {
        this.database = database;
    }

    /** Returns no backlog if the measurement fails. RocksDB then still slows writes at its own limits. */
    RocksBacklog measure() {
        try {
            return read();
        } catch (RocksDBException | RuntimeException failed) {
            if (!hasWarned) {
                hasWarned = true;
                // Not a constant: the first logger starts the logging of an application that embeds the server.
                System.getLogger(BacklogMeter.class.getName())
                        .log(
                                System.Logger.Level.WARNING,
                                "cannot measure the backlog of the store, so a bulk load may delay other clients: "
                                        + failed + "; report it with this log");
            }
            return RocksBacklog.NONE;
        }
    }

    private RocksBacklog read() throws RocksDBException {
        long current = database.getLongProperty("rocksdb.current-super-version-number");
        if (current != version) {
            measureTables();
            version = current;
        }
        return new RocksBacklog(
                Math.toIntExact(database.getLongProperty("rocksdb.num-immutable-mem-table")),
                database.getLongProperty("rocksdb.cur-size-active-mem-table"),
                firstLevelFiles,
                firstLevelBytes + ADDED_BYTES,
                pendingBytes);
    }

    /** Visits all tables, which change only with the version. */
    private void measureTables() throws RocksDBException {
        LevelMetaData firstLevel = database.getColumnFamilyMetaData().levels().get(0);
        firstLevelFiles = firstLevel.files().size();
        firstLevelBytes = firstLevel.size();
        pendingBytes = database.getLongProperty("rocksdb.estimate-pending-compaction-bytes");
    }
}
