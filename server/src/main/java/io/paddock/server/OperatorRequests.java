package io.paddock.server;

import io.paddock.outcome.ErrorCode;
import io.paddock.server.admin.ProductVersion;
import io.paddock.server.changes.ChangeFeed;
import io.paddock.server.io.ServerTimer;
import io.paddock.server.operations.ChangeReading;
import io.paddock.server.operations.ChildPages;
import io.paddock.server.operations.LeadershipMove;
import io.paddock.server.operations.Operations;
import io.paddock.server.operations.OperatorRights;
import io.paddock.server.operations.RestoreRequest;
import io.paddock.server.operations.SnapshotReading;
import io.paddock.server.overview.ClientAddresses;
import io.paddock.server.request.read.ChildNames;
import io.paddock.server.request.state.PublishedState;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/** The requests of operators that this server offers, by the name after {@code /zookeeper/paddock/}. */
final class OperatorRequests {

    private static final long IDLE_SNAPSHOTS_MS = 30_000;

    private OperatorRequests() {}

    /**
     * Creates the requests.
     *
     * @param changes the recorded changes, if there are any
     * @param worker a single thread that runs them
     * @param backup starts to save a backup
     * @param addresses returns the addresses of all members for clients
     */
    static Operations create(
            int id,
            PublishedState published,
            EnsembleDuties ensemble,
            Replication replication,
            Optional<ChangeFeed> changes,
            Executor worker,
            ServerTimer timer,
            Runnable backup,
            ClientAddresses addresses) {
        SnapshotReading snapshots =
                new SnapshotReading(() -> published.store().freeze(), ProductVersion.release(), System::nanoTime);
        RestoreRequest restore = new RestoreRequest(
                published::machine,
                replication.proposer(),
                () -> replication.restorer().refusal());
        timer.every(IDLE_SNAPSHOTS_MS, () -> worker.execute(snapshots::closeIdle));
        return new Operations(
                new OperatorRights(published)::has,
                worker,
                Map.of(
                        "format", ensemble.formats()::finalizeUpgrade,
                        "expired-session", replication.sessions()::expire,
                        "leader", new LeadershipMove(id, replication.raft()),
                        "restore", restore::begin,
                        "backup",
                                argument -> {
                                    backup.run();
                                    return ErrorCode.OK;
                                }),
                Map.of("snapshot", snapshots, "restore", restore::describe),
                clientReadings(published, changes, addresses));
    }

    private static Map<String, Operations.ClientReading> clientReadings(
            PublishedState published, Optional<ChangeFeed> changes, ClientAddresses addresses) {
        Map<String, Operations.ClientReading> readings = new TreeMap<>();
        readings.put("children", new ChildPages(new ChildNames(published)));
        readings.put("servers", addresses);
        changes.ifPresent(feed -> readings.put("changes", new ChangeReading(feed)));
        return readings;
    }
}
