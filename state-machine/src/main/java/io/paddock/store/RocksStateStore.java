package io.paddock.store;

import io.paddock.session.Session;
import io.paddock.store.PendingZnode.Prior;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.rocksdb.Checkpoint;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;

/**
 * The state on disk: a RocksDB with one column family and no write-ahead log.
 *
 * <p>Thread-safe as described in {@link Disk}.
 */
final class RocksStateStore implements Disk {

    private final Path directory;
    private final RocksOptions options;
    private final RocksDB database;
    private final Position opened;
    private final ZnodeCodec znodeCodec = new ZnodeCodec();
    private final CompactionThrottle compactionThrottle = new CompactionThrottle(System.nanoTime());
    private final BacklogMeter backlog;
    private volatile WriteDelay writeDelay;
    private final CloseGuard guard;
    private final Set<RocksFrozenTree> frozen = ConcurrentHashMap.newKeySet();

    /** The frozen trees that yield to a rewrite, each with the task that closes it. */
    private final Map<RocksFrozenTree, Runnable> yielding = new ConcurrentHashMap<>();

    private final IntegrityChecker checker;

    private RocksStateStore(Path directory, RocksOptions options, RocksDB database) throws RocksDBException {
        this.directory = directory;
        this.options = options;
        this.database = database;
        this.backlog = new BacklogMeter(database);
        this.writeDelay = WriteDelay.none(options.backlogLimits());
        this.guard = new CloseGuard(directory);
        this.checker = new IntegrityChecker(database, guard);
        this.opened = readPosition(database);
    }

    /**
     * Opens the state in {@code directory}, or creates an empty one.
     *
     * @throws StoreException if another process has opened it, its format is unknown, or the disk fails
     */
    static RocksStateStore open(Path directory, StoreSettings settings) {
        RocksOptions options = RocksOptions.forStore(settings);
        try {
            Files.createDirectories(directory);
            StoreFiles.in(directory).requireCurrent();
            RocksDB database = RocksDB.open(options.options(), directory.toString());
            try {
                prepareFormat(database, options, directory);
                return new RocksStateStore(directory, options, database);
            } catch (RocksDBException | RuntimeException e) {
                database.close();
                throw e;
            }
        } catch (RocksDBException | IOException | RuntimeException e) {
            options.close();
            throw openFailure("open", directory, e);
        }
    }

    /** Opens the state in {@code directory} without changing it. Only reading and closing are possible. */
    static RocksStateStore openToRead(Path directory) {
        RocksOptions options = RocksOptions.forLooking();
        try {
            RocksDB database = RocksDB.openReadOnly(options.options(), directory.toString());
            try {
                byte[] format = database.get(KeyLayout.FORMAT_KEY);
                if (format == null) {
                    throw new StoreException(
                            "the directory " + directory + " holds a database that is not a Paddock store");
                }
                checkFormat(format, directory);
                return new RocksStateStore(directory, options, database);
            } catch (RocksDBException | RuntimeException e) {
                database.close();
                throw e;
            }
        } catch (RocksDBException | RuntimeException e) {
            options.close();
            throw openFailure("read", directory, e);
        }
    }

    private static StoreException openFailure(String verb, Path directory, Exception e) {
        if (e instanceof StoreException known) {
            return known;
        }
        Exception cause = e instanceof RocksDBException rocks ? StoreFiles.explain(directory, rocks) : e;
        String message = String.valueOf(cause.getMessage());
        String problem = message.contains(directory.resolve("LOCK").toString())
                ? "the store " + directory + " is in use by another process, or cannot be locked"
                : "cannot " + verb + " the store " + directory;
        return new StoreException(problem + ": " + message, cause);
    }

    private static void prepareFormat(RocksDB database, RocksOptions options, Path directory) throws RocksDBException {
        byte[] format = database.get(KeyLayout.FORMAT_KEY);
        if (format != null) {
            checkFormat(format, directory);
            if (format[0] < FormatVersion.CURRENT) {
                // Prevents older programs from opening a store that they would not understand later.
                markFormat(database, options);
            }
            return;
        }
        if (!isEmpty(database)) {
            throw new StoreException("the directory " + directory + " holds a database that is not a Paddock store");
        }
        markFormat(database, options);
    }

    private static void markFormat(RocksDB database, RocksOptions options) throws RocksDBException {
        database.put(options.writeOptions(), KeyLayout.FORMAT_KEY, SmallRecordCodec.mark());
        database.flush(options.flushAndWait());
    }

    private static void checkFormat(byte[] format, Path directory) {
        if (format.length == 0) {
            throw new StoreException("the store " + directory + " is damaged: its format record is empty");
        }
        FormatVersion.check(format[0], "store " + directory);
    }

