package io.paddock.server.admin;

import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.raft.FatalHandler;
import io.paddock.server.admin.clients.AccessReport;
import io.paddock.server.admin.clients.LimitChanges;
import io.paddock.server.admin.clients.LimitLoader;
import io.paddock.server.admin.clients.LimitReport;
import io.paddock.server.admin.clients.SessionPages;
import io.paddock.server.admin.disk.DiskGuard;
import io.paddock.server.admin.health.HealthMonitor;
import io.paddock.server.admin.load.LoadReport;
import io.paddock.server.admin.load.LoadReports;
import io.paddock.server.admin.load.OwnLoad;
import io.paddock.server.admin.monitor.ServerStatus;
import io.paddock.server.admin.operations.BackupReading;
import io.paddock.server.admin.operations.ChangeReading;
import io.paddock.server.admin.operations.ChildPages;
import io.paddock.server.admin.operations.LeadershipMove;
import io.paddock.server.admin.operations.Operations;
import io.paddock.server.admin.operations.Operations.Handler;
import io.paddock.server.admin.operations.OperatorRights;
import io.paddock.server.admin.operations.PurgeRequest;
import io.paddock.server.admin.operations.RestoreCoordinator;
import io.paddock.server.admin.operations.RestoreRequest;
import io.paddock.server.admin.operations.Sender;
import io.paddock.server.admin.operations.SubtreeDeletion;
import io.paddock.server.admin.operations.SystemZnodes;
import io.paddock.server.admin.operations.Upload;
import io.paddock.server.admin.operations.ZnodeKinds;
import io.paddock.server.admin.past.PastReadings;
import io.paddock.server.admin.status.ClientAddresses;
import io.paddock.server.admin.status.Inquiries;
import io.paddock.server.admin.status.LiveStatus;
import io.paddock.server.admin.status.MemberFigures;
import io.paddock.server.admin.status.OwnAnswers;
import io.paddock.server.admin.status.OwnCondition;
import io.paddock.server.admin.status.ServerFigures;
import io.paddock.server.admin.status.SessionOverview;
import io.paddock.server.admin.tenants.Tenants;
import io.paddock.server.client.ConnectionTable;
import io.paddock.server.client.RefusedClients;
import io.paddock.server.client.ServerGate;
import io.paddock.server.config.OperatorSettings;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.EnsembleDuties;
import io.paddock.server.ensemble.Membership;
import io.paddock.server.ensemble.Replication;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.ensemble.protocol.DescribeLoad;
import io.paddock.server.ensemble.protocol.DescribePurge;
import io.paddock.server.ensemble.protocol.ListBackups;
import io.paddock.server.ensemble.protocol.ListDenials;
import io.paddock.server.ensemble.protocol.VerifyUpload;
import io.paddock.server.ensemble.replica.Leadership;
import io.paddock.server.ensemble.replica.PublishedTree;
import io.paddock.server.metrics.Floods;
import io.paddock.server.metrics.RequestSamples;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.process.NamedThreads;
import io.paddock.server.process.OnDemandThreads;
import io.paddock.server.process.OptionalWork;
import io.paddock.server.process.ProductVersion;
import io.paddock.server.process.ServerTimer;
import io.paddock.server.request.audit.AuditLog;
import io.paddock.server.request.pipeline.GrowthLimit;
import io.paddock.server.request.pipeline.OperatorActions.Answer;
import io.paddock.server.request.pipeline.OperatorActions.Next;
import io.paddock.server.request.pipeline.OperatorActions.Write;
import io.paddock.server.request.read.ChildNames;
import io.paddock.server.request.read.ZnodePermissions;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.subtree.ReadingException;
import io.paddock.server.request.subtree.SubtreePages;
import io.paddock.server.request.subtree.Subtrees;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.server.request.wire.ReservedRequest;
import io.paddock.server.request.write.OwnWrites;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.backup.Backups;
import io.paddock.server.storage.backup.Series;
import io.paddock.server.storage.changes.ChangeFeed;
import io.paddock.session.Owner;
import io.paddock.store.Position;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Creates what operators use in a running server: backups, their own requests, and the overview of the ensemble. Any thread. */
public final class OperatorServices implements AutoCloseable {

