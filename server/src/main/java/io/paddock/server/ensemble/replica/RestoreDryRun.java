package io.paddock.server.ensemble.replica;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.backupfile.InvalidBackupException;
import io.paddock.machine.CoordinationMachine;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.server.storage.backup.CurrentTree;
import io.paddock.server.storage.backup.DryRunVerdict;
import io.paddock.server.storage.backup.DryRunVerdict.Stage;
import io.paddock.server.storage.backup.PreparedTree;
import io.paddock.server.storage.backup.UploadNeeds;
import io.paddock.server.storage.backup.UploadedFile;
import io.paddock.store.Position;
import io.paddock.store.StateStore;
import io.paddock.store.StoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether this server can restore an upload, while it goes on serving: checks the file, builds the tree in a
 * directory of its own, and opens it. Nothing of this is in the log, so the limits of this server may decide.
 *
 * <p>Thread-safe. One trial runs at a time, and the verdict of the last one is kept. A tree that has passed waits for
 * the log entry that restores it.
 */
public final class RestoreDryRun {

    private static final Logger LOG = LoggerFactory.getLogger(RestoreDryRun.class);
    private static final DryRunVerdict RUNNING = new DryRunVerdict(Stage.RUNNING, "");
    /** An entry that comes later builds the tree again. */
    private static final long KEPT_NANOS_MAX = TimeUnit.HOURS.toNanos(1);

    /**
     * The limits of ordinary writes on this server.
     *
     * @param requestBytesMax the value of {@code jute.maxbuffer}
     * @param tableBytesMax the memory budget, which includes containers, TTL znodes and quotas
     */
    public record Limits(int requestBytesMax, long tableBytesMax) {}

    private record Kept(long version, PreparedTree tree, long checksum, long sinceNanos) {}

    private final CurrentTree tree;
    private final Supplier<Position> position;
    private final Path work;
    private final Replica.StoreOpener opener;
    private final Limits limits;

    /** Held while {@link #work} is in use. Only a new trial waits for it. */
    private final Lock files = new ReentrantLock();

    /** Guarded by {@link #files}. */
    private Optional<Kept> kept = Optional.empty();

    @GuardedBy("this")
    private long version = UploadedFile.NONE;

    @GuardedBy("this")
    private DryRunVerdict verdict = new DryRunVerdict(Stage.BEHIND, "");

    /**
     * @param position returns the position of {@code tree}
     * @param work a folder for the trial
     * @param opener opens a store there
     */
    public RestoreDryRun(
            CurrentTree tree, Supplier<Position> position, Path work, Replica.StoreOpener opener, Limits limits) {
        this.tree = tree;
        this.position = position;
        this.work = work;
        this.opener = opener;
        this.limits = limits;
    }

    /**
     * Returns the verdict so far, and begins the trial if it is new. Does not block.
     *
     * @param wanted the {@link UploadedFile#version} of the upload
     * @param worker runs the trial
     */
    public DryRunVerdict verdictOn(long wanted, Executor worker) {
        if (position.get().zxid() < wanted) {
            return new DryRunVerdict(Stage.BEHIND, "");
        }
        synchronized (this) {
            if (version == wanted || verdict.equals(RUNNING)) {
                return verdict;
            }
            version = wanted;
            verdict = RUNNING;
        }
        worker.execute(() -> finish(run(wanted)));
        return RUNNING;
    }

    private synchronized void finish(DryRunVerdict reached) {
        verdict = reached;
    }

    private DryRunVerdict run(long wanted) {
        LOG.info("verifying the uploaded backup, as an operator requested");
        files.lock();
        try {
            try {
                verify(wanted);
                return new DryRunVerdict(Stage.PASSED, "");
            } finally {
                if (kept.isEmpty()) {
                    DataDirectory.delete(work);
                }
            }
        } catch (InvalidBackupException | CancellationException refused) {
            return new DryRunVerdict(Stage.REFUSED, refused.getMessage());
        } catch (IOException | RuntimeException | Error failed) {
            // In the apply thread, the same exception would stop the server at every start.
            return new DryRunVerdict(Stage.REFUSED, SystemErrors.explain(failed));
        } finally {
            files.unlock();
        }
    }

    private void verify(long wanted) throws IOException {
        kept = Optional.empty();
        DataDirectory.delete(work);
        PrivateFiles.createFolders(work);
        requireVersion(wanted);
        UploadNeeds needs = new UploadNeeds(
                limits.requestBytesMax(),
                limits.tableBytesMax(),
                Files.getFileStore(work).getUsableSpace());
        PreparedTree prepared = PreparedTree.verified(new UnchangedUpload(tree, wanted), needs, work);
        long checksum = prepared.checksum();
        Path folder = work.resolve("completed");
        prepared.complete(tree, position.get(), withoutOrigins -> {}, folder);
        try (StateStore built = opener.open(folder)) {
            LOG.info(
                    "verified a backup with {} znodes",
                    CoordinationMachine.open(built).position().znodes());
        }
        DataDirectory.delete(folder);
        requireVersion(wanted);
        kept = Optional.of(new Kept(wanted, prepared, checksum, System.nanoTime()));
    }

    private void requireVersion(long wanted) {
        if (UploadedFile.version(tree) != wanted) {
            throw UnchangedUpload.changed();
        }
    }

    /** Moves the tree of this version of the upload to {@code target}, if it is intact. Deletes any other one. */
    public Optional<PreparedTree> take(long wanted, Path target) throws IOException {
        if (!files.tryLock()) {
            return Optional.empty();
        }
        try {
            Optional<Kept> taken = kept.filter(found -> found.version() == wanted && isIntact(found));
            kept = Optional.empty();
            if (taken.isPresent()) {
                Files.move(work, target, StandardCopyOption.ATOMIC_MOVE);
            } else {
                DataDirectory.delete(work);
            }
            return taken.map(found -> new PreparedTree(target, found.tree().savedZxid()));
        } finally {
            files.unlock();
        }
    }

    private boolean isIntact(Kept waiting) {
        try {
            if (waiting.tree().checksum() == waiting.checksum()) {
                return true;
            }
            LOG.info("building the tree again, because the files in {} have changed", work);
        } catch (IOException | UncheckedIOException failed) {
            LOG.info("building the tree again: {}", SystemErrors.explain(failed));
        }
        return false;
    }

    /** Deletes the waiting tree if its upload has changed, or no restore has followed. Does nothing if none waits. */
    public void discardUnused(long nowNanos) {
        if (!files.tryLock()) {
            return;
        }
        try {
            if (kept.isPresent() && isUnused(kept.get(), nowNanos)) {
                kept = Optional.empty();
                DataDirectory.delete(work);
            }
        } catch (IOException | CancellationException | StoreException failed) {
            LOG.info("could not delete {}, which the next start does: {}", work, SystemErrors.explain(failed));
        } finally {
            files.unlock();
        }
    }

    private boolean isUnused(Kept waiting, long nowNanos) {
        return nowNanos - waiting.sinceNanos() > KEPT_NANOS_MAX || UploadedFile.version(tree) != waiting.version();
    }
}
