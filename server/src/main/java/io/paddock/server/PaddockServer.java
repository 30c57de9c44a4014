package io.paddock.server;

import io.paddock.budget.MemoryBudget;
import io.paddock.outcome.ErrorCode;
import io.paddock.raft.DamagedLogException;
import io.paddock.raft.FatalHandler;
import io.paddock.raft.RaftNode;
import io.paddock.server.admin.OperatorServices;
import io.paddock.server.admin.Overview;
import io.paddock.server.admin.monitor.EnvironmentListing;
import io.paddock.server.admin.monitor.FourLetterCommands;
import io.paddock.server.admin.monitor.ProcessFourLetterCommands;
import io.paddock.server.admin.monitor.ServerStatus;
import io.paddock.server.admin.operations.Features;
import io.paddock.server.admin.status.LiveStatus;
import io.paddock.server.admin.status.ServerFigures;
import io.paddock.server.client.ClientListener;
import io.paddock.server.client.ClientPort;
import io.paddock.server.client.ClientPorts;
import io.paddock.server.client.ConnectionPlan;
import io.paddock.server.client.ConnectionTable;
import io.paddock.server.client.ServerGate;
import io.paddock.server.client.ServiceLevel;
import io.paddock.server.client.StartupPorts;
import io.paddock.server.config.HostPort;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.EnsembleDuties;
import io.paddock.server.ensemble.Membership;
import io.paddock.server.ensemble.PeerRequestHandler;
import io.paddock.server.ensemble.Quarantine;
import io.paddock.server.ensemble.Replication;
import io.paddock.server.ensemble.reconfig.ConfigNode;
import io.paddock.server.ensemble.reconfig.Reconfigurations;
import io.paddock.server.ensemble.repair.StoreCondition;
import io.paddock.server.ensemble.repair.StoreRepair;
import io.paddock.server.ensemble.replica.DivergenceDetector;
import io.paddock.server.ensemble.replica.Leadership;
import io.paddock.server.ensemble.replica.StateOpener;
import io.paddock.server.http.OperatorPorts;
import io.paddock.server.http.api.ChangeFeedPlan;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.process.ServerTimer;
import io.paddock.server.request.audit.AuditLog;
import io.paddock.server.request.pipeline.RequestPath;
import io.paddock.server.request.pipeline.SharedParts;
import io.paddock.server.request.read.LongReplies;
import io.paddock.server.request.read.RecordLoader;
import io.paddock.server.request.read.ServerFeatures;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.security.auth.AccessPlan;
import io.paddock.server.security.auth.AccessPolicy;
import io.paddock.server.security.tls.KeyFiles;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.DirectoryLock;
import io.paddock.server.storage.changes.ChangeFeed;
import io.paddock.server.takeover.TakeoverFiles;
import io.paddock.server.takeover.TakeoverMessages;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One server: creates all parts in the order of their dependencies, and closes them in the opposite order. Requests do not pass through it.
 *
 * <p>One thread starts it and one closes it.
 */
