package io.paddock.server.management;

import io.paddock.outcome.ErrorCode;
import io.paddock.raft.FatalHandler;
import io.paddock.server.admin.ProductVersion;
import io.paddock.server.admin.ServerStatus;
import io.paddock.server.backup.Backups;
import io.paddock.server.changes.ChangeFeed;
import io.paddock.server.config.BackupSettings;
import io.paddock.server.io.NamedThreads;
import io.paddock.server.io.ServerTimer;
import io.paddock.server.member.EnsembleDuties;
import io.paddock.server.member.Membership;
import io.paddock.server.member.Replication;
import io.paddock.server.net.ClientConnection;
import io.paddock.server.net.ConnectionTable;
import io.paddock.server.operations.ChangeReading;
import io.paddock.server.operations.ChildPages;
import io.paddock.server.operations.LeadershipMove;
import io.paddock.server.operations.Operations;
import io.paddock.server.operations.OperatorRights;
import io.paddock.server.operations.RestoreRequest;
import io.paddock.server.operations.SnapshotReading;
import io.paddock.server.overview.ClientAddresses;
import io.paddock.server.overview.Figures;
import io.paddock.server.overview.Inquiries;
import io.paddock.server.overview.Members;
import io.paddock.server.overview.Overview;
import io.paddock.server.overview.SessionOverview;
import io.paddock.server.peer.PeerChannel;
import io.paddock.server.replica.Leadership;
import io.paddock.server.request.read.ChildNames;
import io.paddock.server.request.state.PublishedState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/** Creates what operators use in a running server: backups, their own requests, and the overview of the ensemble. Any thread. */
public final class OperatorServices {

    private static final long IDLE_SNAPSHOTS_MS = 30_000;

    private final int id;
    private final PeerChannel peers;
    private final Replication replication;
    private final PublishedState published;
    private final ConnectionTable connections;
    private final Backups backups;
    /** The members of the ensemble, once this server can ask them. */
    private volatile Optional<Members> members = Optional.empty();

    /** Creates the services of a server that has joined its ensemble. */
    public OperatorServices(
            BackupSettings settings,
            Membership membership,
            Replication replication,
            PublishedState published,
            ConnectionTable connections,
            FatalHandler fatal) {
        this.id = membership.id();
        this.peers = membership.peers();
        this.replication = replication;
        this.published = published;
        this.connections = connections;
        this.backups = Backups.schedule(
                settings,
                id,
                () -> published.store().freeze(),
                ProductVersion.release(),
                // A new server has no znodes until it has applied the first entry.
                () -> replication.leadership().standing() != Leadership.Standing.ALONE && published.zxid() > 0,
                Executors.newSingleThreadExecutor(new NamedThreads("backup", fatal)));
    }

    /** Returns the backups of this server. */
    public Backups backups() {
        return backups;
    }

    /**
     * Creates the requests of operators, by the name after {@code /zookeeper/paddock/}.
     *
     * @param changes the recorded changes, if there are any
     * @param worker a single thread that runs them
     */
    public Operations requests(
            EnsembleDuties ensemble, Optional<ChangeFeed> changes, Executor worker, ServerTimer timer) {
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
                                    backups.begin();
                                    return ErrorCode.OK;
                                }),
                Map.of("snapshot", snapshots, "restore", restore::describe),
                clientReadings(changes));
    }

    private Map<String, Operations.ClientReading> clientReadings(Optional<ChangeFeed> changes) {
        Map<String, Operations.ClientReading> readings = new TreeMap<>();
        readings.put("children", new ChildPages(new ChildNames(published)));
        readings.put(
                "servers",
                new ClientAddresses(() -> members.map(Members::collect).orElse(List.of())));
        changes.ifPresent(feed -> readings.put("changes", new ChangeReading(feed)));
        return readings;
    }

    /** Creates the overview. From now on, the requests can name the other servers. */
    public Overview overview(ServerStatus status, Figures figures) {
        SessionOverview sessions = new SessionOverview(published, this::addressOf);
        Overview overview = new Overview(
                new Members(id, status, figures, peers::status),
                sessions,
                replication.elections(),
                backups,
                new Inquiries(id, status, sessions, backups, peers::ask));
        members = Optional.of(overview.members());
        return overview;
    }

    private String addressOf(long session) {
        return connections.all().stream()
                .filter(connection -> connection.pipeline().sessionId() == session)
                .map(ClientConnection::address)
                .findFirst()
                .orElse("");
    }
}
