package io.paddock.server.ensemble.replica;

import io.paddock.backupfile.InvalidBackupException;
import io.paddock.command.Batch;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.machine.CoordinationMachine;
import io.paddock.machine.StateBuilder;
import io.paddock.path.ZnodePath;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.server.storage.backup.CurrentTree;
import io.paddock.server.storage.backup.PreparedTree;
import io.paddock.server.storage.backup.RestoreOfFormat3;
import io.paddock.server.storage.backup.UploadedFile;
import io.paddock.store.Position;
import io.paddock.store.StateEditor;
import io.paddock.store.StateStore;
import io.paddock.store.WriteBehindStore;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the store for a snapshot that an operator has uploaded, next to the current one. Every server does this when it
 * applies the same log entry, with the same result. The origins stay, and with them the format of the ensemble.
 *
 * <p>All servers must switch at the same entry, including those that are down. So the shell uploads the file as ordinary
 * znodes, which replicate like any other data, and one control record makes all servers switch and disconnect their
 * clients. The {@link RestoreDryRun} has usually built the store by then, so writers do not wait for that. A server
 * without that store builds it first, while its clients read the old tree.
 *
 * <p>The record has no effect if the upload was rejected or has changed since the dry run, so all servers build from
 * verified bytes. The new store has the position before that entry, but already counts the record as applied, so a crash
 * before or after the switch makes no difference. The new zxid follows from the time of the log, because nothing else
 * orders two ensembles that come from the same file.
 *
 * <p>The file cannot travel in one command, because an entry has a maximum size. Deleting and creating the znodes would
 * give them new zxids, times and versions, and would take many transactions. An import on stopped servers would let nobody
 * read meanwhile, and the operator would have to repeat it on every machine.
 *
 * <p>Owned by the apply thread, except for {@link #refusal} and {@link #last}.
 */
public final class StateRestorer {

    private final Logger log;
    private final Path work;
    private final Replica.StoreOpener opener;
    private final Trials trials;
    private volatile String refusal = "";
    private volatile Restored last = new Restored(UploadedFile.NONE, Bytes.EMPTY, 0, 0);

    /**
     * A restore that this process has applied.
     *
     * @param label the data of the upload's root, with which the uploader identifies the file
     * @param timeMs the time of the log before the restore, plus the time that this server took for it
     * @param appliedNanos when this server finished it, by {@link System#nanoTime}
     */
    public record Restored(long upload, Bytes label, long timeMs, long appliedNanos) {}

    /** Provides the result of an earlier trial. */
    public interface Trials {
        /** See {@link RestoreDryRun#take}. */
        Optional<PreparedTree> take(long version, Path target) throws IOException;
    }

    /**
     * @param work a folder for the unfinished store
     * @param opener opens an empty store there
     */
    public StateRestorer(Path work, Replica.StoreOpener opener, Trials trials) {
        this(work, opener, trials, LoggerFactory.getLogger(StateRestorer.class));
    }

    StateRestorer(Path work, Replica.StoreOpener opener, Trials trials, Logger log) {
        this.log = log;
        this.trials = trials;
        this.work = work;
        this.opener = opener;
    }

    /**
     * Builds the store that a record asks for.
     *
     * @param machine the current state, in {@code current}
     * @param target the folder of the new store, which is complete or missing even if the machine crashes
     * @return false if the record restores nothing; then there is no new store
     */
    boolean build(CoordinationMachine machine, StateStore current, ControlRecord.Restore restore, Path target)
            throws IOException {
        CurrentTree tree = CurrentTree.in(current, machine.format());
        long upload = UploadedFile.number(tree);
        if (!isRestorable(machine, tree, restore)) {
            refusal = "the upload was changed or deleted";
            return false;
        }
        long begin = System.nanoTime();
        log.info("restoring a backup, as an operator requested; writes wait until it is done");
        DataDirectory.delete(work);
        PrivateFiles.claimFolder(work);
        Position position = machine.position();
        Path built = work.resolve("store");
        Consumer<StateEditor> origins = state -> addOrigins(machine, ControlCodec.afterRestore(restore, upload), state);
        try {
            if (restore instanceof ControlRecord.RestoreVerified verified) {
                prepare(tree, verified.version()).complete(tree, position, origins, built);
            } else {
                buildInFormat3(tree, position, origins, built);
            }
            refusal = "";
        } catch (InvalidBackupException damaged) {
            log.warn("the backup was not restored: {} (see docs/recover/backups.md#restore)", damaged.getMessage());
            refusal = damaged.getMessage();
        }
        if (refusal.isEmpty()) {
            WriteBehindStore.restoreFrom(built, target);
            long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin);
            last = new Restored(upload, tree.data(ZnodePath.UPLOAD), position.timeMs() + tookMs, System.nanoTime());
            log.info("restored the backup in {} ms", tookMs);
        }
        DataDirectory.delete(work);
        return refusal.isEmpty();
    }

    private PreparedTree prepare(CurrentTree tree, long version) throws IOException {
        Path directory = work.resolve("prepared");
        Optional<PreparedTree> ofTrial = trials.take(version, directory);
        return ofTrial.isPresent() ? ofTrial.get() : PreparedTree.of(tree, Files.createDirectory(directory));
    }

    private void buildInFormat3(CurrentTree tree, Position position, Consumer<StateEditor> origins, Path directory)
            throws IOException {
        try (StateStore next = opener.open(directory)) {
            StateBuilder state = new StateBuilder(next, position.term(), position.index());
            origins.accept(state);
            RestoreOfFormat3.build(tree, position, state);
        }
    }

    private static boolean isRestorable(CoordinationMachine machine, CurrentTree tree, ControlRecord.Restore restore) {
        long upload = UploadedFile.number(tree);
        if (!(restore instanceof ControlRecord.RestoreVerified verified)) {
            return restore.equals(new ControlRecord.RestoreUpload(upload));
        }
        Batch rejection = ControlCodec.toBatch(new ControlRecord.RejectUpload(upload));
        boolean isRejected = machine.lastBatchOf(rejection.server(), rejection.incarnation()) > 0;
        return !isRejected && UploadedFile.version(tree) == verified.version();
    }

    private static void addOrigins(CoordinationMachine machine, List<Batch> replacements, StateEditor state) {
        machine.forEachOrigin((server, incarnation, sequence) -> {
            if (replacements.stream().noneMatch(batch -> batch.server() == server)) {
                state.addOrigin(server, incarnation, sequence);
            }
        });
        replacements.forEach(batch -> state.addOrigin(batch.server(), batch.incarnation(), batch.sequence()));
    }

    /** Returns why this server has refused the last entry with a restore, or an empty text. Any thread. */
    public String refusal() {
        return refusal;
    }

    /** Returns the last restore, whose state may not be published yet. Any thread. */
    public Restored last() {
        return last;
    }
}
