package io.paddock.server.storage.changes;

import io.paddock.acl.Identity;
import io.paddock.machine.Decision;
import io.paddock.store.Position;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Records the changes of the tree, and sends them to readers. Every reader receives each change below its path that it
 * may see exactly once, in order. It can resume at any server of the ensemble.
 *
 * <p>Any thread, unless a method names one.
 */
public final class ChangeFeed implements AutoCloseable {

    private final ChangeRecorder recorder;
    private final ChangeDelivery delivery;
    private final int readersMax;
    private final long resumeMs;
    private final AtomicInteger readers = new AtomicInteger();

    /**
     * The limits of a feed.
     *
     * @param bytesMax the limit for recorded changes on disk
     * @param aclBytesMax the limit for the memory of ACLs that hide earlier changes
     * @param readersMax the limit for readers
     * @param resumeMs the age up to which a missed change is {@linkplain #hasOnlyRecentChanges recent}
     */
    public record Limits(long bytesMax, long aclBytesMax, int readersMax, long resumeMs) {}

    /**
     * A reader and its wishes.
     *
     * @param path the znode whose changes, and those of its descendants, it follows
     * @param identities decide which changes it may see
     * @param begin the place after which it begins
     */
    public record Subscription(String path, List<Identity> identities, Cursor begin) {
        /** Copies the identities. */
        public Subscription {
            identities = List.copyOf(identities);
        }
    }

    /**
     * Starts to record.
     *
     * @param folder for the recorded changes
     * @param position of the state before the next entry
     * @param isServing whether this server has a leader, or will have one soon; otherwise, readers are disconnected
     */
    public ChangeFeed(
            Path folder,
            Limits limits,
            Position position,
            EventFormat format,
            BooleanSupplier isServing,
            ThreadFactory threads) {
        this.readersMax = limits.readersMax();
        this.resumeMs = limits.resumeMs();
        recorder = new ChangeRecorder(folder, limits, position, threads);
        delivery = new ChangeDelivery(recorder, format, isServing, threads);
        recorder.notify(delivery::recorded);
    }

    /** Records the changes of an entry after it was published. Does not wait. The apply thread. */
    public void applied(Decision decision, Position position, int entryBytes) {
        recorder.applied(decision, position, entryBytes);
    }

    /** Called when a state from a snapshot has replaced the current one. The apply thread. */
    public void replaced(Position position) {
        recorder.replaced(position);
    }

    /** Begins to delete all changes that were applied so far. Readers must then read the tree again. */
    public void erase() {
        recorder.erase();
    }

    /** Makes {@link #erase} durable. Returns false if it is still in progress. */
    public boolean finishErasing() throws IOException {
        return recorder.finishErasing();
    }

    /** Returns whether changes are available. They are not until a restarted server has reached its last state. */
    public boolean isReady() {
        return recorder.log().isPresent();
    }

    /**
     * Waits until the ACLs up to the current transaction hide earlier changes. Call it before reading those, or a reader
     * could be quicker than an ACL whose client has its reply. Returns false if the feed is too far behind.
     */
    public boolean awaitAcls(long zxid) {
        try {
            return recorder.awaitAcls(zxid);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the place from which on all changes are available. */
    public Cursor oldest() {
        return recorder.log().map(ChangeLog::begin).orElse(Cursor.after(0));
    }

    /**
     * Reads changes that were recorded so far, or nothing if they are not kept any more. The last milliseconds may be
     * missing.
     *
     * @throws IOException if the disk fails
     */
    public Optional<ChangePage> read(Subscription wanted) throws IOException {
        Optional<ChangeLog> log = recorder.log();
        // While the server repeats entries after a start, there are no changes yet.
        return log.isPresent()
                ? ChangePage.read(log.get(), wanted)
                : Optional.of(new ChangePage(List.of(), wanted.begin()));
    }

    /**
     * Returns whether all recorded changes that a reader would get up to a place are recent. The time of the log does not run
     * backwards unless a clock is corrected, so the first change decides.
     *
     * @throws IOException if the disk fails
     */
    public boolean hasOnlyRecentChanges(Subscription wanted, Cursor until, long nowMs) throws IOException {
        Cursor place = wanted.begin();
        while (place.isBefore(until)) {
            Optional<ChangePage> page = read(new Subscription(wanted.path(), wanted.identities(), place));
            if (page.isEmpty()) {
                return false;
            }
            if (!page.get().changes().isEmpty()) {
                return nowMs - page.get().changes().get(0).timeMs() < resumeMs;
            }
            if (!place.isBefore(page.get().end())) {
                return true;
            }
            place = page.get().end();
        }
        return true;
    }

    /**
     * Reads the last changes of a znode itself, up to the place in {@code wanted}. The last milliseconds may be missing.
     *
     * @throws IOException if the disk fails
     */
    public RecentChanges readBackwards(Subscription wanted, int limit) throws IOException {
        Optional<ChangeLog> log = recorder.log();
        return log.isPresent() ? RecentChanges.read(log.get(), wanted, limit) : RecentChanges.NONE;
    }

    /** Returns the length of the recorded changes on disk. */
    public long bytes() {
        return recorder.log().map(ChangeLog::bytes).orElse(0L);
    }

    /** Returns the number of readers. */
    public int readers() {
        return readers.get();
    }

    /** Returns the limit for readers. */
    public int readersMax() {
        return readersMax;
    }

    /** Reserves the place of a reader, or returns false if there are too many. */
    public boolean reserve() {
        if (readers.incrementAndGet() > readersMax) {
            release();
            return false;
        }
        return true;
    }

    /** Frees a reserved place that was not passed to {@link #follow}. */
    public void release() {
        readers.decrementAndGet();
    }

    /**
     * Sends changes to a reader that has a reserved place.
     *
     * @return must run when the connection has ended, and releases the place
     */
    public Runnable follow(Subscription subscription, ReaderLink link) {
        FeedReader reader = new FeedReader(subscription, link, delivery);
        delivery.add(reader);
        return () -> {
            delivery.remove(reader);
            release();
        };
    }

    /** Ends all streams, so that their readers continue at another server. */
    public void endStreams() {
        await(delivery::close);
    }

    /** Writes what is not on disk yet. Nothing may be applied any more. */
    @Override
    public void close() {
        endStreams();
        await(recorder::close);
    }

    /** Ends a thread and waits for it. */
    private interface Ending {
        void run() throws InterruptedException;
    }

    private static void await(Ending ending) {
        try {
            ending.run();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }
}