    private static final long STOP_SECONDS = 10;

    private final int id;
    private final PeerChannel peers;
    private final Replication replication;
    private final PublishedState published;
    private final ConnectionTable connections;
    private final Backups backups;
    private final BackupReading snapshots;
    private final Subtrees subtrees;
    private final SubtreePages subtreePages;
    private final PastReadings past;
    private final DiskGuard disks;
    private final OperatorRights rights;
    private final AccessControl rules;
    private final DataDirectory data;
    private final LimitChanges limiting;
    private final Tenants tenants;

    /** Loads the client limits, which must not wait for the requests of a flooding client. */
    private final ExecutorService limits;
    /** Reads the pages of subtrees. One thread leaves the other cores to writes, and the connections take turns. */
    private final ExecutorService paging;

    /** Exists once this server can ask the other members. */
    private volatile Optional<Overview> overview = Optional.empty();

    /** Checks the health, which waits for other servers. */
    private final ExecutorService monitoring;

    /** Collects the statistics of this server, which may wait for a disk for any time. */
    private final ExecutorService measuring;

    /** Has threads only during a restore: for the trial of this server, and to coordinate. */
    private final ThreadPoolExecutor restores;

    /**
     * The threads for requests on reserved paths.
     *
     * @param worker a single thread that runs them
     */
    public record Threads(Executor worker, ServerTimer timer) {}

