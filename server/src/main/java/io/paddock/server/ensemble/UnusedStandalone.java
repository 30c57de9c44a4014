package io.paddock.server.ensemble;

import io.paddock.command.Batch;
import io.paddock.command.Command;
import io.paddock.command.ControlCodec;
import io.paddock.command.CorruptEntryException;
import io.paddock.command.EntryCodec;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftSettings;
import io.paddock.raft.ratis.CopiedLog;
import io.paddock.raft.ratis.KeptLog;
import io.paddock.server.ensemble.admission.AdmissionSettings;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.RecordFile;
import io.paddock.server.ensemble.admission.ServerRecord;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.past.PastFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a standalone server without a transaction begin as a new server when it gets {@code server.N} lines. Otherwise its
 * cluster ID would keep it apart from the others. To them, it is a server with an empty disk.
 *
 * <p>The store lags behind the log, so only a log that is complete from its first entry proves that there is nothing to lose.
 *
 * @param raft the settings of this start
 */
record UnusedStandalone(DataDirectory data, RaftSettings raft, OwnData own) {
    private static final Logger LOG = LoggerFactory.getLogger(UnusedStandalone.class);

    /** Replaces the record of such a server, before admission reads it. Changes no other file. */
    void renew() throws IOException {
        OptionalInt earlierId = RecordFile.serverAt(data.root());
        if (raft.members().size() > 1
                && earlierId.isPresent()
                && hasOnlyRunAlone(fileOf(earlierId.getAsInt()).read())
                && hasNoTransaction()) {
            fileOf(raft.serverId()).write(ServerRecord.RENEWED);
            LOG.info("this server has run standalone without a transaction, so it begins as a new server");
        }
    }

    private RecordFile fileOf(int server) {
        return new RecordFile(data.root(), data.log(), raft.cluster(), server);
    }

    /** The cluster ID does not reveal an import or a migration. Their log does, because it begins after a snapshot. */
    private boolean hasOnlyRunAlone(ServerRecord record) {
        long clusterId = Math.max(record.clusterId(), own.clusterId());
        return record.condition() == ServerRecord.Condition.SOUND
                && record.task() == ServerRecord.Task.NONE
                && AdmissionSettings.isStandalone(record.membership().servers())
                && record.counters().seen().isEmpty()
                && record.branch().isEmpty()
                && record.rollback().isEmpty()
                && (clusterId == ClusterId.NONE || ClusterId.isFromTheStart(clusterId));
    }

    private boolean hasNoTransaction() throws IOException {
        KeptLog log = PastFiles.in(data, RaftSettings.logDirectory(data.log(), raft.cluster()))
                .log();
        Optional<LogPosition> store = own.soundPosition();
        if (store.isEmpty()
                || own.logCorruption().isPresent()
                || !log.firstLive().equals(OptionalLong.of(0))) {
            return false;
        }
        AtomicBoolean isUnused = new AtomicBoolean(true);
        long last = LogPosition.START.index();
        long before;
        do {
            before = last;
            last = log.read(before, Long.MAX_VALUE, (entry, term, index) -> {
                isUnused.set(isWithoutTransaction(entry));
                return isUnused.get();
            });
        } while (isUnused.get() && last > before);
        if (!isUnused.get() || store.get().index() > last) {
            return false;
        }
        Optional<CopiedLog> whole = CopiedLog.after(LogPosition.START, log);
        return whole.isPresent() && whole.get().lastKnown() == last;
    }

    /** The start of Raft reports an entry that cannot be decoded. */
    private static boolean isWithoutTransaction(byte[] entry) {
        try {
            return EntryCodec.decodeEntry(ByteBuffer.wrap(entry)).batches().stream()
                    .allMatch(UnusedStandalone::isWithoutTransaction);
        } catch (CorruptEntryException unknown) {
            return false;
        }
    }

    private static boolean isWithoutTransaction(Batch batch) {
        return ControlCodec.restoreIn(batch).isEmpty()
                && batch.requests().stream().allMatch(request -> request.command() instanceof Command.Sync);
    }
}
