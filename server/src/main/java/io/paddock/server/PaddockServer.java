package io.paddock.server;

import io.paddock.budget.MemoryBudget;
import io.paddock.clients.OperatorSecret;
import io.paddock.outcome.ErrorCode;
import io.paddock.raft.DamagedLogException;
import io.paddock.raft.FatalHandler;
import io.paddock.server.StartupScope.Part;
import io.paddock.server.admin.OperatorServices;
import io.paddock.server.admin.Overview;
import io.paddock.server.admin.monitor.EnvironmentListing;
import io.paddock.server.admin.monitor.FourLetterCommands;
import io.paddock.server.admin.monitor.ProcessFourLetterCommands;
import io.paddock.server.admin.operations.Features;
import io.paddock.server.admin.status.LiveStatus;
import io.paddock.server.admin.status.ServerFigures;
import io.paddock.server.client.ClientConnection;
import io.paddock.server.client.ClientListener;
import io.paddock.server.client.ClientPort;
import io.paddock.server.client.ClientPorts;
import io.paddock.server.client.ConnectionLimitsFactory;
import io.paddock.server.client.ConnectionTable;
import io.paddock.server.client.ServerGate;
import io.paddock.server.client.ServiceLevel;
import io.paddock.server.client.StartupPorts;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.HostPort;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.EnsembleDuties;
import io.paddock.server.ensemble.Membership;
import io.paddock.server.ensemble.OlderEnsembleCheck;
import io.paddock.server.ensemble.PeerRequestHandler;
import io.paddock.server.ensemble.PeerWriteDelays;
import io.paddock.server.ensemble.Replication;
import io.paddock.server.ensemble.admission.ServerRecord;
import io.paddock.server.ensemble.lease.LeaseRule;
import io.paddock.server.ensemble.reconfig.ConfigNode;
import io.paddock.server.ensemble.reconfig.Reconfigurations;
import io.paddock.server.ensemble.repair.HotCopy;
import io.paddock.server.ensemble.repair.StoreCondition;
import io.paddock.server.ensemble.repair.StoreRepair;
import io.paddock.server.ensemble.replica.DivergenceDetector;
import io.paddock.server.ensemble.replica.Leadership;
import io.paddock.server.ensemble.replica.StateOpener;
import io.paddock.server.http.OperatorPorts;
import io.paddock.server.http.api.ChangeFeedFactory;
import io.paddock.server.http.api.CommandBackend;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.migration.MigrationAnswers;
import io.paddock.server.migration.Retirement;
import io.paddock.server.migration.TakeoverFiles;
import io.paddock.server.process.LoopPulse;
import io.paddock.server.process.OptionalWork;
import io.paddock.server.process.RestartHandler;
import io.paddock.server.process.ServerTimer;
import io.paddock.server.request.audit.AuditLog;
import io.paddock.server.request.pipeline.RequestPath;
import io.paddock.server.request.pipeline.SharedParts;
import io.paddock.server.request.read.LongReplies;
import io.paddock.server.request.read.RecordLoader;
import io.paddock.server.request.read.ServerFeatures;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.security.auth.AccessPolicy;
import io.paddock.server.security.auth.AccessPolicyFactory;
import io.paddock.server.security.auth.OperatorLogins;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.rules.Tenant;
import io.paddock.server.security.tls.KeyFiles;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.DirectoryLock;
import io.paddock.server.storage.LoginPage;
import io.paddock.server.storage.RunningNote;
import io.paddock.server.storage.SecretFile;
import io.paddock.server.storage.changes.ChangeFeed;
import io.paddock.server.storage.past.PastFiles;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One server: creates all parts in phases, each of which returns what the next ones need. A {@link StartupScope} closes them. Requests do not pass through it.
 *
 * <p>One thread starts it and one closes it.
 */
