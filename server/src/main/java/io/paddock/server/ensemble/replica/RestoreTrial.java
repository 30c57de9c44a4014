package io.paddock.server.ensemble.replica;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.backupfile.InvalidBackupException;
import io.paddock.machine.CoordinationMachine;
import io.paddock.machine.StateBuilder;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.server.storage.backup.BackupRestore;
import io.paddock.server.storage.backup.CurrentTree;
import io.paddock.server.storage.backup.TrialVerdict;
import io.paddock.server.storage.backup.TrialVerdict.Stage;
import io.paddock.server.storage.backup.UploadNeeds;
import io.paddock.server.storage.backup.UploadedFile;
import io.paddock.store.Position;
import io.paddock.store.StateStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether this server can restore an upload, while it goes on serving: checks the file, builds the tree in a
 * folder of its own, opens it, and deletes it. Nothing of this is in the log, so the limits of this server may decide.
 *
 * <p>Thread-safe. One trial runs at a time, and the verdict of the last one is kept.
 */
public final class RestoreTrial {

    private static final Logger LOG = LoggerFactory.getLogger(RestoreTrial.class);
    private static final TrialVerdict RUNNING = new TrialVerdict(Stage.RUNNING, "");
    /** The store may be compacted while it is written. */
    private static final int TREES = 2;

    /**
     * The limits of ordinary writes on this server.
     *
     * @param requestBytesMax the value of {@code jute.maxbuffer}
     * @param tableBytesMax the memory budget, which includes containers, TTL znodes and quotas
     */
    public record Limits(int requestBytesMax, long tableBytesMax) {}

    private final CurrentTree tree;
    private final Supplier<Position> position;
    private final Path work;
    private final Replica.StoreOpener opener;
    private final Limits limits;

    @GuardedBy("this")
    private long version = UploadedFile.NONE;

    @GuardedBy("this")
    private TrialVerdict verdict = new TrialVerdict(Stage.BEHIND, "");

    /**
     * @param position returns the position of {@code tree}
     * @param work a folder for the trial
     * @param opener opens a store there
     */
    public RestoreTrial(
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
    public TrialVerdict verdictOn(long wanted, Executor worker) {
        if (position.get().zxid() < wanted) {
            return new TrialVerdict(Stage.BEHIND, "");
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

    private synchronized void finish(TrialVerdict reached) {
        verdict = reached;
    }

    private TrialVerdict run(long wanted) {
        LOG.info("verifying the uploaded backup, as an operator requested");
        try {
            try {
                return new TrialVerdict(Stage.PASSED, verify(wanted).obstacleInFormat3());
            } finally {
                DataDirectory.delete(work);
            }
        } catch (InvalidBackupException | CancellationException refused) {
            return new TrialVerdict(Stage.REFUSED, refused.getMessage());
        } catch (IOException | RuntimeException failed) {
            // In the apply thread, the same exception would stop the server at every start.
            return new TrialVerdict(Stage.REFUSED, SystemErrors.explain(failed));
        }
    }

    private UploadNeeds verify(long wanted) throws IOException {
        DataDirectory.delete(work);
        PrivateFiles.createFolders(work);
        requireVersion(wanted);
        UploadNeeds needs = UploadNeeds.of(tree, limits.requestBytesMax(), work);
        requireRoom(needs);
        CurrentTree unchanged = new UnchangedUpload(tree, wanted);
        Path folder = work.resolve("store");
        Position now = position.get();
        try (StateStore next = opener.open(folder)) {
            BackupRestore.build(
                    unchanged, now, BackupRestore.Procedure.VERIFIED, new StateBuilder(next, now.term(), now.index()));
        }
        try (StateStore built = opener.open(folder)) {
            LOG.info(
                    "verified a backup with {} znodes",
                    CoordinationMachine.open(built).position().znodes());
        }
        requireVersion(wanted);
        return needs;
    }

    private void requireVersion(long wanted) {
        if (UploadedFile.version(tree) != wanted) {
            throw UnchangedUpload.changed();
        }
    }

    private void requireRoom(UploadNeeds needs) throws IOException {
        if (needs.tableBytes() > limits.tableBytesMax()) {
            throw InvalidBackupException.impossible("its containers, TTL znodes and quotas take " + needs.tableBytes()
                    + " bytes of heap, and paddock.clientBytesMax allows " + limits.tableBytesMax());
        }
        long freeBytes = Files.getFileStore(work).getUsableSpace();
        if (TREES * needs.storedBytes() > freeBytes) {
            throw InvalidBackupException.impossible("it takes up to " + TREES * needs.storedBytes()
                    + " bytes of disk space, and " + freeBytes + " are free");
        }
    }
}