    private static boolean isEmpty(RocksDB database) throws RocksDBException {
        try (RocksIterator iterator = database.newIterator()) {
            iterator.seekToFirst();
            iterator.status();
            return !iterator.isValid();
        }
    }

    /** Returns the position of the state in {@code directory} without changing it. */
    static Position readPosition(Path directory) {
        try (RocksStateStore store = openToRead(directory)) {
            return store.opened();
        }
    }

    private static Position readPosition(RocksDB database) throws RocksDBException {
        try (ReadOptions latest = new ReadOptions()) {
            return readPosition(database, latest);
        }
    }

    static Position readPosition(RocksDB database, ReadOptions moment) throws RocksDBException {
        byte[] value = database.get(moment, KeyLayout.POSITION_KEY);
        return value == null ? Position.START : SmallRecordCodec.decodePosition(value);
    }

    @Override
    public Position opened() {
        return opened;
    }

    @Override
    public CachedZnode znode(String path) {
        return guard.use("read " + path, () -> decode(database.get(KeyLayout.ofPath(KeyLayout.ZNODE, path))));
    }

    private CachedZnode decode(byte[] value) {
        return value == null ? CachedZnode.ABSENT : znodeCodec.decodeAll(value);
    }

    @Override
    public List<CachedZnode> znodes(List<String> paths) {
        List<byte[]> keys = new ArrayList<>(paths.size());
        for (String path : paths) {
            keys.add(KeyLayout.ofPath(KeyLayout.ZNODE, path));
        }
        List<byte[]> values = guard.use("read znodes", () -> values(keys));
        return new AbstractList<>() {
            @Override
            public CachedZnode get(int index) {
                return decode(values.get(index));
            }

            @Override
            public int size() {
                return values.size();
            }
        };
    }