public final class PaddockServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PaddockServer.class);
    /** How often management beans follow the role of this server. */
    private static final int BEANS_MS = 1_000;

    private final ServerConfig config;
    private final List<DirectoryLock> locks;
    private final StartListener startListener;
    private final TakeoverFiles takeover;
    private final AtomicBoolean hasServed = new AtomicBoolean();
    private final KeyFiles keys = new KeyFiles();
    private final ServerStatistics statistics = new ServerStatistics();
    private final MemoryBudget budget;
    private final ServerThreads threads;
    private final ServerTimer timer;
    private final AuditLog audit;
    private final AccessPolicy access;
    private final OperatorPorts operators;
    private final Membership membership;
    private final PublishedState published;
    private final Optional<ChangeFeed> changes;
    private final Replication replication;
    private final EnsembleDuties ensemble;
    private final ServerGate gate;
    private final OperatorServices services;
    private final ClientListener clientListener;
    private final StoreRepair repair;

    private PaddockServer(
            ServerConfig config,
            DataDirectory data,
            List<DirectoryLock> locks,
            StoreCondition store,
            FatalHandler fatal,
            StartListener startListener)
            throws IOException {
        this.config = config;
        this.locks = locks;
        this.startListener = startListener;
        takeover = new TakeoverFiles(data);
        data.prepare();
        budget = new MemoryBudget(config.limits().clientBytesMax());
        threads = ServerThreads.start(config.clientPort().eventLoopThreads(), fatal);
        timer = new ServerTimer(config.ensemble().tickTimeMs(), statistics, fatal);
        audit = threads.audit().log(config.admin().audits());
        List<ClientPort> ports = ClientPorts.of(config.clientPort(), keys, threads.handshakes());
        access = AccessPlan.policy(config, statistics);
        ProcessFourLetterCommands words = new ProcessFourLetterCommands(config, EnvironmentListing::ofThisProcess);
        operators = new OperatorPorts(config, words, threads.loops(), fatal, threads.handshakes());
        operators.open(keys).ifPresent(startListener::consoleAt);

        StateOpener opener = new StateOpener(config.storage(), statistics, budget, fatal);
        store.open(opener, takeover.isFounder());
        PeerRequestHandler peerRequests = new PeerRequestHandler(
                config, question -> TakeoverMessages.answerAfterSwitch(data, question), startListener::waitingForPeers);
        StartupPorts startupPorts = new StartupPorts(config, ports, threads.loops(), words);
        membership = Membership.join(config, data, store, keys, peerRequests, threads.loops(), fatal, startupPorts);
        published = store.state(opener, membership);
        membership.formats().require(published.machine().format());
        changes = ChangeFeedPlan.open(config, data, published, this::servesNowOrSoon, fatal);
        ConnectionTable connections = new ConnectionTable(ConnectionPlan.limits(config), operators.sockets());
        replication = replication(data, opener, connections, fatal);
        ConfigNode configNode = new ConfigNode(published);
        ensemble = duties(configNode);
        services = new OperatorServices(config.backups(), membership, replication, published, connections, fatal);
        gate = gate(connections, requestPath(configNode));
        ServerStatus status =
                new LiveStatus(config, published, replication, gate, configNode, data, services.backups(), changes);
        gate.answerFourLetterCommandsWith(new FourLetterCommands(words, status, statistics));
        clientListener =
                ClientListener.open(ports, threads.loops(), config.clientPort().listenBacklog(), gate);
        Quarantine quarantine = new Quarantine(data, replication, connections, fatal);
        repair = new StoreRepair(store, membership, replication.raft(), published, peerRequests);
        try {
            replication.start();
        } catch (DamagedLogException damaged) {
            fatal.halt("the log is damaged", store.giveUp(damaged, membership.identity()));
            return;
        }
        operators.serve(status, statistics);
        ServerFigures figures = services.figures(status, statistics, keys, gate.refusals());
        Overview overview = services.overview(status, figures, statistics.samples(), timer);
        changes.ifPresent(feed -> operators.serveApi(gate, feed, overview, published));
        membership.peers().membersRemembered(replication.raft().members());
        peerRequests.open(replication, published, ensemble, figures::last, overview.inquiries()::answer);
        runTimer(quarantine);
        repair.start(fatal);
    }

    private boolean servesNowOrSoon() {
        return gate.isServing() || gate.servesSoon();
    }

    private Replication replication(
            DataDirectory data, StateOpener opener, ConnectionTable connections, FatalHandler fatal)
            throws IOException {
        return new Replication(
                config,
                membership,
                data,
                opener,
                published,
                connections,
                timer,
                statistics,
                audit,
                changes,
                this::standingChanged,
                fatal);
    }

    private EnsembleDuties duties(ConfigNode configNode) {
        EnsembleDuties duties = new EnsembleDuties(
                config.ensemble(), membership, replication, published, configNode, threads.operations());
        operators.probes().holdBackFor(duties::readinessObstacle);
        return duties;
    }

    private RequestPath requestPath(ConfigNode configNode) {
        int id = membership.id();
        Reconfigurations reconfigurations = new Reconfigurations(
                id,
                config.ensemble().standaloneEnabled(),
                configNode,
                membership.peers(),
                replication.raft(),
                ensemble.members(),
                threads.operations());
        return new RequestPath(new SharedParts(
                published,
                replication.batcher(),
                replication.wakeups(),
                replication.readMarks(config.requests().linearizableReads()),
                new RecordLoader(threads.loaders(), threads.scans()),
                new ServerFeatures(() -> Features.of(config, id, published, changes.isPresent())),
                reconfigurations,
                services.requests(
                        config.operators(),
                        ensemble,
                        changes,
                        new OperatorServices.Threads(threads.operations(), threads.rights(), timer),
                        audit),
                statistics,
                audit,
                budget,
                new LongReplies(statistics, System::nanoTime)));
    }

    private ServerGate gate(ConnectionTable connections, RequestPath path) {
        return new ServerGate(
                config,
                connections,
                path,
                replication.leadership(),
                membership.id(),
                membership.incarnation(),
                access,
                statistics,
                budget,
                new ServerGate.FourLetterThreads(threads.scans(), threads.words()));
    }

    private void runTimer(Quarantine quarantine) {
        RaftNode raft = replication.raft();
        ServiceLevel service = new ServiceLevel(config.ensemble(), replication.leadership(), raft, quarantine, gate);
        DivergenceDetector divergence = new DivergenceDetector(
                membership.id(),
                published::digestSamples,
                raft::members,
                membership.peers()::status,
                statistics,
                threads.loaders(),
                quarantine::begin);
        timer.everyTick(List.of(
                replication::tick,
                ensemble::run,
                service::check,
                replication.batcher()::move,
                () -> keys.follow(threads.loaders()),
                divergence::compareIfDue,
                gate::logRefusals,
                services.backups()::runIfDue));
        if (config.admin().hasJmx()) {
            timer.every(BEANS_MS, () -> threads.loaders().execute(operators::updateBeans));
        }
        timer.every(EnsembleDuties.MARKS_MS, ensemble::raiseMarks);
        timer.every(EnsembleDuties.READINESS_MS, ensemble::checkReadiness);
        timer.every(EnsembleDuties.FILES_MS, () -> ensemble.followFiles(threads.loaders()));
        timer.every(replication.unused().periodMs(), replication.unused()::remove);
    }

    /**
     * Starts a server. When this returns, it is about to serve. A new server of an ensemble first waits for a majority of the others.
     *
     * @param fatal ends the process if it cannot go on safely
     * @throws IOException if it cannot start
     */
    public static PaddockServer start(ServerConfig config, FatalHandler fatal, StartListener listener)
            throws IOException {
        DataDirectory data = DataDirectory.of(config);
        List<DirectoryLock> locks = data.lock();
        try {
            StoreCondition store = new StoreCondition(config, data);
            return new PaddockServer(config, data, locks, store, store.before(fatal), listener);
        } catch (IOException | RuntimeException | Error failed) {
            locks.forEach(DirectoryLock::close);
            throw failed;
        }
    }

    /** Any thread. */
    private void standingChanged() {
        replication.elections().reachesLeader(isServing());
        if (!isServing()) {
            return;
        }
        if (gate.endReadOnly()) {
            gate.connections().sendAllAway("this server has left read-only mode");
        }
        if (hasServed.compareAndSet(false, true)) {
            HostPort address = HostPort.of(clientAddress());
            audit.serverStarted();
            endTakeover();
            // Another server may still prove that this one must not take part.
            CompletionStage<Void> unused =
                    membership.peers().introduced().thenRun(() -> startListener.serving(address));
        }
    }

    /** A server that has a leader has its log too, or gets it. */
    private void endTakeover() {
        if (!takeover.isInProgress()) {
            return;
        }
        threads.loaders().execute(() -> {
            try {
                takeover.end();
            } catch (IOException failed) {
                LOG.info("cannot remove the files of the takeover; the next start tries again", failed);
            }
        });
    }

    /** Whether this server serves clients. Any thread. */
    public boolean isServing() {
        return replication.leadership().standing() != Leadership.Standing.ALONE;
    }

    /** Ends a session for the program that contains this server, which needs no rights. Waits for the outcome. */
    public ErrorCode expireSession(long sessionId) {
        return replication.sessions().catchUpAndExpire(sessionId);
    }

    /** Where clients connect: the unencrypted port if there is one. */
    public InetSocketAddress clientAddress() {
        return clientListener.addresses().get(0);
    }

    /** Stops like {@link #close}, but first waits for up to {@code paddock.stopWaitSeconds} while the quorum needs this server. */
    public void stop() {
        try {
            ensemble.awaitStop();
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
        close();
    }

    /** Stops serving, and writes everything to disk that is not there yet. */
    @Override
    public void close() {
        audit.serverStops();
        repair.close();
        timer.stopPeriodic();
        replication.transferLeadership();
        timer.close();
        clientListener.close();
        changes.ifPresent(ChangeFeed::endStreams);
        operators.close();
        services.close();
        boolean isStoreUnused = replication.stop();
        membership.peers().close();
        threads.close();
        changes.ifPresent(ChangeFeed::close);
        if (isStoreUnused) {
            published.store().close();
        }
        locks.forEach(DirectoryLock::close);
        LOG.info("stopped");
    }
}