    /**
     * Creates the services of a server that has joined its ensemble.
     *
     * @param scans a single thread that scans the tree for the permissions of clients
     */
    public OperatorServices(
            ServerConfig config,
            Membership membership,
            Replication replication,
            PublishedState published,
            ConnectionTable connections,
            Optional<ChangeFeed> changes,
            AccessControl rules,
            AuditLog audit,
            Executor scans,
            FatalHandler fatal)
            throws IOException {
        this.data = DataDirectory.of(config);
        this.rules = rules;
        this.id = membership.id();
        this.peers = membership.peers();
        this.replication = replication;
        this.published = published;
        this.connections = connections;
        this.disks = new DiskGuard(config.storage(), membership, replication, published, changes, fatal);
        disks.prepare();
        this.past = new PastReadings(
                config,
                replication.past(),
                () -> inLogFiles(positionOf(published), replication),
                () -> published.machine().metadata(),
                replication.time()::present,
                disks.limit(),
                disks.purge()::isDue,
                fatal);
        // Discards the requests that arrive while this server stops.
        this.restores = new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                1,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                OptionalWork.threads("restore", "verify an uploaded backup"),
                new ThreadPoolExecutor.DiscardPolicy());
        this.monitoring = OnDemandThreads.atMost(2, new NamedThreads("health", fatal));
        this.measuring = OnDemandThreads.atMost(1, new NamedThreads("statistics", fatal));
        this.paging = OnDemandThreads.atMost(1, new NamedThreads("subtrees", fatal));
        this.limits = OnDemandThreads.atMost(1, new NamedThreads("limits", fatal));
        OwnWrites writes = new OwnWrites(replication.batcher(), new Owner(id, 0));
        this.limiting = new LimitChanges(published, writes, limits);
        this.tenants = new Tenants(config, published, rules, writes, limiting::remove, audit);
        this.rights = new OperatorRights(config.operators(), published, rules, scans);
        this.subtrees = new Subtrees(published, rules::of, System::nanoTime);
        this.subtreePages = new SubtreePages(subtrees);
        this.snapshots = new BackupReading(
                () -> published.store().freeze(), published.grants(), ProductVersion.release(), System::nanoTime);
        this.backups = Backups.schedule(
                config.backups(),
                id,
                () -> published.store().freeze(),
                ProductVersion.release(),
                // A new server has no znodes until it has applied the first entry.
                () -> replication.leadership().role() != Leadership.ServingRole.ALONE && published.zxid() > 0,
                Executors.newSingleThreadExecutor(new NamedThreads("backup", fatal)));
    }

    /** Waits for the end of the entry that is being published, whose replies may have left already. */
    private static Position positionOf(PublishedState published) {
        published.lock().lockShared();
        try {
            return published.machine().position();
        } finally {
            published.lock().unlockShared();
        }
    }

    /** Returns the limit that rejects new data while disks are nearly full. */
    public GrowthLimit growth() {
        return disks.limit();
    }

    /** See {@link OperatorRights#describe}. */
    public String describeOperators() {
        return rights.describe();
    }

    /** Returns whether this server has yet to complete a purge. */
    public boolean isPurging() {
        return disks.purge().isDue();
    }

    /** Returns the tenants. */
    public Tenants tenants() {
        return tenants;
    }

    /** Returns the backups of this server. */
    public Backups backups() {
        return backups;
    }

    /** Returns the threads that check the health. */
    public Executor monitoring() {
        return monitoring;
    }

    /** Discards the backups, uploads and readings that no client uses any more. The thread for requests on reserved paths. */
    public void discardUnused() {
        subtreePages.endOverdue();
        snapshots.closeIdle();
        if (disks.purge().isDue()) {
            snapshots.closeUnnamed();
        }
        replication.trial().discardUnused(System.nanoTime());
        past.releaseIdle();
    }

    /**
     * Creates the requests on reserved paths.
     *
     * @param changes the recorded changes, if there are any
     */
    public Operations requests(
            OperatorSettings settings,
            EnsembleDuties ensemble,
            Optional<ChangeFeed> changes,
            Threads threads,
            AuditLog audit,
            Floods floods) {
        new LimitLoader(published, connections, rules, floods, threads.timer(), limits).start();
        return new Operations(
                rights::check,
                settings,
                new Operations.Threads(threads.worker(), monitoring, paging),
                handlers(settings, ensemble, changes),
                audit);
    }

    private Function<ReservedRequest, Handler> handlers(
            OperatorSettings settings, EnsembleDuties ensemble, Optional<ChangeFeed> changes) {
        Upload upload = new Upload(() -> published.znode(ZnodePath.UPLOAD), new SystemZnodes(published)::areOpenTo);
        RestoreRequest restore = restoreRequest(upload);
        LeadershipMove leadership = new LeadershipMove(id, replication.raft());
        ChildPages children = new ChildPages(new ChildNames(published));
        ClientAddresses servers = new ClientAddresses(
                () -> overview.map(all -> all.members().collect()).orElse(List.of()));
        PurgeRequest purge = new PurgeRequest(() -> published.machine().metadata(), replication.proposer());
        return request -> switch (request) {
            case FINALIZE_UPGRADE ->
                (wanted, sender) -> Answer.of(ensemble.formats().finalizeUpgrade(wanted.argument()));
            case EXPIRE_SESSION ->
                (wanted, sender) -> Answer.of(replication.sessions().expire(wanted.argument()));
            case SET_LIMIT -> (wanted, sender) -> Answer.of(limiting.set(wanted.argument(), sender));
            case REMOVE_LIMIT -> (wanted, sender) -> Answer.of(limiting.remove(wanted.argument()));
            case LIMITS -> (wanted, sender) -> reading(all -> all.limits().get().lines());
            case SESSIONS -> (wanted, sender) -> sessions(wanted.argument());
            case DENIALS ->
                (wanted, sender) ->
                        reading(all -> AccessReport.denials(all.inquiries().askAll(new ListDenials()))
                                + new AccessReport(rules).unsafeParents(published::znode));
            case CHANGE_TENANT ->
                (wanted, sender) ->
                        asking(inquiries -> tenants.change(wanted.argument(), sender.identities(), inquiries));
            case TENANTS -> (wanted, sender) -> asking(inquiries -> tenants.read(wanted.argument(), inquiries));
            case ACCESS ->
                (wanted, sender) -> new AccessReport(rules).grants(wanted.argument(), sender, published::znode);
            case MOVE_LEADER -> (wanted, sender) -> Answer.of(leadership.run(wanted.argument()));
            case BACKUP ->
                (wanted, sender) -> {
                    backups.begin(sender.isNamed() ? Series.MAIN : Series.UNLISTED);
                    return Answer.of(ErrorCode.OK);
                };
            case SNAPSHOT -> (wanted, sender) -> readBackup(wanted.argument(), sender);
            case PAST -> (wanted, sender) -> past.read(wanted.argument(), sender);
            case PURGE -> (wanted, sender) -> Answer.of(purge.begin(wanted.argument()));
            case PURGE_STATUS ->
                (wanted, sender) -> reading(all -> purge.describe(
                        all.inquiries().askAll(new DescribePurge()),
                        all.inquiries().askAll(new ListBackups())));
            case UPLOAD -> upload;
            case RESTORE -> (wanted, sender) -> Answer.of(restore.begin(wanted.argument(), sender));
            case DESCRIBE_TREE -> (wanted, sender) -> restore.describe(wanted.argument());
            case REMOVE_RESERVED -> (wanted, sender) -> removeReserved(wanted.write(), sender);
            case LAST_RESTORE -> (wanted, sender) -> restore.describeLast();
            case RIGHTS -> Operations.describingRights(settings, data.operatorSecret());
            case SERVERS -> (wanted, sender) -> servers.read();
            case HEALTH ->
                (wanted, sender) ->
                        reading(all -> all.health().check(sender.identities()).lines());
            case TOP -> (wanted, sender) -> reading(all -> load(all, sender));
            case CHILDREN ->
                (wanted, sender) ->
                        children.read(wanted.argument(), sender.identities(), rules.of(sender.identities()));
            case KINDS ->
                (wanted, sender) -> new ZnodeKinds(published::znode).read(wanted.argument(), sender.identities());
            case SUBTREE -> (wanted, sender) -> readSubtree(wanted.argument(), sender);
            case CHANGES ->
                (wanted, sender) -> changes.map(feed -> new ChangeReading(feed, published::zxid)
                                .read(wanted.argument(), sender.identities(), rules.of(sender.identities())))
                        .orElse(Answer.of(ErrorCode.NO_NODE));
            case DELETE_TREE -> new SubtreeDeletion(published::znode);
        };
    }

    /** The deletion could take the client limits along, whose ACLs a restored backup may have opened, or the rules. */
    private Next removeReserved(Command deletion, Sender sender) {
        boolean isAllowed =
                (sender.isTrusted() || !published.znode(ZnodePath.CLIENT_LIMITS).exists())
                        && !(published.znode(ZnodePath.RULES).exists() && OperatorPaths.deletesRules(deletion));
        return isAllowed ? new Write(deletion, sender.identities()) : Answer.of(ErrorCode.NO_AUTH);
    }

    private Answer readSubtree(String argument, Sender sender) {
        try {
            return new Answer(ErrorCode.OK, subtreePages.read(argument, sender.session(), sender.identities()));
        } catch (ReadingException failed) {
            return Answer.of(failed.error());
        }
    }

    private Answer readBackup(String argument, Sender sender) {
        if (!sender.isTrusted() && rules.hidesHashesFrom(sender.identities())) {
            return Answer.of(ErrorCode.NO_AUTH);
        }
        return sender.isNamed() || !disks.purge().isDue()
                ? snapshots.read(argument, sender)
                : Answer.of(ErrorCode.THROTTLED_OP);
    }

    private RestoreRequest restoreRequest(Upload upload) {
        RestoreCoordinator coordinator = new RestoreCoordinator(
                new PublishedTree(published),
                published::machine,
                version -> overview.map(all -> all.inquiries().askAll(new VerifyUpload(version)))
                        .orElseGet(TreeMap::new),
                replication.proposer(),
                restores,
                rules);
        return new RestoreRequest(published::machine, coordinator, replication.restorer()::refusal, upload);
    }

    private Answer sessions(String argument) {
        return overview.map(all -> new SessionPages(all.sessions(), all.inquiries()).read(argument))
                .orElse(Answer.of(ErrorCode.OPERATION_TIMEOUT));
    }

    private Answer asking(Function<Inquiries, Answer> answer) {
        return overview.map(Overview::inquiries).map(answer).orElse(Answer.of(ErrorCode.OPERATION_TIMEOUT));
    }

    private Answer reading(Function<Overview, String> text) {
        return overview.map(text).map(Answer::of).orElse(Answer.of(ErrorCode.OPERATION_TIMEOUT));
    }

    /** On the client port, only four-letter commands that are off by default list other clients. So they need an operator. */
    private static String load(Overview all, Sender sender) {
        LoadReport report = all.load().read(sender.identities());
        LoadReport shown = sender.isOperator() ? report : report.withoutClients();
        return "operator=" + sender.isOperator() + "\n" + shown.lines()
                + new SessionPages(all.sessions(), all.inquiries())
                        .connections(all.sessions().among(sender.isTrusted() ? shown.connectedSessions() : List.of()));
    }

    /** Creates the figures of this server, for operators here and at other servers. */
    public ServerFigures figures(
            LiveStatus status, ServerStatistics statistics, RefusedClients refusals, BooleanSupplier isUnchecked) {
        List<Path> folders = List.of(
                status.config().storage().dataDir(), status.config().storage().dataLogDir());
        return new ServerFigures(
                status,
                statistics,
                new OwnCondition(folders, statistics, backups, refusals, isUnchecked),
                growth()::spareBytes,
                measuring);
    }

    /** Creates the overview, and starts to follow the disk space. From now on, the requests can name the other servers. */
    public Overview overview(ServerStatus status, ServerFigures figures, RequestSamples samples, ServerGate gate) {
        SessionOverview sessions = new SessionOverview(published, connections);
        MemberFigures members = new MemberFigures(id, status, figures, peers.statuses()::current);
        OwnLoad load = new OwnLoad(samples, published, sessions);
        OwnAnswers own = new OwnAnswers(
                sessions,
                backups,
                version -> replication.trial().verdictOn(version, restores),
                load::describe,
                disks.purge()::describe,
                new AccessReport(rules)::own,
                gate);
        Inquiries inquiries = new Inquiries(id, status, own, peers);
        gate.ungranted().announceWith(inquiries::tellOthers);
        HealthMonitor health = new HealthMonitor(
                members,
                replication.admission(),
                () -> published.machine().format(),
                growth()::reason,
                () -> connections.activeLimits().size(),
                rights);
        LoadReports reports =
                new LoadReports(() -> inquiries.askAll(new DescribeLoad()), new ZnodePermissions(published, rules));
        overview = Optional.of(new Overview(
                members,
                sessions,
                replication.elections(),
                backups,
                inquiries,
                health,
                reports,
                load,
                () -> LimitReport.of(published, inquiries),
                rights,
                subtrees));
        disks.start();
        return overview.get();
    }

    /** Gives up an unfinished backup and the verification of a restore, and waits until their files are deleted. */
    @Override
    public void close() {
        restores.shutdownNow();
        monitoring.shutdownNow();
        measuring.shutdownNow();
        limits.shutdownNow();
        paging.shutdownNow();
        backups.close();
        past.close();
        disks.close();
        try {
            // A check of the health reads the state of Raft and the store, which close next.
            for (ExecutorService threads : List.of(restores, monitoring, measuring, limits, paging)) {
                var _ = threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** A replay reads the files of the log, which may lack the last applied entries. */
    private static Position inLogFiles(Position applied, Replication replication) {
        replication.awaitDurable(applied.index());
        return applied;
    }
}
