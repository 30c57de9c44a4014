package io.paddock.server.storage.changes;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.machine.Decision;
import io.paddock.raft.DurableFiles;
import io.paddock.store.Position;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the changes of the tree on disk. The apply thread only passes on what it has decided, and a thread of this
 * class writes it. If that thread falls too far behind, changes are missing, and readers must read the tree again.
 */
final class ChangeRecorder {

    /*
     * A crash of the process loses no changes: the Raft log has them, and the server applies them again from the last
     * flush of its store, which is older than what this thread writes within milliseconds. After a crash of the machine,
     * the end of the file may be missing. If the store has more, that is a gap.
     */

    private static final Logger LOG = LoggerFactory.getLogger(ChangeRecorder.class);
    private static final long QUEUED_BYTES_MAX =
            Math.min(256 << 20, Runtime.getRuntime().maxMemory() / 6);
    private static final int ENTRY_BYTES = 200;
    /** The pause after a write, so that busy servers write larger blocks. */
    private static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    /** How often entries without changes are recorded. */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long AWAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    private static final Decision NOTHING = new Decision(List.of(), List.of(), 0);

    private final Path folder;
    private final ChangeFeed.Limits limits;
    private final Thread thread;
    private final Queue<Applied> queue = new ConcurrentLinkedQueue<>();
    private final AtomicLong queuedBytes = new AtomicLong();
    private volatile Runnable onRecorded = () -> {};
    private volatile boolean isEraseDue;
    private volatile boolean isIdle;
    private volatile boolean isClosing;
    private volatile boolean hasFailed;
    private volatile Optional<ChangeLog> log = Optional.empty();

    /** The last transaction whose ACLs the log knows. */
    @GuardedBy("this")
    private long takenZxid;

    /** Owned by the apply thread. */
    private Mark last;

    /** An entry and its decision, or a state that replaces the previous one if both marks are the same. */
    private record Applied(Mark before, Mark after, Decision decision, long timeMs, long bytes) {}

    /**
     * Starts the thread.
     *
     * @param position of the state before the first entry
     */
    ChangeRecorder(Path folder, ChangeFeed.Limits limits, Position position, ThreadFactory threads) {
        this.folder = folder;
        this.limits = limits;
        replaced(position);
        this.thread = threads.newThread(this::run);
        thread.start();
    }

    /** Sets a task that runs after changes were written, and after a failure. It must be quick. */
    void notify(Runnable task) {
        onRecorded = task;
    }

    /** Records the changes of an entry after it was published. The apply thread. */
    void applied(Decision decision, Position position, int entryBytes) {
        Mark before = last;
        last = Mark.of(position);
        add(new Applied(before, last, decision, position.timeMs(), ENTRY_BYTES + decision.cost() + entryBytes));
    }

    /** Called when a state from a snapshot has replaced the current one. The apply thread. */
    void replaced(Position position) {
        last = Mark.of(position);
        add(new Applied(last, last, NOTHING, position.timeMs(), ENTRY_BYTES));
    }

    private void add(Applied applied) {
        // If this entry is left out, the next one reveals the gap.
        if (!hasFailed && queuedBytes.get() < QUEUED_BYTES_MAX) {
            queuedBytes.addAndGet(applied.bytes());
            queue.add(applied);
            if (isIdle) {
                LockSupport.unpark(thread);
            }
        }
    }

    /** Returns the recorded changes, or nothing while the server repeats entries after a start, or after a failure. */
    Optional<ChangeLog> log() {
        return log;
    }

    /** See {@link ChangeFeed#erase}. */
    void erase() {
        isEraseDue = true;
        LockSupport.unpark(thread);
    }

    /** See {@link ChangeFeed#finishErasing}. */
    boolean finishErasing() throws IOException {
        if (hasFailed) {
            DurableFiles.deleteTree(folder);
            return true;
        }
        if (isEraseDue) {
            return false;
        }
        DurableFiles.forceDirectory(folder);
        return true;
    }

    private void run() {
        try (ChangeLog opened = ChangeLog.open(folder, limits.bytesMax(), limits.aclBytesMax())) {
            BlockWriter writer = new BlockWriter(opened);
            long writtenNanos = System.nanoTime();
            while (!isClosing) {
                boolean erases = isEraseDue;
                takeAll(opened, writer);
                if (erases) {
                    writer.erase();
                    isEraseDue = false;
                    onRecorded.run();
                }
                if (writer.hasChanges() || System.nanoTime() - writtenNanos >= QUIET_NANOS) {
                    writer.write();
                    writtenNanos = System.nanoTime();
                    onRecorded.run();
                    LockSupport.parkNanos(this, GATHER_NANOS);
                } else {
                    awaitEntries();
                }
            }
            takeAll(opened, writer);
            writer.write();
        } catch (IOException | RuntimeException failed) {
            LOG.error(
                    "cannot record changes in {}, so /v1/changes is not available until the next start: {}"
                            + "; free some space, and restart this server",
                    folder,
                    failed.toString());
            hasFailed = true;
            queue.clear();
        }
        log = Optional.empty();
        onRecorded.run();
    }

    private void takeAll(ChangeLog opened, BlockWriter writer) throws IOException {
        for (Applied next = queue.poll(); next != null; next = queue.poll()) {
            queuedBytes.addAndGet(-next.bytes());
            boolean isCurrent =
                    writer.add(next.before(), next.after(), DecidedChanges.of(next.decision(), next.timeMs()));
            if (isCurrent && log.isEmpty()) {
                log = Optional.of(opened);
            }
            taken(next.after().cursor().zxid());
        }
    }

    private synchronized void taken(long zxid) {
        takenZxid = zxid;
        notifyAll();
    }

    /** Waits until the log knows the ACLs up to a transaction. Returns false if that takes too long. Any thread. */
    synchronized boolean awaitAcls(long zxid) throws InterruptedException {
        long endNanos = System.nanoTime() + AWAIT_NANOS_MAX;
        while (takenZxid < zxid && !hasFailed && endNanos - System.nanoTime() > 0) {
            LockSupport.unpark(thread);
            TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
        }
        return takenZxid >= zxid;
    }

    private void awaitEntries() {
        isIdle = true;
        if (queue.isEmpty() && !isClosing) {
            LockSupport.parkNanos(this, QUIET_NANOS);
        }
        isIdle = false;
    }

    /** Records what was applied, and ends the thread. */
    void close() throws InterruptedException {
        isClosing = true;
        LockSupport.unpark(thread);
        thread.join();
    }
}
