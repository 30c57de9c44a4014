package io.paddock.store;

import io.paddock.compact.Texts;
import io.paddock.session.Session;
import io.paddock.store.GenerationChain.Live;
import io.paddock.store.GenerationChain.Since;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * A {@link StateStore} that collects published changes in memory and writes them in the background.
 *
 * <p>A lookup searches the generation that is being published, then the one being written, then the cache, then the disk:
 *
 * <pre>
 *   publish ──► current ──► writing ──► disk        (generations; BackgroundWriter)
 *                               └─────► cache ◄──── load
 * </pre>
 *
 * <p>The writer drops a generation only after writing it to disk and adding it to the cache. So the first place that knows a path always
 * has its latest version. The writer and the readers share a lock only for the moment when the generations change.
 */
public final class WriteBehindStore implements StateStore {

    private final Disk disk;
    private final StoreSettings settings;
    private final Memory memory;
    private final GenerationChain chain;
    private final Publisher publisher;
    private final BackgroundWriter writer;
    private volatile long checkpointMs;

    /** The id of the thread that publishes, or -1 before it has. */
    private volatile long applyThreadId = -1;

    private WriteBehindStore(Disk disk, StoreSettings settings, StoreFailureListener listener) {
        this.disk = disk;
        this.settings = settings;
        this.memory = new Memory(settings);
        this.chain = memory.chain();
        this.publisher = new Publisher(memory);
        this.writer = new BackgroundWriter(disk, memory, settings, listener);
    }

    /**
     * Opens the state in {@code directory} at the position where it was last flushed, or creates an empty one.
     *
     * @param listener called once if the disk fails later
     * @throws StoreException if another process has opened it, its format is unknown, or the disk fails
     */
    public static WriteBehindStore open(Path directory, StoreSettings settings, StoreFailureListener listener) {
        return open(RocksStateStore.open(directory, settings), settings, listener);
    }

    static WriteBehindStore open(Disk disk, StoreSettings settings, StoreFailureListener listener) {
        WriteBehindStore store = new WriteBehindStore(disk, settings, listener);
        store.writer.start();
        return store;
    }

    /**
     * Creates a directory to {@link #open} from a checkpoint. The checkpoint does not change and may be deleted later,
     * because both share files by hard links. The directory is complete or missing, even if the machine crashes.
     *
     * @param directory must not exist
     * @throws StoreException if it cannot be created
     */
    public static void restoreFrom(Path checkpoint, Path directory) {
        try {
            CheckpointFiles.restore(checkpoint, directory);
        } catch (IOException e) {
            throw new StoreException(
                    "cannot restore " + directory + " from the checkpoint " + checkpoint + ": " + e, e);
        }
    }

    /**
     * Returns the position of a checkpoint, or of a store that is not open, without changing it.
     *
     * @throws StoreException if there is none, or its format is unknown
     */
    public static Position readPosition(Path checkpoint) {
        return RocksStateStore.readPosition(checkpoint);
    }

    /** Lists the origins in a store that is not open. Fails like {@link #readPosition}. */
    public static void readOrigins(Path directory, OriginRestorer taker) {
        try (RocksStateStore store = RocksStateStore.openToRead(directory)) {
            store.scanOrigins(taker);
        }
    }

    @Override
    public Znode znode(String path) {
        Znode found = memory.znode(chain.live(), path);
        memory.count(CachedZnode.isKnown(found));
        if (CachedZnode.isKnown(found)) {
            return found;
        }
        // No other thread publishes. So everything that is in neither a generation nor the cache is on disk, and does
        // not change.
        long asOf = chain.retiredNumber();
        CachedZnode read = disk.znode(path);
        keep(asOf, path, read);
        return read.znode();
    }

    @Override
    public Bytes data(String path) {
        Bytes found = memory.data(chain.live(), path);
        memory.count(CachedZnode.isHeld(found));
        if (CachedZnode.isHeld(found)) {
            return found;
        }
        long asOf = chain.retiredNumber();
        CachedZnode read = disk.znode(path);
        Bytes data = read.hasData() ? read.data() : disk.data(path);
        keep(asOf, path, CachedZnode.of(read.znode(), data));
        return data;
    }

