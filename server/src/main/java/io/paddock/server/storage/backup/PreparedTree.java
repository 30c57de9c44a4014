package io.paddock.server.storage.backup;

import io.paddock.backupfile.BackupReader;
import io.paddock.backupfile.InvalidBackupException;
import io.paddock.backupfile.ReadingRules;
import io.paddock.backupfile.ZnodeSequence;
import io.paddock.path.ZnodePath;
import io.paddock.store.BulkStore;
import io.paddock.store.Position;
import io.paddock.store.StateEditor;
import io.paddock.store.WriteBehindStore;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * The part of a restored state that depends only on the upload, on disk. So a server can build it before the log entry
 * of the restore exists, and {@link #complete} it quickly. The completed state belongs to the ensemble's format and must
 * not change. Its files are immutable, and the heap for building them grows only with the quotas.
 *
 * @param directory has the files; the caller creates and deletes it
 * @param savedZxid the last transaction in the backup
 */
public record PreparedTree(Path directory, long savedZxid) {

    private static final String STORE = "store";
    private static final String PARENTS = "parents";
    private static final String EPHEMERALS = "ephemerals";
    private static final String SIZES = "sizes";
    private static final String STRICT_SUMS = "strict-sums";
    private static final long READ_TABLE_BYTES_MAX = 32L << 20;
    private static final int TERM_SHIFT = 32;
    /** 2020-01-01. */
    private static final long CLOCK_BEGIN_MS = 1_577_836_800_000L;
    /** About 1,100 years. A later time is wrong, and must not use up the zxids. */
    private static final long CLOCK_MS_MAX = 1L << 45;
    /** Four million zxids for each second. They stay below 2^53, which a double holds exactly, until the year 2089. */
    private static final int ZXIDS_PER_MS_SHIFT = 12;
    /** More elections than an ensemble has after its last backup. */
    private static final long SKIPPED_TERMS = 1 << 16;

    /** Passes the znodes of a backup on, and returns its zxid. */
    private interface Source {
        long read(BackupReader.Taker taker) throws IOException;
    }

    /**
     * Prepares the current upload, which other servers have verified. No limit of this server applies.
     *
     * @throws InvalidBackupException if the upload is corrupt or missing
     */
    public static PreparedTree of(CurrentTree current, Path directory) throws IOException {
        return build(directory, taker -> {
            try (BackupReader backup = new BackupReader(new UploadedFile(current), ReadingRules.ANY_SIZE)) {
                ZnodeSequence sequence = new ZnodeSequence(backup.number("zxid"), ZnodePath::isLegal);
                backup.read(znode -> {
                    sequence.take(znode);
                    taker.take(znode);
                });
                return backup.number("zxid");
            }
        });
    }

    /**
     * Verifies, measures and prepares the current upload in one pass.
     *
     * @throws InvalidBackupException if this server cannot restore it
     */
    public static PreparedTree verified(CurrentTree current, UploadNeeds needs, Path directory) throws IOException {
        return build(directory, taker -> needs.check(current, directory, taker));
    }

    private static PreparedTree build(Path directory, Source source) throws IOException {
        try (BulkStore store = new BulkStore(directory.resolve(STORE))) {
            QuotaUsage usage = new QuotaUsage(store);
            long savedZxid;
            try (PathFile parents = new PathFile(directory.resolve(PARENTS));
                    PathFile ephemerals = new PathFile(directory.resolve(EPHEMERALS));
                    PathFile sizes = new PathFile(directory.resolve(SIZES))) {
                RestoredTree tree = new RestoredTree(store, usage, parents, ephemerals, sizes);
                savedZxid = source.read(tree::add);
                tree.endGroup();
            }
            PathFile.read(
                    directory.resolve(PARENTS),
                    (path, children) -> changeParent(store, path, stat -> stat.withChildren(children, stat.pzxid())));
            if (usage.hasQuotas()) {
                PathFile.read(directory.resolve(EPHEMERALS), usage::subtract);
                PathFile.read(directory.resolve(SIZES), usage::noteStrictSize);
            }
            usage.writeStrictSizes(directory.resolve(STRICT_SUMS));
            store.finish(Position.START, savedZxid);
            return new PreparedTree(directory, savedZxid);
        }
    }

    private static void changeParent(BulkStore store, String path, UnaryOperator<ZnodeStat> change)
            throws InvalidBackupException {
        if (!store.change(path, change)) {
            throw InvalidBackupException.impossible(path, "has children, but is missing");
        }
    }

    /**
     * Covers the lengths of all files, because RocksDB would open a store whose files are missing or truncated as an
     * earlier state. Writes wait for this, so it leaves most tables of a large tree to their own checksums.
     */
    public long checksum() throws IOException {
        CRC32C checksum = new CRC32C();
        long tableBytes = 0;
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                long length = Files.size(file);
                checksum.update(ByteBuffer.allocate(Long.BYTES).putLong(length).flip());
                if (file.toString().endsWith(".sst")) {
                    tableBytes += length;
                    if (tableBytes > READ_TABLE_BYTES_MAX) {
                        continue;
                    }
                }
                try (InputStream in = new CheckedInputStream(Files.newInputStream(file), checksum)) {
                    in.transferTo(OutputStream.nullOutputStream());
                }
            }
        }
        return checksum.getValue();
    }

    /**
     * Creates the restored store, which shares the prepared table files. In it, all sessions have ended at the same
     * moment, and the configuration is the current one. So are the access rules, except for the parts that only the backup has.
     *
     * @param position the position of {@code current}
     * @param origins adds the origins of the restored state
     * @param target must not exist, and is useless after a failure
     */
    public void complete(CurrentTree current, Position position, Consumer<StateEditor> origins, Path target)
            throws IOException {
        long zxid = zxidAfter(position);
        WriteBehindStore.restoreFrom(directory.resolve(STORE), target);
        try (BulkStore store = new BulkStore(target)) {
            keep(ZnodePath.CONFIG, current, store, zxid);
            for (String path : current.keptRules()) {
                keep(path, current, store, zxid);
            }
            if (current.hasStrictQuotas()) {
                QuotaUsage.subtractStrictSizes(directory.resolve(STRICT_SUMS), store);
            }
            String[] parent = {""};
            PathFile.read(directory.resolve(EPHEMERALS), (path, dataLength) -> {
                if (!ZnodePath.parentOf(path).equals(parent[0])) {
                    parent[0] = ZnodePath.parentOf(path);
                    // Unlike a fault of the backup, this is no outcome that all servers share.
                    if (!store.change(parent[0], stat -> stat.withChildren(stat.numChildren(), zxid))) {
                        throw new IOException("the files in " + directory + " are corrupt");
                    }
                }
            });
            origins.accept(store);
            store.finish(position, zxid);
        }
    }

    /**
     * Returns a zxid beyond all that clients have seen: here, in the ensemble of the backup after it was saved, and in
     * other ensembles that restored it earlier. Only the time orders those, so it becomes the zxid.
     */
    private long zxidAfter(Position current) {
        long ms = Math.min(CLOCK_MS_MAX, Math.max(0, current.timeMs() - CLOCK_BEGIN_MS));
        long byClock = ms << ZXIDS_PER_MS_SHIFT;
        boolean isAheadOfBoth = savedZxid > byClock && savedZxid > current.zxid();
        long elsewhere = isAheadOfBoth ? ((savedZxid >>> TERM_SHIFT) + SKIPPED_TERMS) << TERM_SHIFT : byClock;
        return Math.max(current.zxid(), elsewhere) + 1;
    }

    /** Returns roughly when a tree that has reached this zxid was restored. Each 4,096 later writes add a millisecond. */
    public static long restoreTimeMs(long zxid) {
        return CLOCK_BEGIN_MS + (zxid >>> ZXIDS_PER_MS_SHIFT);
    }

    /** Copies a current znode. Its children are those of the backup, which may lack the znode itself. */
    private static void keep(String path, CurrentTree current, BulkStore store, long zxid)
            throws InvalidBackupException {
        Znode znode = current.znode(path);
        if (znode.exists()) {
            Znode saved = store.znode(path);
            if (!saved.exists()) {
                changeParent(store, ZnodePath.parentOf(path), stat -> stat.withChildCreated(zxid));
            }
            ZnodeStat kept = znode.stat()
                    .withChildren(saved.stat().numChildren(), znode.stat().pzxid());
            store.put(path, kept, znode.acl(), current.data(path));
        }
    }
}
