package io.paddock.server.ensemble;

import io.paddock.machine.CoordinationMachine;
import io.paddock.raft.FatalHandler;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.raft.SubmitOutcome;
import io.paddock.server.config.LimitSettings;
import io.paddock.server.config.RequestSettings;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.admission.Admission;
import io.paddock.server.ensemble.leader.EnsembleTime;
import io.paddock.server.ensemble.leader.SessionDuties;
import io.paddock.server.ensemble.leader.SessionIds;
import io.paddock.server.ensemble.leader.TimeHost;
import io.paddock.server.ensemble.leader.UnusedZnodes;
import io.paddock.server.ensemble.lease.LeaseKeeper;
import io.paddock.server.ensemble.lease.LeaseRule;
import io.paddock.server.ensemble.lease.ServerTicks;
import io.paddock.server.ensemble.protocol.ExchangeTicks;
import io.paddock.server.ensemble.replica.BatchProposer;
import io.paddock.server.ensemble.replica.ConnectedClients;
import io.paddock.server.ensemble.replica.Elections;
import io.paddock.server.ensemble.replica.FatalEntries;
import io.paddock.server.ensemble.replica.FormatAgreement;
import io.paddock.server.ensemble.replica.Idleness;
import io.paddock.server.ensemble.replica.Leadership;
import io.paddock.server.ensemble.replica.MeasuredLog;
import io.paddock.server.ensemble.replica.PublishedTree;
import io.paddock.server.ensemble.replica.Replica;
import io.paddock.server.ensemble.replica.ReplicaEvents;
import io.paddock.server.ensemble.replica.RestoreDryRun;
import io.paddock.server.ensemble.replica.StateOpener;
import io.paddock.server.ensemble.replica.StateRestorer;
import io.paddock.server.ensemble.replica.VerifiedSnapshots;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.process.LoopPulse;
import io.paddock.server.process.NamedThreads;
import io.paddock.server.process.OnDemandThreads;
import io.paddock.server.process.ServerTimer;
import io.paddock.server.process.SingleFlight;
import io.paddock.server.request.apply.EntryApplier;
import io.paddock.server.request.audit.AuditLog;
import io.paddock.server.request.read.ReadBarriers;
import io.paddock.server.request.state.ClientWakeups;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.write.EntryLog;
import io.paddock.server.request.write.WriteBatcher;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.changes.ChangeFeed;
import io.paddock.server.storage.past.PastFiles;
import io.paddock.server.storage.past.PastKeeper;
import io.paddock.session.Session;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way of a write through the Raft log: the batcher packs writes into entries, Raft replicates them, and the replica applies them.
 *
 * <p>These parts need each other, so this class creates them together. Any thread may use them once {@link #start} has returned.
 */
public final class Replication {

    private static final Logger LOG = LoggerFactory.getLogger(Replication.class);
    private static final int TRANSFER_TIMEOUT_S = 3;

    private final Membership membership;
    private final PublishedState published;
    private final ServerStatistics statistics;
    private final EnsembleTime time;
    private final WriteBatcher batcher;
    private final PeerWritePath writePath;
    private final ClientWakeups wakeups;
    private final Leadership leadership;
    private final Elections elections = new Elections();
    private final Idleness idleness = new Idleness(this::activity, System::nanoTime);
    private final SessionDuties sessions;
    private final ExecutorService expiryThread;
    private final SingleFlight expiring = new SingleFlight();
    private final ServerTimer timer;
    private final ServerTicks ticks;
    private final LeaseKeeper leases;
    private final UnusedZnodes unused;
    private final StateRestorer restorer;
    private final RestoreDryRun trial;
    private final ExecutorService pastThread;
    private final PastKeeper past;
    private final FatalEntries fatalEntries;
    private final Replica replica;
    private final RaftNode raft;
    private final ConnectedClients connections;
    private final FatalHandler fatal;
    private volatile boolean leadsNewEnsemble;

    /**
     * Creates the parts.
     *
     * @param opener opens the store of a snapshot from another server
     * @param connections the clients of this server
     * @param changes records what is applied, if the HTTP API is on
     * @param onRoleChange runs after each change of {@link Leadership#role}
     * @throws IOException if the files about fatal entries cannot be used
     */
    public Replication(
            ServerConfig config,
            Membership membership,
            DataDirectory data,
            StateOpener opener,
            PublishedState published,
            ConnectedClients connections,
            ServerTimer timer,
            LoopPulse loops,
            ServerStatistics statistics,
            AuditLog audit,
            Optional<ChangeFeed> changes,
            Runnable onRoleChange,
            FatalHandler fatal)
            throws IOException {
        this.membership = membership;
        this.published = published;
        this.statistics = statistics;
        this.connections = connections;
        this.timer = timer;
        this.fatal = fatal;
        int tickMs = config.ensemble().tickTimeMs();
        time = new EnsembleTime(membership.id(), tickMs, new Clocks());
        batcher = newBatcher(config, timer);
        wakeups = new ClientWakeups(published.lock());
        leadership = new Leadership(membership.id(), batcher, statistics, this::isObserver, onRoleChange);
        writePath = new PeerWritePath(
                batcher,
                wakeups,
                membership,
                leadership,
                published.lock(),
                config.sessions().checkPeriodMs(tickMs));
        LeaseRule rule = new LeaseRule(
                tickMs, config.ensemble().syncLimitMs(), config.ensemble().isStandalone());
        sessions = new SessionDuties(published, batcher, membership.owner(), statistics, rule, () -> expireSoon(timer));
        expiryThread = OnDemandThreads.atMost(1, new NamedThreads("expiry", fatal));
        ticks = newTicks(tickMs);
        unused = new UnusedZnodes(published, batcher, membership.owner(), config.znodes(), time::ageMs);
        trial = trial(config.limits(), data, opener);
        restorer = new StateRestorer(data.unfinishedStore(), opener::openToFill, trial::take);
        long applied = published.machine().position().index();
        fatalEntries = FatalEntries.open(data.root(), config.storage().skippedEntries(), applied, published::costOf);
        pastThread = OnDemandThreads.atMost(1, new NamedThreads("past", fatal));
        past = newPast(config, timer, applied);
        replica = new Replica(
                data,
                opener::open,
                restorer,
                published,
                newApplier(audit),
                leadership,
                events(connections, config.requests()),
                changes,
                membership.formats(),
                fatalEntries,
                past,
                this::awaitDurable);
        raft = newRaft();
        leases = newLeases(rule, timer, loops);
    }

    private WriteBatcher newBatcher(ServerConfig config, ServerTimer timer) {
        return new WriteBatcher(
                BatchSettingsFactory.settings(config, membership.id(), membership.incarnation()),
                new RaftLog(),
                this::forward,
                published::costOf,
                time,
                timer::later,
                statistics,
                fault -> fatal.halt("cannot send writes to the leader any more", fault));
    }

    private Idleness.Facts activity() {
        return new Idleness.Facts(
                leadership.role(),
                leadership.sinceNanos(),
                raft.lastIndex(),
                membership.admission().state().record().counters().starts(),
                membership.listed().listed());
    }

    private final class Clocks implements TimeHost {
        @Override
        public long clockMs() {
            return System.currentTimeMillis();
        }

        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public CoordinationMachine machine() {
            return published.machine();
        }

        @Override
        public Set<Integer> others() {
            return raft.members().stream()
                    .map(RaftMember::id)
                    .filter(id -> id != membership.id())
                    .collect(Collectors.toUnmodifiableSet());
        }

        @Override
        public OptionalInt leader() {
            return raft.leader();
        }

        @Override
        public boolean leads() {
            return batcher.leads();
        }

        @Override
        public CompletionStage<Reading> read(int server) {
            return membership
                    .peers()
                    .status(server)
                    .thenApply(status -> new Reading(status.clockMs(), status.steady()));
        }

        @Override
        public void propose(byte[] batch) {
            // The next check sends it again.
            var _ = proposer().test(batch);
        }
    }

    private boolean isObserver() {
        return raft.isObserver();
    }

    private ServerTicks newTicks(int tickMs) {
        return new ServerTicks(
                new ExchangeTicks.Tick(membership.id(), membership.incarnation(), tickMs),
                membership.peers()::exchangeTicks,
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    private void expireSoon(ServerTimer timer) {
        timer.laterOrHalt(0, this::expireSessions);
    }

    private LeaseKeeper newLeases(LeaseRule rule, ServerTimer timer, LoopPulse loops) {
        LeaseHost host = new LeaseHost(published, membership.peers(), raft, timer, loops, ticks, this::expireSessions);
        return new LeaseKeeper(membership.id(), SessionIds.firstConnection(membership.incarnation()), rule, raft, host);
    }

    /** Waits until this server's log has an applied entry on disk. */
    public void awaitDurable(long index) {
        try {
            raft.awaitDurable(index);
        } catch (IOException closed) {
            throw new UncheckedIOException(closed.getMessage(), closed);
        }
    }

    private void forward(byte[] batch) {
        // The batcher sends it again when there is a connection.
        var _ = membership.peers().send(batch);
        raft.writeForwarded();
    }

    private ReplicaEvents events(ConnectedClients connections, RequestSettings settings) {
        return new ReplicaEvents(
                this::startLeading,
                time::leaderFound,
                membership.peers(),
                writePath,
                connections,
                statistics,
                new MeasuredLog(membership.id(), statistics.log()),
                elections,
                settings.leaderPriority(),
                settings.fsyncWarningMs());
    }

    private EntryApplier newApplier(AuditLog audit) {
        return new EntryApplier(
                published,
                batcher,
                wakeups,
                new SessionChanges(),
                statistics,
                audit,
                newer -> membership.stopOutdated(newer, fatal));
    }

    private final class SessionChanges implements EntryApplier.SessionListener {
        @Override
        public void created(Session session) {
            sessions.attached(session);
            leases.created(session);
        }

        @Override
        public void attached(Session session) {
            sessions.attached(session);
            leases.resumed(session);
        }

        @Override
        public void ended(long sessionId) {
            sessions.ended(sessionId);
            leases.ended(sessionId);
        }
    }

    private PastKeeper newPast(ServerConfig config, ServerTimer timer, long applied) throws IOException {
        return new PastKeeper(
                PastFiles.in(DataDirectory.of(config), membership.raft().logDirectory()),
                config.storage().past().in(config.periods()),
                applied,
                System::currentTimeMillis,
                task -> timer.later(0, () -> pastThread.execute(task)));
    }

    private RaftNode newRaft() {
        return new RaftNode(
                membership.raft(),
                replica,
                membership.snapshots(),
                new VerifiedSnapshots(
                        membership.peers(),
                        new NamedThreads("snapshot-check", fatal),
                        membership.admission()::showProgress),
                membership.admission(),
                fatal);
    }

    private RestoreDryRun trial(LimitSettings limits, DataDirectory data, StateOpener opener) {
        return new RestoreDryRun(
                new PublishedTree(published),
                () -> published.machine().position(),
                data.trialStore(),
                opener::openToFill,
                new RestoreDryRun.Limits(limits.frameBytesMax(), limits.clientBytesMax()));
    }

    private final class RaftLog implements EntryLog {
        @Override
        public void submit(long term, byte[] entry, Done done) {
            long begin = System.nanoTime();
            statistics.proposalMade(entry.length);
            raft.submitIn(term, entry, outcome -> {
                if (outcome == SubmitOutcome.APPLIED) {
                    statistics.proposalApplied(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
                }
                done.done(outcome == SubmitOutcome.APPLIED);
            });
        }

        @Override
        public boolean hasCommittedAll() {
            return raft.hasCommittedAll();
        }

        @Override
        public long roundTripNanos() {
            return raft.roundTripNanos();
        }
    }

    private void startLeading(long term, long lastMs) {
        // Clients may write before the next tick, so this is the moment to find out.
        leadsNewEnsemble = FormatAgreement.isNew(published.machine());
        List<byte[]> ofClock = time.lead(term, lastMs);
        new FirstEntry(raft, membership.peers(), time).submit(membership.id(), published.machine(), ofClock);
        sessions.startLeading(leases.startLeading(term));
        unused.startLeading(term);
    }

    /**
     * Starts Raft.
     *
     * @throws IOException if its files are missing or damaged
     */
    public void start() throws IOException {
        leadership.holdBack(true);
        published.store().stayBehind(this::awaitDurable);
        try {
            membership.admission().startRaft(raft, new Admitted());
            fatalEntries.logEndsAt(raft.status().lastIndex());
            past.logChanged();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IOException("the start was interrupted", stopped);
        }
    }

    private final class Admitted implements Admission.Replica {
        @Override
        public long clusterId() {
            return Membership.clusterIdOf(published.machine());
        }

        @Override
        public void serves(boolean isServing) {
            leadership.holdBack(!isServing);
        }

        /** The process goes on, so that operators can read its metrics and other servers its digests. */
        @Override
        public void fence(String reason) {
            try {
                raft.close();
            } catch (IOException failed) {
                fatal.halt(reason, failed);
            }
            // Raft does not report its own end.
            replica.leadershipLost();
            replica.leaderChanged(OptionalInt.empty(), raft.term());
            connections.sendAllAway("this server is out of service");
            LOG.error("this server is out of service: {} (see docs/recover/servers.md#a-server-is-fenced)", reason);
        }
    }

    /** Returns the state machine that decides how this server takes part. */
    public Admission admission() {
        return membership.admission();
    }

    /** Returns why this server does not serve clients, if it does not. */
    public String obstacle() {
        return switch (membership.admission().state().phase()) {
            case OUTSIDE -> "this server is not a member of the ensemble";
            case FENCED -> "this server is out of service";
            case ASKING, WAITING, LEARNING, MEMBER -> obstacleOfMember();
        };
    }

    private String obstacleOfMember() {
        if (leadership.role() != Leadership.ServingRole.ALONE) {
            return "this server waits for a lease from its leader";
        }
        return leadership.leader().isPresent()
                ? "this server is catching up with its leader"
                : "this server waits for a leader";
    }

    /** Expires silent sessions in another thread, because the search waits for the publish lock while a large entry is applied. */
    public void expireSessions() {
        boolean isDue = leadership.role() == Leadership.ServingRole.LEADING && sessions.mayBeDue();
        if (isDue && !expiryThread.isShutdown()) {
            expiring.queueIn(expiryThread, () -> {
                sessions.expireSilent();
                batcher.move();
            });
        }
        batcher.move();
    }

    /** Whether the ensemble was new when this server last became its leader. */
    boolean leadsNewEnsemble() {
        return leadsNewEnsemble;
    }

    /** Renews and grants leases. */
    public LeaseKeeper leases() {
        return leases;
    }

    /** Knows whether anything happens in the ensemble. */
    public Idleness idleness() {
        return idleness;
    }

    /** Knows the ticks of the other servers. */
    public ServerTicks ticks() {
        return ticks;
    }

    /** Reports to Raft how writes fare. */
    public PeerWritePath writePath() {
        return writePath;
    }

    /** Proposes writes. */
    public WriteBatcher batcher() {
        return batcher;
    }

    /** Proposes batches that belong to no server's own sequence. */
    public BatchProposer proposer() {
        return new BatchProposer(leadership, batcher, membership.peers());
    }

    /** Restores snapshots. */
    public StateRestorer restorer() {
        return restorer;
    }

    /** Verifies snapshots. */
    public RestoreDryRun trial() {
        return trial;
    }

    /** Wakes clients whose writes were answered. */
    public ClientWakeups wakeups() {
        return wakeups;
    }

    /** Lets syncs wait for earlier writes, and all reads if they are linearizable. */
    public ReadBarriers readBarriers(boolean isLinearizable) {
        return new ReadBarriers(isLinearizable, raft::readBarrier, wakeups);
    }

    /** Whether this server leads or follows. */
    public Leadership leadership() {
        return leadership;
    }

    /** The clock of this server and those of the others. */
    public EnsembleTime time() {
        return time;
    }

    /** The elections that this server has noticed. */
    public Elections elections() {
        return elections;
    }

    /** Expires sessions. */
    public SessionDuties sessions() {
        return sessions;
    }

    /** Removes containers and TTL znodes. */
    public UnusedZnodes unused() {
        return unused;
    }

    /** Keeps old checkpoints and log segments. */
    public PastKeeper past() {
        return past;
    }

    /** This server's part in Raft. */
    public RaftNode raft() {
        return raft;
    }

    /** If this server leads, transfers the leadership, so that clients find a leader when they reconnect. */
    public void transferLeadership() {
        if (!raft.isRunning()) {
            return;
        }
        try {
            boolean hasResigned = raft.resign().toCompletableFuture().get(TRANSFER_TIMEOUT_S, TimeUnit.SECONDS);
            if (hasResigned) {
                LOG.info("transferred the leadership to another server");
            }
            // An operator or the wait for the quorum may have moved the leadership just before.
            boolean follows = raft.leader().stream().anyMatch(leader -> leader != membership.id());
            if ((hasResigned || follows) && !leases.announceStop(task -> timer.later(0, task))) {
                LOG.info("the leader has not heard that this server stops; it may delay expiries by syncLimit");
            }
        } catch (ExecutionException | TimeoutException failed) {
            LOG.warn("could not transfer the leadership; the other servers will elect a leader", failed);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops. Returns false if Raft may still use the store. */
    public boolean stop() {
        batcher.stop();
        membership.admission().close();
        try {
            raft.close();
            fatalEntries.close();
            return true;
        } catch (IOException failed) {
            LOG.error("Raft did not stop cleanly; the next start repairs the store", failed);
            return false;
        } finally {
            past.close();
            pastThread.shutdown();
            expiryThread.shutdown();
        }
    }
}
