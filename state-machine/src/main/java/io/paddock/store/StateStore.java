package io.paddock.store;

import io.paddock.session.Session;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Stores the replicated state, in memory with a limit and on disk.
 *
 * <p>It has three kinds of callers, which share a publish lock that belongs to the server:
 *
 * <ul>
 * <li>The apply thread decides without a lock: {@link #znode}, {@link #data}, {@link #awaitRoom}. These may read or
 * wait for the disk.
 * <li>The apply thread publishes while it holds the lock exclusively: the {@code publish} methods, which only change
 * memory and cannot fail. {@link #publishPosition} ends an entry. Only complete entries are written to disk.
 * <li>Readers hold the lock shared: {@link #view()}. If something is missing, a thread that may wait {@link #load
 * loads} it without a lock, and the reader continues with {@link #view(Loaded)}.
 * </ul>
 *
 * <p>A background writer merges the published changes by key and writes them in one atomic step, together with their
 * position. If the disk fails, the store notifies its listener, and the process must stop.
 */
public interface StateStore extends AutoCloseable {

    /** The result of {@link #load}, which is valid until a part of it changes. */
    interface Loaded {

        /** Returns 0 if the records were loaded. Otherwise they exceed the limit of the load, and need at least this much. */
        default long bytesNeeded() {
            return 0;
        }
    }

    /** The result of {@link #loadNames}. */
    interface LoadedPage {
        /**
         * Returns the published children. Empty if the page is out of date, so that the caller must load it again. The caller
         * must hold the publish lock.
         */
        Optional<NamePage> current();
    }

    /**
     * Returns the published znode, or {@link Znode#ABSENT}. Only for the apply thread, without a lock; may read the
     * disk.
     */
    Znode znode(String path);

    /**
     * Returns the published data of an existing znode. Only for the apply thread, without a lock; may read the disk.
     */
    Bytes data(String path);

    /**
     * Returns the published names of the children, sorted. Only for the apply thread, without a lock; reads the disk.
     */
    List<String> children(String path);

    /**
     * Passes the published names of the children to {@code taker}, in any order, until that returns false. Holds few of
     * them at a time. Only for the apply thread, without a lock; reads the disk.
     */
    void forEachChild(String path, Predicate<String> taker);

    /** Passes the published paths of all descendants to {@code taker}, in any order. Otherwise like {@link #forEachChild}. */
    void forEachDescendant(String path, Consumer<String> taker);

    /**
     * From now on, writes the changes up to an entry only after {@code awaitDurable} has returned for its index. If that
     * throws, the store fails.
     */
    void stayBehind(LongConsumer awaitDurable);

    /** Waits while too many published changes are not written. Only for the apply thread, without a lock. */
    void awaitRoom();

    /** Returns how long a client must wait after writing, which is 0 while the disk keeps up. Any thread; never waits or fails. */
    double delayMsPerByte();

    /**
     * Creates a znode, or replaces it and its data. If a transaction deletes a znode and creates it again, this may be
     * published as a replacement.
     *
     * <p>The records of a transaction may be published in any order. After the last one, before others can read, each
     * parent's {@code numChildren} must match its children.
     */
    void publish(String path, Znode znode, Bytes data);

    /**
     * Replaces an existing znode, or one that was published in the same transaction. Its data and owner do not change.
     */
    void publish(String path, Znode znode);

    /**
     * Removes the znode.
     *
     * @param last its last state
     */
    void publishRemoval(String path, Znode last);

    /** Adds or replaces a session. */
    void publishSession(Session session);

    /** Removes a session. */
    void publishSessionEnd(long sessionId);

    /** Sets the last applied batch of a server. */
    void publishOrigin(int server, long incarnation, long sequence);

    /** Ends an entry. Everything that was published since the last call belongs to this position. */
    void publishPosition(Position position);

    /** Returns a view of memory. The caller must hold the publish lock while using it. */
    ReadView view();

    /**
     * Returns a view of memory and of loaded records. Empty if these are out of date, so that the caller must load them
     * again. Use a {@link Loaded} in one thread at a time and for one read only, because each set of children can be
     * taken once.
     *
     * <p>If something is still missing, the caller must load everything that was missing so far, because memory may
     * have evicted a part of it.
     */
    Optional<ReadView> view(Loaded loaded);

    /** Loads what a read needs. Without a lock; reads the disk. */
    default Loaded load(Set<ColdKey> keys) {
        return load(keys, List.of());
    }

    /**
     * Like {@link #load(Set)}.
     *
     * @param ahead znodes and data that will be needed next; the small ones are loaded into the cache
     */
    default Loaded load(Set<ColdKey> keys, List<ColdKey> ahead) {
        return load(keys, ahead, Long.MAX_VALUE);
    }

    /**
     * Like {@link #load(Set, List)}, see {@link Loaded#bytesNeeded}.
     *
     * @param bytesMax the limit for ACLs and names of children, whose length the caller cannot know before
     */
    default Loaded load(Set<ColdKey> keys, List<ColdKey> ahead, long bytesMax) {
        return load(keys, ahead, bytesMax, LoadControl.NONE);
    }

    /** Like {@link #load(Set, List, long)}, for a caller that follows the load. */
    Loaded load(Set<ColdKey> keys, List<ColdKey> ahead, long bytesMax, LoadControl control);

    /**
     * Like {@link #load(Set, List, long)}, but does not read the znodes and data again that an earlier load has, unless
     * that is out of date.
     *
     * @param earlier must not be used afterwards
     * @param keys include those of the earlier load
     */
    default Loaded loadMore(Loaded earlier, Set<ColdKey> keys, long bytesMax) {
        return loadMore(earlier, keys, bytesMax, LoadControl.NONE);
    }

    /** Like {@link #loadMore(Loaded, Set, long)}, for a caller that follows the load. */
    Loaded loadMore(Loaded earlier, Set<ColdKey> keys, long bytesMax, LoadControl control);

    /**
     * Loads some children of {@code parent}. The time does not depend on the number of its children. Without
     * a lock; reads the disk.
     *
     * @param after the last name of the previous page, or empty for the first one
     * @param limit how many children to read from disk; changes that are not on disk may add some
     */
    LoadedPage loadNames(String parent, String after, int limit);

    /**
     * Returns the number of descendants of {@code path} at some moment of this call. Without a lock; reads the disk.
     * The apply thread may call it within an entry. Other threads wait for the end of the entry in progress.
     */
    default long countDescendants(String path) {
        return countDescendants(path, LoadControl.NONE);
    }

    /** Like {@link #countDescendants(String)}, for a caller that follows the count. */
    long countDescendants(String path, LoadControl control);

    /** Returns the position to which the state would return after a crash at this moment. */
    Position written();

    /** Waits until all finished entries would survive a crash. Without a lock; the apply thread may call it between entries. */
    void flush();

    /** Returns the position of the state when it was opened. */
    Position opened();

    /** Passes every session on disk to {@code sessions}, at startup. */
    void restoreSessions(Consumer<Session> sessions);

    /**
     * Passes every ephemeral on disk with its session to {@code ephemerals}, at startup, ordered by session and path.
     */
    void restoreEphemerals(BiConsumer<Long, String> ephemerals);

    /** Passes every container and TTL znode on disk to {@code paths}, at startup, ordered by path. */
    void restoreUnusable(Consumer<String> paths);

    /** Passes the last batch of every server to {@code origins}, at startup. */
    void restoreOrigins(OriginRestorer origins);

    /** Receives the last batch of a server. */
    interface OriginRestorer {
        void restore(int server, long incarnation, long sequence);
    }

    /**
     * Writes everything that was published before this call, and creates a copy of the state in {@code target}, which
     * must not exist. The copy uses hard links, so its cost does not depend on the size of the tree. Thread-safe except
     * for the apply thread, which continues meanwhile. The contents are durable when this method returns, but the name
     * {@code target} is not until its parent directory is fsynced. An incomplete copy has a longer name.
     *
     * @return the position of the copy
     */
    Position checkpoint(Path target);

    /**
     * Returns the tree as of a moment during this call, with all entries that finished before it. Thread-safe except for the apply thread,
     * which continues meanwhile.
     */
    FrozenTree freeze();

    /** Searches what is on disk for damage, and returns the first. Thread-safe; writes continue meanwhile. */
    Optional<String> check(StoreCheck check);

    /** Returns the disk space of this store. Thread-safe. */
    Footprint footprint();

    /**
     * Drops some deleted records from the flushed tables, if that needs at most {@code roomBytes} of free space. Repeat
     * it while the {@link #footprint} changes. For one thread at a time; writes continue meanwhile.
     */
    void compact(long roomBytes);

    /**
     * Rewrites all tables without deleted and replaced records, which needs room for a second store. Returns false instead
     * while a check or a frozen tree still reads such records, unless the tree yields. Not for the apply thread.
     */
    boolean rewrite();

    /**
     * Writes all finished entries and releases all resources. A second call has no effect. An unfinished entry is lost,
     * possibly with unwritten ones before it, which are still in the Raft log.
     */
    @Override
    void close();
}
