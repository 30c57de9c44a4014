package io.paddock.server.tool.recover;

import io.paddock.machine.CoordinationMachine;
import io.paddock.raft.DamagedLogException;
import io.paddock.raft.DeviceReader;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.LogContent;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftNode;
import io.paddock.raft.RaftSettings;
import io.paddock.raft.RaftView;
import io.paddock.raft.ratis.StoppedLog;
import io.paddock.server.ensemble.admission.AdmissionSettings;
import io.paddock.server.ensemble.admission.AdmissionState;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.LocalFacts;
import io.paddock.server.ensemble.admission.Phase;
import io.paddock.server.ensemble.admission.RecordFile;
import io.paddock.server.ensemble.admission.ServerRecord;
import io.paddock.server.ensemble.admission.ServerReport;
import io.paddock.server.storage.DataDirectory;
import io.paddock.store.Position;
import io.paddock.store.StoreCheck;
import io.paddock.store.StoreException;
import io.paddock.store.WriteBehindStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the directories of a server that does not run, and changes no file. Used once. */
final class StoppedServer {

    private final List<String> remarks = new ArrayList<>();
    private LogPosition applied = LogPosition.START;
    private long clusterId = ClusterId.NONE;
    private Optional<ServerCopy.Tree> tree = Optional.empty();

    private StoppedServer() {}

    /** Returns the report that the server would give after a start, before any peer has answered. */
    static ServerCopy read(DataDirectory data, RaftSettings raft) throws IOException {
        StoppedServer server = new StoppedServer();
        server.readStore(data.store(data.newestStore()));
        return server.withLog(new RecordFile(data.root(), data.log(), raft.cluster(), raft.serverId()).read(), raft);
    }

    private void readStore(Path store) throws IOException {
        if (!DurableFiles.exists(store.resolve("CURRENT"))) {
            return;
        }
        try {
            Position position = WriteBehindStore.readPosition(store);
            clusterId = Math.max(
                    CoordinationMachine.metadataOf(taker -> WriteBehindStore.readOrigins(store, taker))
                            .clusterId(),
                    position.zxid() > 0 ? ClusterId.UNNAMED : ClusterId.NONE);
            if (position.index() >= 0) {
                applied = new LogPosition(position.term(), position.index());
                // srvr counts the root twice, as ZooKeeper 3.9.5 does.
                tree = Optional.of(new ServerCopy.Tree(position.zxid(), position.znodes() + 1));
            }
        } catch (StoreException failed) {
            remarks.add("its store is corrupt: "
                    + StoreCheck.COMPLETE
                            .on(new DeviceReader()::damageIn)
                            .explain(failed, store)
                            .orElseThrow(() -> new IOException(failed.getMessage(), failed)));
        }
    }

    private ServerCopy withLog(ServerRecord stored, RaftSettings raft) throws IOException {
        ServerRecord record = stored;
        LogContent content = RaftNode.logContent(raft);
        Optional<RaftView> log = Optional.empty();
        try {
            log = Optional.of(StoppedLog.view(raft, applied));
        } catch (DamagedLogException corrupt) {
            remarks.add(corrupt.getMessage());
            record = stored.withCorruptLog(String.valueOf(corrupt.getMessage()));
        }
        if (!stored.reason().isEmpty()) {
            remarks.add(stored.reason());
        }
        LocalFacts facts = new LocalFacts(
                new AdmissionSettings(raft.serverId(), raft.members(), Set.of()),
                new LocalFacts.Disk(content, 0, applied, clusterId),
                clusterId,
                log,
                Optional.empty(),
                0,
                0);
        Phase phase = stored.condition() == ServerRecord.Condition.FENCED ? Phase.FENCED : phaseOf(record, content);
        ServerReport report = ServerReport.of(
                new AdmissionState(record, phase, Set.of(), Set.of(), Set.of(), Optional.empty(), false, false, 0),
                facts);
        // After a crash, the store can be far behind the log.
        return new ServerCopy(
                raft.self(),
                false,
                report,
                tree.filter(known -> applied.equals(report.last())),
                String.join("; ", remarks));
    }

    private static Phase phaseOf(ServerRecord record, LogContent content) {
        if (record.condition() != ServerRecord.Condition.SOUND || content.compareTo(record.log()) < 0) {
            return Phase.WAITING;
        }
        return record.isLearning() ? Phase.LEARNING : Phase.ASKING;
    }
}
