package io.paddock.raft.ratis;

import io.paddock.raft.Checkpoint;
import io.paddock.raft.DamagedLogException;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftSettings;
import io.paddock.raft.ReplicatedState;
import io.paddock.raft.SnapshotFiles;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out, before Ratis starts, whether log, snapshots and state belong together, and what the state must be brought to. */
public final class StartupCheck {

    private static final Logger LOG = LoggerFactory.getLogger(StartupCheck.class);

    private final RaftSettings settings;
    private final ReplicatedState state;
    private final SnapshotFiles snapshots;

    public StartupCheck(RaftSettings settings, ReplicatedState state, SnapshotFiles snapshots) {
        this.settings = settings;
        this.state = state;
        this.snapshots = snapshots;
    }

    /** Returns the position of the checkpoint that Ratis begins after. */
    public LogPosition run() throws IOException {
        SnapshotInstallation.complete(snapshots, settings.logDirectory(), state.applied());
        // Ratis would take the members of the configuration for a corrupt file, and those may have been replaced.
        MetadataFiles metadata = new MetadataFiles(settings.logDirectory());
        metadata.members();
        metadata.term();
        installNewer();
        long applied = state.applied().index();
        LogTailCheck.Extent log = new LogTailCheck(settings.logDirectory(), applied).run();
        LogPosition newest = newest();
        boolean snapshotIsEnough = newest.includes(applied);
        if (log.isEmpty() && !snapshotIsEnough) {
            throw new DamagedLogException("the log is missing: the state is at " + state.applied()
                    + " but there is no entry in " + settings.logDirectory().resolve("log_*"));
        }
        LogTailCheck.requireFlushed(settings.logDirectory(), Math.max(log.last(), newest.index()));
        if (!log.isEmpty() && log.last() < applied && !snapshotIsEnough) {
            throw new DamagedLogException("the end of the log is missing: the state is at " + state.applied()
                    + " but the log in " + settings.logDirectory() + " ends at entry " + log.last());
        }
        if (!log.isEmpty() && log.last() < newest.index()) {
            // The snapshot has all entries of this log, and the next entry could not follow its end.
            LogFiles.deleteAll(settings.logDirectory());
            return newest;
        }
        if (!log.isEmpty() && !newest.includes(log.first() - 1)) {
            return replaceMissing(log);
        }
        return newest;
    }

    /** A checkpoint ahead of the state was received and its installation cut short, or the state was lost. */
    private void installNewer() throws IOException {
        Optional<Checkpoint> newest = snapshots.newest();
        if (newest.isPresent()
                && !state.applied().includes(newest.get().position().index())) {
            LOG.info(
                    "the state is at {}: installing the snapshot at {}",
                    state.applied(),
                    newest.get().position());
            state.install(newest.get());
        }
    }

    private LogPosition newest() {
        return snapshots.newest().map(Checkpoint::position).orElse(LogPosition.START);
    }

    /** The snapshot that the log was purged for is gone. The state itself is as good if it is as far. */
    private LogPosition replaceMissing(LogTailCheck.Extent log) throws IOException {
        if (!state.applied().includes(log.first() - 1)) {
            throw new DamagedLogException("the snapshot is missing: the log begins at entry " + log.first()
                    + ", the newest snapshot is at " + newest() + " and the state at " + state.applied());
        }
        LOG.warn(
                "the snapshot before entry {} is missing; creating one from the state at {}"
                        + "; delete no files in the directory checkpoints",
                log.first(),
                state.applied());
        var target = snapshots.unfinished();
        return snapshots.finish(target, state.checkpoint(target)).position();
    }
}