public final class PaddockServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PaddockServer.class);

    private final ServerConfig config;
    private final StartupScope scope;
    private final Host host;
    private final DataDirectory data;
    private final Retirement retirement;
    private final AtomicBoolean hasServed = new AtomicBoolean();

    private final KeyFiles keys = new KeyFiles();
    private final OperatorLogins operatorLogins;
    private final ServerStatistics statistics;
    private final MemoryBudget budget;
    private final StoreCondition store;
    private final FatalHandler fatal;
    private final ServerThreads threads;
    private final ServerTimer timer;
    private final AuditLog audit;
    private final Ports ports;
    private final Membership membership;
    private final Replicated replicated;
    private final Listeners listeners;

    /** The program that runs the server. */
    record Host(
            FatalHandler fatal,
            RestartHandler restart,
            StartListener listener,
            ServerRun run,
            LongAdder droppedLogMessages) {}

    /** The open ports for operators, and what the client ports will need. */
    private record Ports(
            OperatorPorts operators,
            List<ClientPort> clients,
            AccessPolicy access,
            ProcessFourLetterCommands words,
            Optional<String> console) {}

    /** The state, and the parts that change it once Raft runs. */
    private record Replicated(
            PublishedState published,
            Optional<ChangeFeed> changes,
            ConnectionTable connections,
            Replication replication,
            ConfigNode configNode,
            EnsembleDuties ensemble) {}

    /** The open client ports, and the parts behind them. */
    private record Listeners(
            OperatorServices services,
            ServerGate gate,
            LiveStatus status,
            ClientListener clients,
            Runnable secretRenewal) {}

    private PaddockServer(ServerConfig config, Host host, StartupScope scope) throws IOException {
        this.config = config;
        this.host = host;
        this.scope = scope;
        statistics = new ServerStatistics(host.droppedLogMessages());
        operatorLogins = new OperatorLogins(config.periods().secret(), System::nanoTime);
        OlderEnsembleCheck.beforeStart(config);
        data = lockDirectories();
        retirement = new Retirement(config);
        budget = new MemoryBudget(config.limits().clientBytesMax());
        store = new StoreCondition(config, data, host.restart());
        scope.own(Part.STORE, store::close);
        fatal = store.before(host.fatal());
        threads = ServerThreads.start(config.clientPort().eventLoopThreads(), fatal);
        scope.own(Part.THREADS, threads::close);
        timer = new ServerTimer(config.ensemble().tickTimeMs(), statistics, fatal);
        scope.own(Part.TIMER, timer::close);
        audit = threads.audit().log(config.admin().audits(), statistics);
        ports = openOperatorPorts();

        StateOpener opener = new StateOpener(config.storage(), statistics, budget, fatal);
        HotCopy.settle(config, data, opener);
        store.open(opener, new TakeoverFiles(data).isFounder());
        PeerRequestHandler peerRequests =
                new PeerRequestHandler(config, MigrationAnswers.afterCutover(data), host.listener()::waitingForPeers);
        ports.words().explainWith(peerRequests::trouble, peerRequests::missingServers);
        ports.words().findStandstillWith(peerRequests::standstill);
        membership = joinEnsemble(peerRequests);
        replicated = prepareReplication(opener, obtainState(opener));
        listeners = openListeners();
        startRaft();
        noteStandaloneRun();
        serve(peerRequests);
    }

    /**
     * Starts a server that cannot restart itself, unlike one in a {@link RestartLoop}. When this returns, it is about to
     * serve. A new server of an ensemble first waits for a majority of the others.
     *
     * @param fatal ends the process if it cannot go on safely
     * @throws IOException if it cannot start; nothing stays open then
     */
    public static PaddockServer start(ServerConfig config, FatalHandler fatal, StartListener listener)
            throws IOException {
        RestartHandler restart = reason -> fatal.halt("the store is damaged", new IOException(reason));
        return start(config, new Host(fatal, restart, listener, new ServerRun(), new LongAdder()));
    }

    static PaddockServer start(ServerConfig config, Host host) throws IOException {
        try (StartupScope scope = new StartupScope()) {
            PaddockServer server = new PaddockServer(config, host, scope);
            scope.keepOpen();
            return server;
        }
    }

    private DataDirectory lockDirectories() throws IOException {
        DataDirectory directories = DataDirectory.of(config);
        // Locking writes too.
        PastFiles.makeRoomToStart(directories, File::getUsableSpace);
        List<DirectoryLock> locks = directories.lock();
        scope.own(Part.LOCKS, () -> locks.forEach(DirectoryLock::close));
        directories.prepare();
        return directories;
    }

    /** After the start of Raft, which fails for the data of an ensemble. */
    private void noteStandaloneRun() throws IOException {
        if (config.ensemble().isStandalone()) {
            RunningNote note = new RunningNote(data.log());
            note.write();
            scope.own(Part.RUNNING_NOTE, note::end);
        }
    }

    private Ports openOperatorPorts() throws IOException {
        List<ClientPort> clients = ClientPorts.of(config.clientPort(), keys, threads.handshakes());
        AccessPolicy access = AccessPolicyFactory.policy(config, statistics).withSecret(operatorLogins);
        AccessControl rules = access.rules();
        rules.logRules();
        rules.onChange(() -> statistics
                .namespaces()
                .useTenants(rules.stored().present().stream().map(Tenant::root).toList()));
        ProcessFourLetterCommands words = new ProcessFourLetterCommands(config, EnvironmentListing::ofThisProcess);
        OperatorPorts operators = new OperatorPorts(config, words, threads.loops(), threads.handshakes());
        scope.own(Part.OPERATOR_PORTS, operators::close);
        operators.obey(rules);
        Optional<String> console = operators.open(keys);
        console.ifPresent(url -> host.listener()
                .consoleAt(url, data.loginPage().toAbsolutePath().normalize().toUri()));
        return new Ports(operators, clients, access, words, console);
    }

    private Membership joinEnsemble(PeerRequestHandler requests) throws IOException {
        Membership joined = host.run()
                .interruptibly(() -> Membership.join(
                        config, data, store, keys, requests, threads.peers(), fatal, host.restart(), startupPorts()));
        scope.own(Part.PEERS, joined::close);
        return joined;
    }

    private StartupPorts startupPorts() {
        return new StartupPorts(config, ports.clients(), threads.loops(), ports.words(), host.listener()::portsOpened);
    }

    private PublishedState obtainState(StateOpener opener) throws IOException {
        ServerRecord.Task task = membership.admission().state().record().task();
        if (task == ServerRecord.Task.SET_ASIDE_ALL || task == ServerRecord.Task.SET_ASIDE_LOG) {
            ServerRecord record = membership.admission().state().record();
            membership.admission().setAside(task, store.planSetAside(record, membership.snapshots()));
        }
        PublishedState published = store.state(opener, membership, startupPorts(), host.run()::hasEnded);
        membership.formats().require(published.machine().format());
        return published;
    }

    private Replicated prepareReplication(StateOpener opener, PublishedState published) throws IOException {
        Optional<ChangeFeed> changes = ChangeFeedFactory.open(config, data, published, this::servesNowOrSoon, fatal);
        scope.own(Part.CHANGE_STREAMS, () -> changes.ifPresent(ChangeFeed::endStreams));
        scope.own(Part.CHANGE_FEED, () -> changes.ifPresent(ChangeFeed::close));
        ConnectionTable connections = new ConnectionTable(
                ConnectionLimitsFactory.limits(config), ports.operators().sockets());
        Replication replication = new Replication(
                config,
                membership,
                data,
                opener,
                published,
                connections,
                timer,
                new LoopPulse(
                        threads.loops().all(),
                        config.sessions().checkPeriodMs(config.ensemble().tickTimeMs())),
                statistics,
                audit,
                changes,
                this::standingChanged,
                fatal);
        scope.own(Part.REPLICATION, () -> {
            if (!replication.stop()) {
                scope.abandon(Part.STORE);
            }
        });
        ConfigNode configNode = new ConfigNode(published);
        EnsembleDuties ensemble = new EnsembleDuties(
                config.ensemble(), membership, replication, published, configNode, threads.operations(), fatal);
        ports.operators().probes().explainWith(replication::obstacle);
        return new Replicated(published, changes, connections, replication, configNode, ensemble);
    }

    private boolean servesNowOrSoon() {
        return listeners.gate().isServing() || listeners.gate().servesSoon();
    }

    private Listeners openListeners() throws IOException {
        Replication replication = replicated.replication();
        PublishedState published = replicated.published();
        OperatorServices services = new OperatorServices(
                config,
                membership,
                replication,
                published,
                replicated.connections(),
                replicated.changes(),
                ports.access().rules(),
                audit,
                threads.rights(),
                fatal);
        scope.own(Part.OPERATOR_SERVICES, services::close);
        ServerGate gate = gate(requestPath(services));
        ports.access().rules().onChange(gate::rulesChanged);
        LiveStatus status = new LiveStatus(
                config,
                published,
                replication,
                gate,
                replicated.configNode(),
                data,
                services.backups(),
                keys,
                services::isPurging,
                replicated.changes());
        if (!config.ensemble().isStandalone()) {
            gate.obey(replication.leases());
        }
        gate.answerFourLetterCommandsWith(new FourLetterCommands(ports.words(), status, statistics));
        ClientListener clients = ClientListener.open(
                ports.clients(), threads.loops(), config.clientPort().listenBacklog(), gate);
        scope.own(Part.CLIENT_PORTS, clients::close);
        List<InetSocketAddress> addresses = clients.addresses();
        Runnable secretRenewal = () -> renewSecret(addresses, ports.console());
        secretRenewal.run();
        LOG.info(
                "the client port is {}",
                addresses.stream()
                        .map(address -> HostPort.of(address).toString())
                        .collect(Collectors.joining(" and ")));
        return new Listeners(services, gate, status, clients, secretRenewal);
    }

    private void renewSecret(List<InetSocketAddress> addresses, Optional<String> console) {
        String login = operatorLogins.next();
        new SecretFile(data.operatorSecret()).replace(OperatorSecret.text(login, addresses));
        console.ifPresent(url -> new SecretFile(data.loginPage()).replace(LoginPage.text(url, login)));
    }

    private RequestPath requestPath(OperatorServices services) {
        Replication replication = replicated.replication();
        PublishedState published = replicated.published();
        EnsembleDuties ensemble = replicated.ensemble();
        Optional<ChangeFeed> changes = replicated.changes();
        int id = membership.id();
        Reconfigurations reconfigurations = new Reconfigurations(
                id,
                config.ensemble().standaloneEnabled(),
                replicated.configNode(),
                membership.peers(),
                replication.raft(),
                ensemble.members(),
                threads.operations());
        return new RequestPath(new SharedParts(
                published,
                replication.batcher(),
                replication.wakeups(),
                replication.readBarriers(config.requests().linearizableReads()),
                new RecordLoader(threads.loaders(), threads.scans(), System::nanoTime),
                new ServerFeatures(() -> Features.of(
                        config,
                        id,
                        published,
                        changes.isPresent(),
                        replication.past(),
                        ports.access().rules())),
                reconfigurations,
                services.requests(
                        config.operators(),
                        ensemble,
                        changes,
                        new OperatorServices.Threads(threads.operations(), timer),
                        audit,
                        statistics.floods()),
                statistics,
                audit,
                budget,
                services.growth(),
                new PeerWriteDelays(id, replication.raft(), published, membership.peers(), timer),
                new LongReplies(statistics, System::nanoTime)));
    }

    private ServerGate gate(RequestPath path) {
        return new ServerGate(
                config,
                replicated.connections(),
                path,
                replicated.replication().leadership(),
                membership.id(),
                membership.incarnation(),
                ports.access(),
                statistics,
                budget,
                new ServerGate.FourLetterThreads(threads.scans(), threads.words()));
    }

    private void startRaft() throws IOException {
        try {
            replicated.replication().start();
        } catch (DamagedLogException damaged) {
            store.logIsDamaged(damaged);
            membership.admission().logIsCorrupt(String.valueOf(damaged.getMessage()));
            throw damaged;
        }
        scope.own(Part.LEADERSHIP, replicated.replication()::transferLeadership);
    }

    private void serve(PeerRequestHandler peerRequests) {
        Replication replication = replicated.replication();
        PublishedState published = replicated.published();
        LiveStatus status = listeners.status();
        ports.operators().serve(status, statistics);
        ServerFigures figures = listeners
                .services()
                .figures(status, statistics, listeners.gate().refusals(), store::isUnchecked);
        Overview overview = listeners.services().overview(status, figures, statistics.samples(), listeners.gate());
        ports.operators().metrics().reportHealth(overview.health()::findings);
        replicated.changes().ifPresent(feed -> ports.operators().serveApi(listeners.gate(), feed, overview, published));
        ports.operators()
                .serveCommands(
                        new CommandBackend(listeners.gate(), overview, published, replication.restorer()::last, audit));
        peerRequests.open(new PeerRequestHandler.Parts(
                replication.raft(),
                replication.batcher(),
                replication.leases(),
                replication.ticks(),
                replication.leadership(),
                published,
                replicated.ensemble().members(),
                replicated.ensemble()::presence,
                replication.time()::steadyTime,
                figures::last,
                overview.inquiries().own()));
        scope.own(Part.PERIODIC_TASKS, timer::stopPeriodic);
        addPeriodicTasks(overview, figures);
        StoreRepair repair = new StoreRepair(store, membership, replication.raft(), published, peerRequests);
        scope.own(Part.STORE_SCAN, repair::close);
        repair.start(fatal, host.restart());
        scope.own(Part.AUDIT, audit::serverStops);
    }

    private void addPeriodicTasks(Overview overview, ServerFigures figures) {
        Replication replication = replicated.replication();
        ServerGate gate = listeners.gate();
        PeriodicTasks tasks = new PeriodicTasks(config, timer, threads, replication);
        tasks.forService(
                replicated.ensemble(),
                new ServiceLevel(config, replication.leadership(), membership.admission(), gate, store::isBehind));
        tasks.forFiles(keys, operatorLogins, listeners.secretRenewal(), ports.operators(), retirement);
        tasks.forAccessRules(gate, listeners.services().tenants(), overview.inquiries());
        tasks.forOperators(listeners.services(), overview, figures, gate);
        DivergenceDetector divergence = new DivergenceDetector(
                membership.id(),
                replicated.published()::digestSamples,
                replication.raft()::members,
                membership.peers().statuses()::current,
                statistics,
                threads.files(),
                membership.admission()::fence);
        tasks.forEnsemble(
                replicated.ensemble(),
                divergence,
                overview,
                listeners.services().monitoring());
    }

    /** Any thread. */
    private void standingChanged() {
        Replication replication = replicated.replication();
        boolean hasLeader = replication.leadership().role() != Leadership.ServingRole.ALONE;
        replication.elections().reachesLeader(hasLeader);
        if (!hasLeader) {
            return;
        }
        host.run().beginsToServe();
        replication.leases().leaderFound();
        if (listeners.gate().endReadOnly()) {
            replicated.connections().sendAllAway("this server has left read-only mode");
        }
        announceService();
    }

    private void announceService() {
        if (hasServed.get()) {
            return;
        }
        if (listeners.gate().lease().standing(LeaseRule.ANY_TIMEOUT) == LeaseRule.Standing.LAPSED) {
            listeners.gate().lease().afterRenewal(this::announceService);
        } else if (isServing() && hasServed.compareAndSet(false, true)) {
            HostPort address = HostPort.of(clientAddress());
            audit.serverStarted();
            LOG.info(
                    "{} This server's secret is in {}",
                    listeners.services().describeOperators(),
                    data.operatorSecret());
            endTakeover();
            host.listener().serving(address);
        }
    }

    /** A server that has a leader has its log too, or gets it. */
    private void endTakeover() {
        new OptionalWork("remove the files of the migration").runIn(threads.files(), retirement::served);
    }

    /** Whether this server serves clients. Any thread. */
    public boolean isServing() {
        return listeners.gate().isServing();
    }

    /** Ends a session for the program that contains this server, which needs no rights. Waits for the outcome. */
    public ErrorCode expireSession(long sessionId) {
        return replicated.replication().sessions().catchUpAndExpire(sessionId);
    }

    /** Whether this server leads and serves clients. A standalone server leads too. Any thread. */
    public boolean isLeader() {
        return replicated.replication().leadership().role() == Leadership.ServingRole.LEADING && isServing();
    }

    /** Whether the client of a session is connected to this server. Any thread. */
    public boolean serves(long sessionId) {
        return !replicated.connections().ofSession(sessionId).isEmpty();
    }

    /** Closes the connection of a session, which stays, and waits for that. Returns false if there is none. */
    public boolean dropConnection(long sessionId) {
        List<ClientConnection> connections = replicated.connections().ofSession(sessionId);
        connections.forEach(connection -> connection.closeAndWait("the program that contains this server drops it"));
        return !connections.isEmpty();
    }

    /** Where clients connect: the unencrypted port if there is one. */
    public InetSocketAddress clientAddress() {
        return listeners.clients().addresses().get(0);
    }

    /** The {@code server.N} lines that this server has last accepted. */
    List<EnsembleMember> listedServers() {
        return membership.listed().listed();
    }

    /** Stops like {@link #close}, but first waits for up to {@code paddock.stopWaitSeconds} while the quorum needs this server. */
    public void stop() {
        stop(() -> {});
    }

    /** Like {@link #stop()}, and runs {@code whileNeeded} about once a second while the quorum needs this server. */
    void stop(Runnable whileNeeded) {
        try {
            replicated.ensemble().awaitStop(whileNeeded);
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
        close();
    }

    /** Stops serving, and writes everything to disk that is not there yet. */
    @Override
    public void close() {
        scope.closeAll();
        LOG.info("stopped");
    }
}