    /**
     * Returns null for each missing key. RocksDB's call for many keys also returns null for a failed read, so the call
     * for one key, which throws, confirms each absence. The Bloom filters usually answer that.
     */
    private List<byte[]> values(List<byte[]> keys) throws RocksDBException {
        List<byte[]> values = new ArrayList<>(database.multiGetAsList(keys));
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i) == null) {
                values.set(i, database.get(keys.get(i)));
            }
        }
        return values;
    }

    @Override
    public Bytes data(String path) {
        CachedZnode found = znode(path);
        if (found.hasData() || !found.znode().exists()) {
            return found.hasData() ? found.data() : Bytes.NULL;
        }
        byte[] value =
                guard.use("read the data of " + path, () -> database.get(KeyLayout.ofPath(KeyLayout.DATA, path)));
        return value == null ? Bytes.NULL : ZnodeCodec.decodeData(value);
    }

    @Override
    public void scanChildren(String path, Consumer<String> names) {
        byte[] prefix = KeyLayout.childrenPrefix(path);
        scan(prefix, KeyLayout.endOf(prefix), iterator -> {
            byte[] key = iterator.key();
            if (key.length > prefix.length) {
                names.accept(KeyLayout.textOf(key, prefix.length));
            }
        });
    }

    @Override
    public List<NamePage.Child> children(String path, String after, int limit) {
        byte[] prefix = KeyLayout.childrenPrefix(path);
        List<NamePage.Child> children = new ArrayList<>();
        scan(KeyLayout.afterChild(path, after), KeyLayout.endOf(prefix), limit, iterator -> {
            String name = KeyLayout.textOf(iterator.key(), prefix.length);
            children.add(new NamePage.Child(name, ZnodeCodec.hasChildren(iterator.value())));
        });
        return children;
    }

    @Override
    public long countDescendants(String path, PathFilter filter) {
        // Uses a single iterator, so everything is read as of one moment. It starts at the first child and ends with
        // the deeper descendants. In between, there may be siblings of the path whose names start with its name.
        byte[] children = KeyLayout.childrenPrefix(path);
        byte[] deeper = KeyLayout.deeperPrefix(path);
        long[] count = {0};
        scan(children, KeyLayout.endOf(deeper), iterator -> {
            byte[] key = iterator.key();
            boolean isBelow = (key.length > children.length && KeyLayout.startsWith(key, children))
                    || KeyLayout.startsWith(key, deeper);
            if (isBelow && filter.counts(KeyLayout.pathOf(key))) {
                count[0]++;
            }
        });
        return count[0];
    }

    @Override
    public void scanSessions(Consumer<Session> sessions) {
        scanKind(
                KeyLayout.SESSION,
                iterator -> sessions.accept(
                        SmallRecordCodec.decodeSession(KeyLayout.numberOf(iterator.key(), 8), iterator.value())));
    }

    @Override
    public void scanEphemerals(BiConsumer<Long, String> ephemerals) {
        scanKind(KeyLayout.EPHEMERAL, iterator -> {
            byte[] key = iterator.key();
            ephemerals.accept(KeyLayout.numberOf(key, 8), KeyLayout.textOf(key, 9));
        });
    }

    @Override
    public void scanUnusable(Consumer<String> paths) {
        scanKind(KeyLayout.UNUSABLE, iterator -> paths.accept(KeyLayout.textOf(iterator.key(), 1)));
    }

    @Override
    public void scanOrigins(StateStore.OriginRestorer origins) {
        scanKind(KeyLayout.ORIGIN, iterator -> {
            Origin origin = SmallRecordCodec.decodeOrigin(iterator.value());
            int server = (int) KeyLayout.numberOf(iterator.key(), 4);
            origins.restore(server, origin.incarnation(), origin.sequence());
        });
    }

    private void scanKind(byte kind, Consumer<RocksIterator> each) {
        byte[] prefix = {kind};
        scan(prefix, KeyLayout.endOf(prefix), each);
    }

    /** Reads all records from a key to another one, which is excluded, as of one moment. */
    private void scan(byte[] from, byte[] to, Consumer<RocksIterator> each) {
        scan(from, to, Integer.MAX_VALUE, each);
    }

    /** Reads at most {@code limit} of these records. */
    private void scan(byte[] from, byte[] to, int limit, Consumer<RocksIterator> each) {
        guard.use("scan", () -> {
            try (Slice bound = new Slice(to);
                    ReadOptions bounded = new ReadOptions(options.readOptions()).setIterateUpperBound(bound);
                    RocksIterator iterator = database.newIterator(bounded)) {
                int read = 0;
                for (iterator.seek(from); iterator.isValid() && read < limit; iterator.next()) {
                    each.accept(iterator);
                    read++;
                }
                iterator.status();
            }
            return null;
        });
    }

    @Override
    public void write(Generation generation) {
        resolvePriors(generation);
        resolveData(generation);
        guard.use("write", () -> {
            try (GenerationEncoder encoder = new GenerationEncoder(generation.size())) {
                WriteBatch batch = encoder.encode(generation);
                database.write(options.writeOptions(), batch);
                paceMerging(Math.toIntExact(batch.getDataSize()));
            }
            return null;
        });
    }

    private void paceMerging(int written) {
        long pace = compactionThrottle.afterWriting(written, measure().firstLevelFiles(), System.nanoTime());
        if (!writeDelay.isNear()) {
            options.pace(pace);
        }
    }

    private RocksBacklog measure() {
        RocksBacklog measured = backlog.measure();
        WriteDelay delay = writeDelay.after(measured, System.nanoTime());
        writeDelay = delay;
        if (delay.isNear()) {
            options.pace(CompactionThrottle.FASTEST);
        }
        return measured;
    }

    @Override
    public void measureBacklog() {
        guard.use("ask", this::measure);
    }

    @Override
    public WriteDelay writeDelay() {
        return writeDelay;
    }

    /**
     * Looks up znodes that were not in memory when a change of them was published: whether they existed, and their
     * owner.
     */
    private void resolvePriors(Generation generation) {
        readBefore(
                generation,
                pending -> pending.prior() == Prior.UNKNOWN,
                (pending, found) -> pending.resolvePrior(found.znode()));
    }

    /** Reads unchanged data that is not in memory but is part of a record that changes. */
    private void resolveData(Generation generation) {
        readBefore(
                generation,
                PendingZnode::lacksData,
                (pending, found) -> pending.keepData(found.hasData() ? found.data() : data(pending.path())));
    }

    /** Reads the stored records of some znodes of a generation, a few at a time. */
    private void readBefore(
            Generation generation, Predicate<PendingZnode> isWanted, BiConsumer<PendingZnode, CachedZnode> taker) {
        List<PendingZnode> wanted =
                generation.znodes().stream().filter(isWanted).toList();
        for (int from = 0; from < wanted.size(); from += ZNODES_AT_ONCE) {
            List<PendingZnode> some = wanted.subList(from, Math.min(wanted.size(), from + ZNODES_AT_ONCE));
            List<CachedZnode> before =
                    znodes(some.stream().map(PendingZnode::path).toList());
            for (int i = 0; i < some.size(); i++) {
                taker.accept(some.get(i), before.get(i));
            }
        }
    }

    @Override
    public long unflushedBytes() {
        return guard.use("ask", () -> database.getLongProperty("rocksdb.cur-size-active-mem-table"));
    }

    @Override
    public void beginFlush() {
        guard.use("flush", () -> {
            // The end of the previous flush must not go unnoticed.
            measure();
            database.flush(options.flushInBackground());
            return null;
        });
    }

    @Override
    public boolean hasFlushed() {
        return guard.use("flush or compact", () -> {
            if (database.getLongProperty("rocksdb.background-errors") > 0) {
                // If the error has stopped RocksDB, it rejects even an empty write with the system's reason.
                try (WriteBatch nothing = new WriteBatch()) {
                    database.write(options.writeOptions(), nothing);
                }
                throw new StoreException(
                        "RocksDB failed to flush or compact in " + directory + "; the file LOG there has details");
            }
            return database.getLongProperty("rocksdb.num-immutable-mem-table") == 0;
        });
    }

    @Override
    public void flush() {
        guard.use("flush", () -> {
            database.flush(options.flushAndWait());
            return null;
        });
    }

    @Override
    public void checkpoint(Path target) throws IOException {
        CheckpointFiles.checkTarget(target);
        Optional<RocksDBException> failure = guard.use("make a checkpoint", () -> linkTo(target));
        if (failure.isPresent()) {
            throw new IOException("RocksDB cannot make the checkpoint " + target, failure.get());
        }
    }

    /** RocksDB creates the checkpoint under a name with {@code .tmp} at its end, and fsyncs it. */
    private Optional<RocksDBException> linkTo(Path target) {
        try (Checkpoint checkpoint = Checkpoint.create(database)) {
            checkpoint.createCheckpoint(target.toString());
            return Optional.empty();
        } catch (RocksDBException e) {
            return Optional.of(e);
        }
    }

    @Override
    public FrozenTree freeze() {
        RocksFrozenTree tree = guard.use("freeze the tree", () -> new RocksFrozenTree(database, znodeCodec));
        frozen.add(tree);
        return new FrozenTree() {
            @Override
            public Position position() {
                return tree.position();
            }

            @Override
            public void read(String after, Taker taker) {
                guard.use("read a frozen tree", () -> {
                    tree.read(after, taker);
                    return null;
                });
            }

            @Override
            public Znode znode(String path) {
                return guard.use("read a frozen tree", () -> tree.znode(path));
            }

            @Override
            public void walk(String root, String after, Visitor visitor) {
                guard.use("read a frozen tree", () -> {
                    tree.walk(root, after, visitor);
                    return null;
                });
            }

            @Override
            public void readAcls(String after, AclTaker taker) {
                guard.use("read a frozen tree", () -> {
                    tree.readAcls(after, taker);
                    return null;
                });
            }

            @Override
            public void yieldToRewrites(Runnable closing) {
                yielding.put(tree, closing);
            }

            @Override
            public void close() {
                // Closing the store has released it already.
                boolean wasOpen = frozen.remove(tree);
                yielding.remove(tree);
                if (wasOpen) {
                    guard.use("close a frozen tree", () -> {
                        tree.release();
                        return null;
                    });
                }
            }
        };
    }

    @Override
    public Footprint footprint() {
        return guard.use(
                "ask",
                () -> new Footprint(
                        database.getLongProperty("rocksdb.live-sst-files-size"),
                        database.getLongProperty("rocksdb.cur-size-all-mem-tables")));
    }

    @Override
    public boolean rewrite() {
        if (!yielding.keySet().containsAll(frozen) || checker.holdsSnapshot()) {
            return false;
        }
        List.copyOf(yielding.values()).forEach(Runnable::run);
        return guard.use("rewrite the tables", () -> {
            options.setUrgent(true);
            try {
                database.compactRange(database.getDefaultColumnFamily(), null, null, options.rewriting());
                return true;
            } finally {
                options.setUrgent(false);
            }
        });
    }

    @Override
    public void compact(long roomBytes, long dataBytes) {
        guard.use("compact", () -> {
            OptionalLong kept =
                    frozen.isEmpty() && !checker.holdsSnapshot() ? OptionalLong.of(dataBytes) : OptionalLong.empty();
            new CompactionStep(database, kept).run(roomBytes, options);
            return null;
        });
    }

    @Override
    public Optional<String> check(StoreCheck check) {
        return checker.check(check);
    }

    @Override
    public void close() {
        options.cancelRewriting();
        guard.close(() -> {
            frozen.forEach(RocksFrozenTree::release);
            frozen.clear();
            checker.release();
            // A running compaction is asked to stop, and notices that only if it is not slowed down.
            options.setUrgent(true);
            database.close();
            options.close();
        });
    }
}
