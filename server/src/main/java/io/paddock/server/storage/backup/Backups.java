package io.paddock.server.storage.backup;

import io.paddock.backupfile.SavedZnode;
import io.paddock.server.config.BackupSettings;
import io.paddock.server.process.OnDemandThreads;
import io.paddock.server.process.OptionalWork;
import io.paddock.server.process.Progress;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.storage.NoRoomException;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.store.FrozenTree;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves a snapshot of the whole tree at regular intervals, and keeps the newest ones. The schedule continues after a restart: it begins with the age of
 * the newest file.
 *
 * <p>A backup must not harm the server. It pauses most of the time, so the Raft log has the disk for itself, and it gives up before it takes more than
 * half of the free space.
 *
 * <p>Thread-safe. The directory may be a share that hangs, so only the worker and the {@link BackupListing} touch it.
 */
public final class Backups implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Backups.class);
    private static final long RETRY_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final int PAUSE_FACTOR = 3;
    private static final long WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int STOP_SECONDS = 10;

    /**
     * The state of this process and its machine.
     *
     * @param serves whether this server has data and serves clients; otherwise its data may be old or wrong
     * @param time the clock for the names of files
     * @param nanoTime the clock for the schedule
     * @param freeBytes the free space of the disk with this folder
     * @param listing the thread that lists the directory
     */
    record Host(
            BooleanSupplier serves,
            InstantSource time,
            LongSupplier nanoTime,
            ToLongFunction<Path> freeBytes,
            Executor listing) {}

    /**
     * What is known of the directory.
     *
     * @param saved the backups at the last successful listing, the newest first
     */
    public record Directory(List<SavedBackup> saved, boolean isUnreadable, boolean hangs) {}

    /** A backup that was just saved, and its last transaction. */
    public record Saved(Path file, long zxid) {}

    private final BackupSettings settings;
    private final BackupFolder folder;
    private final BackupListing listing;
    private final Supplier<FrozenTree> freeze;
    private final String release;
    private final Host host;
    private final ExecutorService worker;
    private final long intervalNanos;
    /** The last backup of each series. It is incomplete while it is being saved, or waits for the worker. */
    private final Map<Series, CompletableFuture<Saved>> outcomes = new ConcurrentHashMap<>();

    private final CountDownLatch stopping = new CountDownLatch(1);
    /** The time of the last backup, or of this server's start if there is none. */
    private volatile long lastNanos;
    /** When to save the next one. */
    private volatile long dueNanos;

    /** Whether the worker has found the newest backup, on which the schedule depends. */
    private volatile boolean hasSchedule;

    private volatile String lastFailure = "";

    /**
     * Schedules the first backup at once, unless a recent one exists. Does not wait for the directory.
     *
     * @param server the id of this server
     * @param freeze freezes the tree; may wait for the disk
     * @param release the version of this program
     * @param serves whether this server has data and serves clients
     * @param worker has one thread, and is shut down by {@link #close}
     */
    public static Backups schedule(
            BackupSettings settings,
            int server,
            Supplier<FrozenTree> freeze,
            String release,
            BooleanSupplier serves,
            ExecutorService worker) {
        return new Backups(
                settings, new BackupFolder(settings.folder(), server), freeze, release, thisMachine(serves), worker);
    }

    static Host thisMachine(BooleanSupplier serves) {
        return new Host(
                serves,
                InstantSource.system(),
                System::nanoTime,
                folder -> folder.toFile().getUsableSpace(),
                // It needs no shutdown, because its thread ends when it is idle.
                OnDemandThreads.atMost(1, OptionalWork.threads("backup-listing", "list the backups")));
    }

    Backups(
            BackupSettings settings,
            BackupFolder folder,
            Supplier<FrozenTree> freeze,
            String release,
            Host host,
            ExecutorService worker) {
        this.settings = settings;
        this.folder = folder;
        this.freeze = freeze;
        this.release = release;
        this.host = host;
        this.worker = worker;
        this.intervalNanos = TimeUnit.HOURS.toNanos(settings.intervalHours());
        this.listing = new BackupListing(folder, host);
        lastNanos = host.nanoTime().getAsLong();
        if (settings.isScheduled()) {
            worker.execute(this::resumeSchedule);
        }
    }

    private void resumeSchedule() {
        long ageNanos = ageOfNewestNanos();
        long nowNanos = host.nanoTime().getAsLong();
        if (ageNanos >= 0) {
            lastNanos = nowNanos - ageNanos;
        }
        dueNanos = ageNanos < 0 ? nowNanos : lastNanos + intervalNanos;
        checkFolder(nowNanos);
        hasSchedule = true;
    }

    /** Warns while the server starts, when an operator still reads its messages. */
    private void checkFolder(long nowNanos) {
        try {
            PrivateFiles.createFolders(folder.path());
        } catch (IOException impossible) {
            lastFailure = SystemErrors.explain(impossible);
            LOG.warn(
                    "backups cannot be saved in {}: {} (correct the permissions, or set another paddock.backupDir)",
                    folder.path(),
                    lastFailure);
            dueNanos = nowNanos + RETRY_NANOS;
        }
    }

    /** Returns a negative number if there is no backup. */
    private long ageOfNewestNanos() {
        try {
            Instant now = host.time().instant();
            return folder.newest(now)
                    .map(time ->
                            TimeUnit.SECONDS.toNanos(Duration.between(time, now).toSeconds()))
                    .orElse(-1L);
        } catch (IOException | UncheckedIOException unreadable) {
            // The attempt to save a backup will log the reason.
            return -1;
        }
    }

    /** Starts a backup if one is due. Returns at once. */
    public void runIfDue() {
        boolean isDue = hasSchedule && host.nanoTime().getAsLong() - dueNanos >= 0;
        if (isDue && host.serves().getAsBoolean()) {
            begin(Series.MAIN);
        }
    }

    /** Starts a backup, unless one of this series is running. Returns at once; {@link #isRunning} and {@link #lastFailure} have the outcome. */
    public void begin(Series series) {
        CompletableFuture<Saved> outcome = new CompletableFuture<>();
        CompletableFuture<Saved> last = outcomes.putIfAbsent(series, outcome);
        if (last == null || (last.isDone() && outcomes.replace(series, last, outcome))) {
            try {
                worker.execute(() -> run(series, outcome));
            } catch (OutOfMemoryError noThread) {
                // Otherwise, this backup would count as running forever.
                outcome.completeExceptionally(noThread);
                throw noThread;
            }
        }
    }

    /** Returns the outcome of the last backup of a series, which must have begun. */
    public Future<Saved> outcome(Series series) {
        return Objects.requireNonNull(outcomes.get(series)).copy();
    }

    /** Returns whether a backup is being saved. */
    public boolean isRunning() {
        return !outcomes.values().stream().allMatch(Future::isDone);
    }

    /** Returns why the last backup failed, or an empty text if it did not. */
    public String lastFailure() {
        return lastFailure;
    }

    /** Returns the folder with the backups. */
    public Path folder() {
        return folder.path();
    }

    /** Returns the backups of this server, the newest first. Waits for at most 10 s, and then fails until the directory answers. */
    public List<SavedBackup> saved() throws IOException {
        return listing.current();
    }

    /** Returns the state of the directory for statistics, without waiting for one that hangs. */
    public Directory directory() {
        return listing.recent();
    }

    /** Returns the size of this server's backups when they were last listed. Does not wait. */
    public long bytes() {
        return listing.bytes();
    }

    private void run(Series series, CompletableFuture<Saved> outcome) {
        boolean followsSchedule = series == Series.MAIN;
        long beginNanos = host.nanoTime().getAsLong();
        try {
            Saved saved = save(series);
            if (followsSchedule) {
                lastNanos = beginNanos;
                dueNanos = beginNanos + intervalNanos;
            }
            lastFailure = "";
            deleteOldest(saved.file());
            outcome.complete(saved);
        } catch (InterruptedIOException stopped) {
            LOG.info("cancelled a backup, because this server is stopping");
            outcome.completeExceptionally(stopped);
        } catch (IOException | RuntimeException | Error failed) {
            lastFailure = SystemErrors.explain(failed);
            if (followsSchedule && settings.isScheduled()) {
                dueNanos = host.nanoTime().getAsLong() + RETRY_NANOS;
                LOG.warn(
                        "could not save a backup in {}, the next attempt is in an hour: {}"
                                + " (free some space, correct the permissions, or set another paddock.backupDir)",
                        folder.path(),
                        lastFailure);
            } else {
                LOG.warn(
                        "could not save the requested backup in {}: {} (correct that cause, and request the backup again)",
                        folder.path(),
                        lastFailure);
            }
            outcome.completeExceptionally(failed);
        }
    }

    private void deleteOldest(Path saved) {
        try {
            folder.deleteOldest(settings.kept(), saved);
        } catch (IOException failed) {
            LOG.warn(
                    "could not delete old backups in {}: {}"
                            + " (restore the permissions, and delete the old files yourself)",
                    folder.path(),
                    SystemErrors.explain(failed));
        }
    }

    private Saved save(Series series) throws IOException {
        PrivateFiles.createFolders(folder.path());
        folder.deleteUnfinished();
        Instant now = host.time().instant();
        long beginNanos = host.nanoTime().getAsLong();
        try (FrozenTree tree = freeze.get()) {
            Path target = folder.file(now, tree.position().zxid(), series);
            try (BackupFile file = new BackupFile(target, TreePart.description(tree.position(), release))) {
                copy(tree, file);
                if (!host.serves().getAsBoolean()) {
                    throw new IOException("this server has stopped serving clients, so its data may be wrong");
                }
                file.finish(new Pauses()::afterZnode);
            }
            LOG.info(
                    "saved a backup of {} znodes as of zxid 0x{} in {} s: {}",
                    tree.position().znodes(),
                    Long.toHexString(tree.position().zxid()),
                    TimeUnit.NANOSECONDS.toSeconds(host.nanoTime().getAsLong() - beginNanos),
                    target);
            return new Saved(target, tree.position().zxid());
        }
    }

    private void copy(FrozenTree tree, BackupFile file) throws IOException {
        long reservedBytes = host.freeBytes().applyAsLong(folder.path()) / 2;
        Pauses pauses = new Pauses();
        Progress progress = new Progress("saving a backup", "MB");
        long bytes = 0;
        TreePart part = TreePart.read(tree, "");
        while (part.records().length() > 0) {
            file.add(part.records().array());
            bytes += part.records().length();
            progress.reach(bytes / Progress.MB, 0);
            if (host.freeBytes().applyAsLong(folder.path()) < reservedBytes) {
                throw new NoRoomException("it would take more than half of the free disk space");
            }
            pauses.pause();
            part = TreePart.read(tree, part.last());
        }
    }

    /** Returns the time since the last backup, or since the start of this server if there is none; -1 if no backup is scheduled. */
    public long ageSeconds() {
        return settings.isScheduled()
                ? TimeUnit.NANOSECONDS.toSeconds(host.nanoTime().getAsLong() - lastNanos)
                : -1;
    }

    /** Returns the time between two backups, 0 if none is scheduled. */
    public long intervalSeconds() {
        return TimeUnit.NANOSECONDS.toSeconds(intervalNanos);
    }

    /** Gives up an unfinished backup, and waits until its file is deleted. */
    @Override
    public void close() {
        stopping.countDown();
        worker.shutdown();
        try {
            if (!worker.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                LOG.info("a backup is still waiting for the disk");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Pauses in proportion to the work since the last pause. */
    private final class Pauses {
        private long resumedNanos = System.nanoTime();

        void afterZnode(SavedZnode unused) throws InterruptedIOException {
            if (System.nanoTime() - resumedNanos > WORK_NANOS) {
                pause();
            }
        }

        void pause() throws InterruptedIOException {
            try {
                if (stopping.await(PAUSE_FACTOR * (System.nanoTime() - resumedNanos), TimeUnit.NANOSECONDS)) {
                    throw new InterruptedIOException("this server is stopping");
                }
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("this server is stopping");
            }
            resumedNanos = System.nanoTime();
        }
    }
}