    private void keep(long asOf, String path, CachedZnode read) {
        chain.runIfLast(asOf, () -> memory.cache().putLoaded(path, read));
    }

    @Override
    public List<String> children(String path) {
        Optional<Texts> names = view().children(path);
        while (names.isEmpty()) {
            Loaded loaded = load(Set.of(new ColdKey(ColdKey.Part.CHILDREN, path)));
            names = view(loaded).flatMap(view -> view.children(path));
        }
        List<String> sorted = new ArrayList<>(names.get().size());
        names.get().forEach(sorted::add);
        sorted.sort(null);
        return sorted;
    }

    @Override
    public void forEachChild(String path, Predicate<String> taker) {
        Optional<Texts> cached = view().children(path);
        if (cached.isEmpty()) {
            new PublishedPaths(disk, chain).forEachChild(path, taker);
            return;
        }
        for (String name : cached.get()) {
            if (!taker.test(name)) {
                return;
            }
        }
    }

    @Override
    public void forEachDescendant(String path, Consumer<String> taker) {
        new PublishedPaths(disk, chain).forEachDescendant(path, taker);
    }

    @Override
    public void stayBehind(LongConsumer awaitDurable) {
        writer.stayBehind(awaitDurable);
    }

    @Override
    public void awaitRoom() {
        if (chain.unwrittenBytes() >= settings.unwrittenBytesMax()) {
            chain.awaitRoom(settings.unwrittenBytesMax());
        }
    }

    @Override
    public void publish(String path, Znode znode, Bytes data) {
        publisher().put(path, znode, data);
    }

    @Override
    public void publish(String path, Znode znode) {
        publisher().put(path, znode);
    }

    @Override
    public void publishRemoval(String path, Znode last) {
        publisher().remove(path, last);
    }

    @Override
    public void publishSession(Session session) {
        publisher().putSession(session.id(), session);
    }

    @Override
    public void publishSessionEnd(long sessionId) {
        publisher().putSession(sessionId, Generation.ENDED);
    }

    @Override
    public void publishOrigin(int server, long incarnation, long sequence) {
        publisher().putOrigin(server, new Origin(incarnation, sequence));
    }

    private Publisher publisher() {
        long thread = Thread.currentThread().threadId();
        if (applyThreadId != thread) {
            applyThreadId = thread;
        }
        return publisher;
    }

    @Override
    public void publishPosition(Position position) {
        Generation generation = chain.open();
        boolean isTaken = generation.end(position);
        if (isTaken || generation.entries() == 1 || generation.isFull(settings)) {
            writer.wake();
        }
    }

    @Override
    public ReadView view() {
        return new MemoryView(memory, chain.live(), LoadedRecords.NOTHING);
    }

    @Override
    public Optional<ReadView> view(Loaded loaded) {
        LoadedRecords records = (LoadedRecords) loaded;
        if (!records.isOf(chain)) {
            return Optional.empty();
        }
        // Read this before the number: if nothing was retired since the load, these generations are complete.
        Live live = chain.live();
        if (chain.retiredNumber() == records.asOf()) {
            return Optional.of(new MemoryView(memory, live, records));
        }
        return chain.since(records.asOf()).map(since -> viewAfter(since, records));
    }

    private ReadView viewAfter(Since since, LoadedRecords records) {
        since.retired().forEach(records::apply);
        records.reached(since.number());
        return new MemoryView(memory, since.live(), records);
    }

    @Override
    public Loaded load(Set<ColdKey> keys, List<ColdKey> ahead, long bytesMax, LoadControl control) {
        return new Loader(disk, memory, new LoadedRecords(chain, chain.pin()), bytesMax, control).load(keys, ahead);
    }

    @Override
    public Loaded loadMore(Loaded earlier, Set<ColdKey> keys, long bytesMax, LoadControl control) {
        if (earlier instanceof LoadedRecords records && records.isOf(chain) && chain.pinAfter(records.asOf())) {
            return new Loader(disk, memory, records, bytesMax, control).load(keys, List.of());
        }
        return load(keys, List.of(), bytesMax, control);
    }

