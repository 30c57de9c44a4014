package io.paddock.server.ensemble;

import io.paddock.command.EnsembleFormat;
import io.paddock.command.FormatFeature;
import io.paddock.raft.FatalHandler;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.server.config.EnsembleSettings;
import io.paddock.server.ensemble.admission.Admission;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.ensemble.protocol.Presence;
import io.paddock.server.ensemble.reconfig.AbsentObservers;
import io.paddock.server.ensemble.reconfig.ConfigNode;
import io.paddock.server.ensemble.reconfig.DynamicFile;
import io.paddock.server.ensemble.reconfig.EnsembleMirror;
import io.paddock.server.ensemble.reconfig.ListedFile;
import io.paddock.server.ensemble.reconfig.ListedMembers;
import io.paddock.server.ensemble.reconfig.ListedServers;
import io.paddock.server.ensemble.reconfig.MemberAddresses;
import io.paddock.server.ensemble.reconfig.MemberMoves;
import io.paddock.server.ensemble.reconfig.ReconfigCoordinator;
import io.paddock.server.ensemble.replica.FormatAgreement;
import io.paddock.server.ensemble.replica.Leadership;
import io.paddock.server.process.ProductVersion;
import io.paddock.server.process.SingleFlight;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.write.WriteBatcher;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;

/**
 * Periodic work for the whole ensemble: the leader keeps the members and the format up to date, and each server raises its marks and follows its files.
 *
 * <p>Owned by the timer's thread, which passes work that may wait to other threads.
 */
public final class EnsembleDuties {

    /** Releases, members and the znode change only with a start, a log entry or new lines, which end the idle time. */
    private static final Duration IDLE_PERIOD = Duration.ofMinutes(1);

    private final FatalHandler fatal;
    private final PeerChannel peers;
    private final boolean isStandalone;
    private final Admission admission;
    private final PublishedState published;
    private final BooleanSupplier leadsNewEnsemble;
    private final Leadership leadership;
    private final WriteBatcher batcher;
    private final RaftNode raft;

    private final ReconfigCoordinator members;
    private final EnsembleMirror mirror;
    private final ListedMembers listed;
    private final AbsentObservers absent;
    private final ListedFile listedFile;
    private final DynamicFile dynamicFile;
    private final MemberAddresses addresses;
    private final MemberMoves moves;
    private final ConfigNode config;
    private final StopWait stopWait;
    private final FormatAgreement formats;
    private final BooleanSupplier isDue;
    private final SingleFlight leading = new SingleFlight();
    private long markedZxid;
    private CompletableFuture<Void> leaderCheck = CompletableFuture.allOf();

    /** Whether the last run has left work. */
    private volatile boolean hasOpenWork;

    /**
     * @param worker has one thread, for changes of members
     */
    public EnsembleDuties(
            EnsembleSettings settings,
            Membership membership,
            Replication replication,
            PublishedState published,
            ConfigNode config,
            ExecutorService worker,
            FatalHandler fatal) {
        int self = membership.id();
        this.fatal = fatal;
        this.isStandalone = settings.isStandalone();
        this.peers = membership.peers();
        this.admission = membership.admission();
        this.published = published;
        this.leadsNewEnsemble = replication::leadsNewEnsemble;
        this.leadership = replication.leadership();
        this.batcher = replication.batcher();
        this.raft = replication.raft();

        ListedServers servers = membership.listed();
        this.absent = new AbsentObservers(servers, config, peers, worker);
        this.config = config;
        this.addresses = new MemberAddresses(
                peers,
                servers,
                membership.published(),
                () -> FormatFeature.MEMBER_MOVES.isIn(published.machine().format()));
        this.members = new ReconfigCoordinator(self, settings.syncLimitMs(), raft, peers, config, addresses, absent);
        this.mirror = new EnsembleMirror(config, addresses, absent, batcher, membership.owner());
        this.listed = new ListedMembers(self, addresses, config, mirror, peers, worker);
        this.listedFile = membership.listedFile();
        this.dynamicFile = new DynamicFile(settings, config, addresses);
        this.moves = new MemberMoves(addresses, config, mirror, worker);
        this.stopWait = new StopWait(self, settings, raft, leadership, peers);
        this.isDue = replication.idleness().slowedTo(IDLE_PERIOD);
        this.formats = new FormatAgreement(
                self,
                ProductVersion.release(),
                settings.finalizesUpgrades(),
                published::machine,
                peers.statuses(),
                replication.proposer());
    }

    /** Changes the members. */
    public ReconfigCoordinator members() {
        return members;
    }

    /** Upgrades the format of log entries. */
    public FormatAgreement formats() {
        return formats;
    }

    /** Returns whether the other servers can rely on this one. Any thread. */
    public Presence presence() {
        return new Presence(
                leadership.role() != Leadership.ServingRole.ALONE,
                stopWait.intent(),
                members.isBusy() || raft.settledMembers().isEmpty(),
                raft.status().committedIndex());
    }

    /** Reads or writes the file with the {@code server.N} lines. On every server; waits for the disk. */
    public void followFiles() {
        listedFile.follow(raft);
        if (leadership.role() != Leadership.ServingRole.ALONE) {
            dynamicFile.update();
        }
        if (addresses.areInLog().getAsBoolean()) {
            addresses.published().end();
        } else {
            addresses.published().follow(config);
        }
    }

    /** Waits until the ensemble can spare this server, or {@code paddock.stopWaitSeconds} ends the wait. The thread that stops it. */
    public void awaitStop(Runnable whileNeeded) throws InterruptedException {
        stopWait.await(whileNeeded);
    }

    /** Exits if this server has caught up with a leader that keeps an older format, see {@link OlderEnsembleCheck}. */
    public void checkLeader() {
        OptionalInt leader = leadership.leader();
        // A new ensemble has no transaction yet, and is about to get its format.
        boolean isSuspect =
                leadership.role() == Leadership.ServingRole.FOLLOWING && published.zxid() > 0 && !isRaised();
        if (!isSuspect || leader.isEmpty() || !leaderCheck.isDone()) {
            return;
        }
        int format = published.machine().format();
        // If the leader does not answer, the next check asks again.
        leaderCheck = peers.status(leader.getAsInt())
                .thenAccept(status -> OlderEnsembleCheck.obstacleAsFollower(leader.getAsInt(), status, format)
                        .filter(reason -> !isRaised())
                        .ifPresent(reason -> fatal.halt(reason, new IllegalStateException(reason))))
                .toCompletableFuture();
    }

    private boolean isRaised() {
        return published.machine().format() >= EnsembleFormat.OLDEST_WRITTEN;
    }

    /** Lets the other servers recognise older copies of this server's data. On every server. */
    public void raiseMarks() {
        if (published.zxid() != markedZxid) {
            markedZxid = published.zxid();
            admission.raiseMarks();
        }
    }

    /** Does the leader's work in another thread, because it waits for the publish lock while a large entry is applied. */
    public void runIn(Executor thread) {
        if (leadership.role() == Leadership.ServingRole.LEADING && (isDue.getAsBoolean() || hasOpenWork)) {
            leading.runIn(thread, this::run);
        }
    }

    private void run() {
        formats.askForOldestWritten();
        formats.run(raft.members().stream().map(RaftMember::id).toList(), leadsNewEnsemble.getAsBoolean());
        if (!isStandalone) {
            boolean areAddressesRight = moves.run(raft, members);
            boolean isMirrored = mirror.run(raft, members);
            boolean isAsListed = listed.run(raft, members);
            hasOpenWork = !areAddressesRight || !isMirrored || !isAsListed;
            absent.run(raft, members);
        }
        batcher.move();
    }
}
