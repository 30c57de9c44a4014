package io.paddock.server.ensemble.repair;

import io.paddock.raft.Checkpoint;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftSettings;
import io.paddock.raft.SnapshotFiles;
import io.paddock.raft.ratis.CopiedLog;
import io.paddock.raft.ratis.KeptLog;
import io.paddock.raft.ratis.StoredLog;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.admission.AdmissionSettings;
import io.paddock.server.ensemble.admission.RecordFile;
import io.paddock.server.ensemble.admission.Rollback;
import io.paddock.server.ensemble.admission.ServerRecord;
import io.paddock.server.ensemble.replica.StateOpener;
import io.paddock.server.ensemble.replica.VerifiedSnapshots;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.RunningNote;
import io.paddock.server.storage.past.PastFiles;
import io.paddock.store.Position;
import io.paddock.store.StoreCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a standalone server start from files that were copied while it ran. Each file is from another moment, so this
 * takes the newest sound state, and the log as far as it continues that state. Only standalone servers leave and heed
 * the {@link RunningNote}: for a member of an ensemble, missing entries stay a loss of data.
 */
public final class HotCopy {
    private static final Logger LOG = LoggerFactory.getLogger(HotCopy.class);

    private final DataDirectory data;
    private final String cluster;
    private final StoredLog log;
    private final SnapshotFiles snapshots;

    private HotCopy(DataDirectory data, String cluster, StoredLog log) throws IOException {
        this.cluster = cluster;
        this.data = data;
        this.log = log;
        snapshots = SnapshotFiles.open(data.checkpoints());
    }

    /** Repairs such a copy before the store is opened, and deletes the note of the last start. */
    public static void settle(ServerConfig config, DataDirectory data, StateOpener opener) throws IOException {
        RunningNote note = new RunningNote(data.log());
        StoredLog log = new StoredLog(
                RaftSettings.logDirectory(data.log(), config.ensemble().clusterName()));
        if (config.ensemble().isStandalone() && note.isCopied() && log.exists()) {
            new HotCopy(data, config.ensemble().clusterName(), log).repair(opener);
        }
        note.delete();
    }

    /** The usual checks find any corruption that the copying does not explain, and rebuild an incomplete store. */
    private void repair(StateOpener opener) throws IOException {
        List<Checkpoint> sound = new ArrayList<>(snapshots.newestFirst());
        StoreCheck tables = new StoreCheck(StoreCheck.Depth.TABLES, () -> true);
        sound.removeIf(
                checkpoint -> VerifiedSnapshots.damageIn(checkpoint, tables).isPresent());
        Optional<Checkpoint> ofStore = checkpointOfStore(opener);
        LogPosition base = sound.isEmpty() ? LogPosition.START : sound.get(0).position();
        boolean isStoreAhead =
                ofStore.isPresent() && base.isBefore(ofStore.get().position());
        Optional<CopiedLog> copied =
                CopiedLog.after(isStoreAhead ? ofStore.get().position() : base, keptLog());
        if (copied.isEmpty()) {
            return;
        }
        LOG.warn(
                "the data directory is a copy that was made while the server ran: it continues after entry {}, and lacks"
                        + " at least {} later ones"
                        + ". Restart the clients that have seen later writes, and delete any files unused-log_*",
                copied.get().last(),
                copied.get().lastKnown() - copied.get().last());
        if (copied.get().lastKnown() > copied.get().last()) {
            recordRollback(copied.get().end());
        }
        for (Checkpoint checkpoint : snapshots.newestFirst()) {
            if (!sound.contains(checkpoint)) {
                snapshots.drop(checkpoint);
            }
        }
        if (isStoreAhead) {
            snapshots.finish(ofStore.get().directory(), ofStore.get().position());
        }
        copied.get().repair();
        dropLaterRecords(copied.get().last());
    }

    /** Must precede the repair, which removes the evidence. Without a sound record, the server does not start anyway. */
    private void recordRollback(LogPosition end) throws IOException {
        OptionalInt server = RecordFile.serverAt(data.root());
        if (server.isEmpty()) {
            return;
        }
        RecordFile file = new RecordFile(data.root(), data.log(), cluster, server.getAsInt());
        ServerRecord record = file.read();
        if (record.condition() == ServerRecord.Condition.SOUND
                && AdmissionSettings.isStandalone(record.membership().servers())) {
            file.write(record.after(new Rollback(end, System.currentTimeMillis())));
            LOG.warn(
                    "the ensemble was rolled back: the copy ends at entry {}, and lacks writes that were acknowledged"
                            + ". Restart the clients that have seen them",
                    end.index());
        }
    }

    private KeptLog keptLog() {
        return PastFiles.in(data, log.directory()).log();
    }

    /** Returns an unfinished checkpoint, if the store is sound. {@link SnapshotFiles#open} deletes one that is not used. */
    private Optional<Checkpoint> checkpointOfStore(StateOpener opener) throws IOException {
        PublishedState state;
        try {
            state = opener.open(data);
        } catch (IOException failed) {
            Optional<String> corruption = StoreCheck.COMPLETE.explain(failed, data.store(data.newestStore()));
            LOG.info("the copy of the store is incomplete: {}", corruption.orElseThrow(() -> failed));
            return Optional.empty();
        }
        try {
            if (state.machine().position().index() < 0
                    || state.store().check(StoreCheck.COMPLETE).isPresent()) {
                return Optional.empty();
            }
            Path target = snapshots.unfinished();
            Position position = state.store().checkpoint(target);
            return Optional.of(new Checkpoint(target, new LogPosition(position.term(), position.index())));
        } finally {
            state.store().close();
        }
    }

    /** The change feed and the past may have writes that this server will never have. */
    private void dropLaterRecords(long last) throws IOException {
        DurableFiles.deleteTree(data.changes());
        if (keptLog().keptSegments().higherKey(last) != null) {
            PastFiles.delete(data);
        }
    }
}