    @Override
    public LoadedPage loadNames(String parent, String after, int limit) {
        return LoadedNames.read(disk, chain, parent, after, limit);
    }

    @Override
    public long countDescendants(String path, LoadControl control) {
        if (Thread.currentThread().threadId() == applyThreadId) {
            return new PublishedPaths(disk, chain).forEachDescendant(path, found -> {});
        }
        writeAll();
        return disk.countDescendants(path, found -> {
            control.step();
            return true;
        });
    }

    /** Waits until all finished entries are written. Not for a thread that is applying an entry. */
    void writeAll() {
        await(writer.submit(() -> {}), "write the applied entries");
    }

    @Override
    public Position written() {
        return writer.flushed();
    }

    @Override
    public void flush() {
        await(writer.submit(writer::flush), "flush the applied entries");
    }

    @Override
    public Position opened() {
        return disk.opened();
    }

    @Override
    public void restoreSessions(Consumer<Session> sessions) {
        disk.scanSessions(sessions);
    }

    @Override
    public void restoreEphemerals(BiConsumer<Long, String> ephemerals) {
        disk.scanEphemerals(ephemerals);
    }

    @Override
    public void restoreUnusable(Consumer<String> paths) {
        disk.scanUnusable(paths);
    }

    @Override
    public void restoreOrigins(OriginRestorer origins) {
        disk.scanOrigins(origins);
    }

    @Override
    public Position checkpoint(Path target) {
        return await(writer.submit(() -> makeCheckpoint(target)), "make the checkpoint " + target);
    }

    @Override
    public FrozenTree freeze() {
        CompletableFuture<FrozenTree> frozen = new CompletableFuture<>();
        await(writer.submit(() -> frozen.complete(disk.freeze())), "freeze the tree");
        return frozen.join();
    }

    @Override
    public double delayMsPerByte() {
        WriteDelay delay = disk.writeDelay();
        return Math.max(delay.isPossible() ? delay.msPerByte(System.nanoTime()) : 0, delayOfUnwritten());
    }

    /** Covers whatever holds up the writer, such as a checkpoint. A third of the room is for writes that are on their way. */
    private double delayOfUnwritten() {
        long busyNanos = writer.busyNanos();
        return busyNanos == 0
                ? 0
                : WriteDelay.ofBuffer(chain.unwrittenBytes(), settings.unwrittenBytesMax() / 3 * 2, busyNanos);
    }

    @Override
    public Footprint footprint() {
        Footprint written = disk.footprint();
        return new Footprint(written.tableBytes(), written.unflushedBytes() + chain.unwrittenBytes());
    }

    @Override
    public boolean rewrite() {
        flush();
        return disk.rewrite();
    }

    @Override
    public void compact(long roomBytes) {
        disk.compact(roomBytes, writer.flushed().dataBytes());
    }

    @Override
    public Optional<String> check(StoreCheck check) {
        return disk.check(check);
    }

    private void makeCheckpoint(Path target) throws IOException {
        long start = System.nanoTime();
        writer.flush();
        disk.checkpoint(target);
        checkpointMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }

    private static Position await(CompletableFuture<Position> done, String what) {
        try {
            return done.get();
        } catch (ExecutionException e) {
            throw new StoreException("cannot " + what + ": " + e.getCause().getMessage(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("interrupted while waiting to " + what, e);
        }
    }

    /** Returns numbers about this store. Thread-safe. */
    public CacheStatistics statistics() {
        return new CacheStatistics(
                memory.hits(),
                memory.misses(),
                memory.cache().bytes() + memory.childSets().bytes(),
                chain.unwrittenZnodes(),
                chain.unwrittenBytes(),
                writer.generations(),
                writer.lastWriteMs(),
                checkpointMs);
    }

    /**
     * Writes all finished entries and releases all resources. A second call has no effect. Waits for calls in other
     * threads; later ones throw {@link StoreException}.
     */
    @Override
    public void close() {
        try {
            writer.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("interrupted while the store was being closed", e);
        }
        disk.close();
    }
}
