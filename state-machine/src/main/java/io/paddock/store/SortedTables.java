package io.paddock.store;

import java.nio.file.Path;
import java.util.List;
import org.rocksdb.EnvOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/**
 * Writes records with ascending keys straight into table files. That saves the memtable, its flushes and their
 * compaction. For one thread.
 */
final class SortedTables implements AutoCloseable {

    private final RocksDB database;
    private final Path file;
    private final EnvOptions environment;
    private final SstFileWriter writer;

    /** Before compression. A table is open unless this is 0. */
    private long tableBytes;

    /** @param file the name of the unfinished table, on the file system of the database */
    SortedTables(RocksDB database, RocksOptions options, Path file) {
        this.database = database;
        this.file = file;
        // One large fsync at the end would delay those of the Raft log.
        this.environment = new EnvOptions().setBytesPerSync(options.options().bytesPerSync());
        this.writer = new SstFileWriter(environment, options.options());
    }

    void put(byte[] key, byte[] value) throws RocksDBException {
        if (tableBytes == 0) {
            writer.open(file.toString());
        }
        writer.put(key, value);
        tableBytes += (long) key.length + value.length;
        if (tableBytes >= RocksOptions.TABLE_BYTES) {
            endTable();
        }
    }

    /** Moves the records so far into the database. */
    void endTable() throws RocksDBException {
        if (tableBytes > 0) {
            tableBytes = 0;
            writer.finish();
            try (IngestExternalFileOptions moving = new IngestExternalFileOptions().setMoveFiles(true)) {
                database.ingestExternalFile(List.of(file.toString()), moving);
            }
        }
    }

    @Override
    public void close() {
        writer.close();
        environment.close();
    }
}
