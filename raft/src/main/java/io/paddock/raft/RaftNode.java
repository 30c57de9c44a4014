package io.paddock.raft;

import io.paddock.raft.append.FollowerReports;
import io.paddock.raft.append.WaitingReads;
import io.paddock.raft.election.AdapterEvents;
import io.paddock.raft.election.CatchUp;
import io.paddock.raft.election.LeaderChanges;
import io.paddock.raft.election.LeaderFailureDetector;
import io.paddock.raft.election.ProgressWatch;
import io.paddock.raft.election.RoleMonitor;
import io.paddock.raft.ratis.CutTail;
import io.paddock.raft.ratis.DurableLog;
import io.paddock.raft.ratis.EntryOfTerm;
import io.paddock.raft.ratis.ForcedMembers;
import io.paddock.raft.ratis.LogVolume;
import io.paddock.raft.ratis.MembersChange;
import io.paddock.raft.ratis.ParsedMembers;
import io.paddock.raft.ratis.RatisStatus;
import io.paddock.raft.ratis.RatisTypes;
import io.paddock.raft.ratis.SnapshotInstallation;
import io.paddock.raft.ratis.SnapshotMaker;
import io.paddock.raft.ratis.SnapshotTrigger;
import io.paddock.raft.ratis.StoppedLog;
import io.paddock.raft.ratis.StoredLog;
import io.paddock.raft.transport.FollowerNote;
import io.paddock.ratis.proto.RaftProtos.RaftPeerRole;
import io.paddock.ratis.protocol.ClientId;
import io.paddock.ratis.protocol.Message;
import io.paddock.ratis.protocol.RaftClientAsynchronousProtocol;
import io.paddock.ratis.protocol.RaftClientReply;
import io.paddock.ratis.protocol.RaftClientRequest;
import io.paddock.ratis.protocol.RaftGroupId;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.server.DivisionInfo;
import io.paddock.ratis.server.RaftConfiguration;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.impl.Pauses;
import io.paddock.ratis.server.raftlog.RaftLog;
import io.paddock.ratis.server.raftlog.segmented.SegmentEnd;
import io.paddock.ratis.server.raftlog.segmented.UnflushedEntries;
import io.paddock.ratis.thirdparty.com.google.protobuf.ByteString;
import io.paddock.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This server's part in the Raft group: a leader submits entries, and every server applies all of them in the same
 * order to its {@link ReplicatedState}.
 *
 * <p>{@link #start} once and {@link #close} once; everything else from any thread in between. {@link #submit} has one
 * caller at a time: entries enter the log in the order of its calls. A failure that ends replication without {@link
 * #close} goes to the {@link FatalHandler}: a process that lives on without a log would be a server that never answers.
 */
public final class RaftNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);
    /** A server with more entries left to apply would not serve for a while if it became the leader. */
    private static final long UNAPPLIED_MAX = 1_000;

    /** For the entry that is being applied; the process would have to end otherwise. */
    private static final long RESTART_TIMEOUT_S = 60;

    private final RaftSettings settings;
    private final ReplicatedState state;
    private final SnapshotFiles snapshots;
    private final FatalHandler fatal;
    private final PeerGuard guard;
    private final LogVolume volume;
    private final RatisRun.Parts runParts;
    private final SnapshotMaker snapshotMaker;
    private final SnapshotInstallation installation;
    private final RoleMonitor roleWatch;
    private final SnapshotTrigger trigger;
    private final ProgressWatch progress;
    private final LeaderChanges leaderChanges;
    private final ParsedMembers parsedMembers = new ParsedMembers();
    private final CatchUp catchUp = new CatchUp();
    private final DurableLog durable = new DurableLog();
    private final WaitingReads reads;
    private final RaftGroupId group;
    private final ClientId client;
    private final FollowerReports reports = new FollowerReports();
    private final AtomicLong calls = new AtomicLong();
    private final AtomicBoolean halted = new AtomicBoolean();
    /** The last run of Ratis that has started. While Ratis restarts, other threads still read the previous one. */
    private volatile RatisRun run;

    private volatile RaftStatus lastStatus = RaftStatus.NONE;
    private volatile RaftView lastView = RaftView.NONE;
    private volatile boolean isCurrent;
    private volatile long cutTerm;
    private volatile boolean hasPriority = true;

    /** The index of the membership that the guard has last heard of; the role thread. */
    private long membersIndex = -1;
    /** The time until the next check; the role thread. */
    private long pauseMs;

    /**
     * Creates the node without opening a file or socket.
     *
     * @param snapshots where checkpoints of this server are kept
     * @param source fetches the checkpoints of other servers
     * @param guard decides with which servers this one takes part
     * @param fatal stops the process; called once
     */
    public RaftNode(
            RaftSettings settings,
            ReplicatedState state,
            SnapshotFiles snapshots,
            CheckpointSource source,
            PeerGuard guard,
            FatalHandler fatal) {
        this.settings = settings;
        this.guard = guard;
        this.state = state;
        this.snapshots = snapshots;
        this.fatal = (reason, cause) -> haltOnce(fatal, reason, cause);
        this.volume = new LogVolume(settings.limits(), snapshots::neededIndex);
        this.group = RaftGroupId.valueOf(settings.groupId());
        this.client = clientOf(settings.serverId());
        this.snapshotMaker = new SnapshotMaker(state, snapshots);
        this.roleWatch = new RoleMonitor(this::look, state, this.fatal);
        this.trigger = new SnapshotTrigger(this::makeSnapshot, this.fatal);
        this.progress = new ProgressWatch(settings.timeouts(), state, reports::noteOf, roleWatch::wake);
        this.leaderChanges = new LeaderChanges(
                settings, state, progress, this::division, client, calls::incrementAndGet, reports::noteOf);
        this.installation = new SnapshotInstallation(snapshots, source, roleWatch::wake);
        this.reads = new WaitingReads(new ReadsLeader(), this.fatal);
        AdapterEvents events = new AdapterEvents(roleWatch, trigger, progress, this::applied);
        this.runParts = new RatisRun.Parts(
                settings,
                state,
                snapshots,
                volume,
                this.fatal,
                events,
                reports,
                installation,
                guard,
                progress,
                durable,
                reads);
    }

    /** A server that has just started would otherwise notice only at the next check that it has caught up. */
    private void applied(long index) {
        reads.applied(index);
        if (index >= catchUp.firstTarget()) {
            roleWatch.wake();
        }
    }

    /** Another one for each run of each server: Ratis takes what has the client and the number of an earlier request for that request. */
    private static ClientId clientOf(int server) {
        return ClientId.valueOf(new UUID(System.nanoTime(), System.currentTimeMillis() << Short.SIZE | server));
    }

    private void haltOnce(FatalHandler handler, String reason, Throwable cause) {
        if (halted.compareAndSet(false, true)) {
            handler.halt(reason, cause);
        }
    }

    /** Returns how much a server that does not run has in its log directory. */
    public static LogContent logContent(RaftSettings settings) throws IOException {
        return StoppedLog.contentOf(settings);
    }

    /** Returns the newest term that a server which does not run has seen, or 0. */
    public static long storedTerm(RaftSettings settings) throws IOException {
        return StoppedLog.termOf(settings);
    }

    /** Applies the whole log of a server that does not run, see {@link StoppedLog#applyAll}. */
    public static LogEnd applyWholeLog(RaftSettings settings, ReplicatedState state, SnapshotFiles snapshots)
            throws IOException {
        return StoppedLog.applyAll(settings, state, snapshots);
    }

    /**
     * Looks at what is on disk and begins. When it returns, this server takes part; what it knows of leaders comes through the state.
     *
     * @throws IOException when something that must be there is not, or is damaged
     */
    public void start(StartMode mode) throws IOException {
        enter(mode);
        cutTerm = new CutTail(settings.logDirectory()).term();
        lastView = run.view(false);
        roleWatch.start();
        trigger.start();
        snapshots.producedBy(new CheckpointProducer());
    }

    private final class CheckpointProducer implements SnapshotFiles.Producer {
        @Override
        public void requestCheckpoint() {
            snapshotMaker.request();
            trigger.due();
        }

        @Override
        public Optional<byte[]> members() throws IOException {
            return new StoredLog(settings.logDirectory()).membersToSend();
        }
    }

    /** Keeps this server from voting in terms up to this one, and from following earlier leaders. Before {@link #start}. */
    public void forfeitTermsUpTo(long term) throws IOException {
        StoppedLog.forfeitTermsUpTo(settings, term);
    }

    /** Replaces the membership without a quorum, which can lose committed entries. Before {@link #start}. */
    public void forceMembers(List<RaftMember> members) throws IOException {
        new ForcedMembers(settings, state, snapshots).write(members);
    }

    private void enter(StartMode mode) throws IOException {
        RatisRun next = new RatisRun(runParts, mode, this::priority);
        next.pauseElections(!guard.mayCampaign());
        next.start();
        run = next;
    }

    RaftServer.Division division() {
        return run.division();
    }

    /**
     * Puts an entry into the log, if this server leads. The array is not copied. The listener is called once, perhaps
     * before this returns.
     */
    public void submit(byte[] entry, SubmitListener listener) {
        submit(run.division(), Message.valueOf(content(entry)), listener);
    }

    /** Like {@link #submit(byte[], SubmitListener)}, but the entry enters the log in {@code term} or not at all. */
    public void submitIn(long term, byte[] entry, SubmitListener listener) {
        RaftServer.Division division = run.division();
        EntryOfTerm message = new EntryOfTerm(content(entry), term, division.getInfo());
        // The adapter's check suffices, but Ratis counts an entry that it rejects as pending for the rest of the term.
        if (message.isOutdated()) {
            listener.submitted(SubmitOutcome.NOT_LEADER);
        } else {
            submit(division, message, listener);
        }
    }

    private ByteString content(byte[] entry) {
        if (entry.length > settings.limits().entryBytesMax()) {
            throw new IllegalArgumentException("expected an entry of at most "
                    + settings.limits().entryBytesMax() + " bytes but got " + entry.length);
        }
        return UnsafeByteOperations.unsafeWrap(entry);
    }

    void submit(RaftServer.Division division, Message message, SubmitListener listener) {
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(division.getId())
                .setGroupId(group)
                .setCallId(calls.incrementAndGet())
                .setMessage(message)
                .setType(RaftClientRequest.writeRequestType())
                .build();
        CompletableFuture<RaftClientReply> future;
        try {
            future = ((RaftClientAsynchronousProtocol) division).submitClientRequestAsync(request);
        } catch (IOException | IllegalStateException e) {
            LOG.debug("an entry was refused", e);
            listener.submitted(SubmitOutcome.FAILED);
            return;
        }
        // This future cannot fail, because the listener only passes the outcome on.
        CompletableFuture<RaftClientReply> _ =
                future.whenComplete((reply, failure) -> listener.submitted(RatisTypes.outcome(reply, failure)));
    }

    /**
     * Waits until this server's log has an entry on disk that the state has applied, or is applying. Nothing else that
     * shows its effects may be stored before.
     *
     * @throws IOException if the log was closed without it
     */
    public void awaitDurable(long index) throws IOException {
        durable.await(index);
    }

    /**
     * Returns a future that completes once this server has applied all that any server had applied before this call. Callers
     * share it, and what depends on it must be quick. It never completes without a quorum. All members must know format 7.
     */
    public CompletableFuture<Void> readBarrier() {
        return reads.join();
    }

    private final class ReadsLeader implements WaitingReads.Leader {
        @Override
        public void ask(long number) {
            run.askForReadIndex(number);
        }

        @Override
        public long appliedHere() {
            return appliedIndex();
        }

        @Override
        public long roundTripNanos() {
            return RaftNode.this.roundTripNanos();
        }
    }

    /** Whether this server leads and has applied all entries of earlier terms. */
    public boolean isLeaderReady() {
        return division().getInfo().isLeaderReady();
    }

    /**
     * Returns the evidence that this server still leads {@code term}, if it does. Takes no lock.
     *
     * @param witness a server whose term was {@code term} at the time from which the caller counts the age
     */
    public Optional<QuorumContact> quorumContact(long term, int witness) {
        return reports.confirmations()
                .contact(division(), term, witness, settings.timeouts().progressMs());
    }

    /** Returns whether all entries of this server's log are committed. Takes no lock. */
    public boolean hasCommittedAll() {
        RaftLog log = division().getRaftLog();
        return log.getLastCommittedIndex() >= UnflushedEntries.lastIndexOf(log);
    }

    /** Returns the index of the last entry in this server's log, flushed or not. Takes no lock. */
    public long lastIndex() {
        return UnflushedEntries.lastIndexOf(division().getRaftLog());
    }

    /** Returns the index of the last entry that this server has applied. Takes no lock. */
    public long appliedIndex() {
        return run.adapter().applied().index();
    }

    /** Returns the network's round trip that a write of this server waits for, in ns, or 0 if it is unknown. */
    public long roundTripNanos() {
        RatisRun current = run;
        if (current == null) {
            return 0;
        }
        return current.division().getInfo().isLeader()
                ? reports.majorityRoundTripNanos()
                : current.following().roundTripNanos();
    }

    /** Returns the median fsync of the log, in ms, while the disk is persistently slow, and otherwise 0. */
    public long slowFsyncMs() {
        return progress.diskSpeed().slowMs(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    /** Returns why this server does not serve while the ensemble goes on. Takes no lock. */
    public Optional<Stall> stall() {
        return progress.stall();
    }

    /** Returns the leader that this server has helped to replace in the last minutes. Takes no lock. */
    public Optional<ReplacedLeader> replacedLeader() {
        return progress.replacedLeader();
    }

    /**
     * Checks whether this server is left behind. The role thread does so too, but it may be what is stuck.
     *
     * @param periodMs the time between two calls
     */
    public void checkProgress(long periodMs) {
        RatisRun current = run;
        if (current != null && current.division().getInfo().isAlive()) {
            progress.look(current.division(), current.following().leaderReports(), guard, periodMs);
        }
    }

    /** The leader, as far as this server knows. */
    public OptionalInt leader() {
        RaftPeerId leader = division().getInfo().getLeaderId();
        return leader == null || isForgottenObserver()
                ? OptionalInt.empty()
                : OptionalInt.of(RatisTypes.serverId(leader));
    }

    /** A follower that hears nothing stands for election and knows of no leader then; an observer in Ratis goes on believing in the last one. */
    private boolean isForgottenObserver() {
        return isObserver()
                && Pauses.countedMs(division(), RatisStatus.leaderSilentMs(division()))
                        > settings.timeouts().electionMaxMs();
    }

    /** Whether Raft has started and is not closed. */
    public boolean isRunning() {
        return run != null && division().getInfo().isAlive();
    }

    /** Whether this server follows without a vote. */
    public boolean isObserver() {
        return division().getInfo().isListener();
    }

    /** Whether this server is one of the {@link #members}. */
    public boolean isMember() {
        return members().stream().anyMatch(member -> member.id() == settings.serverId());
    }

    /** The members, unless a change of them is under way. */
    public Optional<List<RaftMember>> settledMembers() {
        RaftConfiguration configuration = division().getRaftConf();
        boolean isChanging = !configuration
                        .getPreviousPeers(RaftPeerRole.FOLLOWER)
                        .isEmpty()
                || !configuration.getPreviousPeers(RaftPeerRole.LISTENER).isEmpty();
        boolean isCommitted = division().getRaftLog().getLastCommittedIndex() >= configuration.getLogEntryIndex();
        return isChanging || !isCommitted ? Optional.empty() : Optional.of(parsedMembers.of(configuration));
    }

    /** The newest term that this server has seen. */
    public long term() {
        return division().getInfo().getCurrentTerm();
    }

    /** The members as this server knows them, by id; the newest may not be committed yet. */
    public List<RaftMember> members() {
        return parsedMembers.of(division().getRaftConf());
    }

    /** Returns the last term whose leader's process has ended, as far as this server has seen that, or -1. */
    public long endedLeaderTerm() {
        return run.lostLeader().endedTerm();
    }

    /** Elections that this server began because it knew its leader to be gone. */
    int promptElections() {
        return run.lostLeader().elections();
    }

    /** Elections that other servers wanted to begin early, and that this one refused. */
    int promptElectionsRefused() {
        return lostLeader().refusals();
    }

    LeaderFailureDetector lostLeader() {
        return run.lostLeader();
    }

    /** How replication stands; {@link RaftStatus#NONE} before {@link #start}. */
    public RaftStatus status() {
        if (run == null) {
            return lastStatus;
        }
        long snapshot = snapshots.newest().map(c -> c.position().index()).orElse(LogPosition.START.index());
        try {
            lastStatus = RatisStatus.of(division(), snapshot, volume.bytesSinceSnapshot());
        } catch (IllegalStateException e) {
            // The log is closed: this server begins again as an observer, or is about to halt.
            LOG.debug("no status at the moment", e);
        }
        return lastStatus;
    }

    private RoleMonitor.Role look() {
        // Asked once: Raft may end after this, and then the next look finds out why.
        boolean hasEnded = run.hasEnded();
        if (run.wasMadeObserver(hasEnded)) {
            enterAgain("is not a voter any more: restarting as an observer");
            hasEnded = false;
        } else if (hasEnded && !isMember()) {
            enterAgain("was removed from the ensemble: waiting to be added again");
            hasEnded = false;
        } else if (hasEnded && division().getInfo().isCandidate()) {
            enterAgain("was refused as a candidate: restarting replication");
            hasEnded = false;
        } else if (!hasEnded
                && !division().getInfo().isLeader()
                && !run.hasBacklog()
                && installation.isFetched(run.offers().committed())) {
            enterAgain("has fetched a snapshot: restarting replication from it");
        }
        checkProgress(pauseMs);
        run.rpc().closeBlocked();
        run.lostLeader().askIfDue();
        followGuard();
        pauseMs = leaderChanges.look(isCurrent() && progress.isIdle());
        DivisionInfo info = division().getInfo();
        while (true) {
            long term = info.getCurrentTerm();
            RoleMonitor.Role role = new RoleMonitor.Role(!hasEnded, leader(), term, info.isLeaderReady(), pauseMs);
            if (info.getCurrentTerm() == term) {
                return role;
            }
        }
    }

    /** The role thread. The files on disk determine the new role. */
    private void enterAgain(String change) {
        LOG.info("server {} {}", settings.serverId(), change);
        try {
            trigger.pauseFor(() -> {
                run.leave(RESTART_TIMEOUT_S);
                installation.keep();
                enter(StartMode.JOINING);
            });
        } catch (IOException e) {
            fatal.halt("could not restart Raft on this server, which " + change, e);
        }
    }

    /** The role thread. */
    private void followGuard() {
        run.pauseElections(!guard.mayCampaign() || progress.yields());
        long term = term();
        boolean follows = leader().isPresent() && !division().getInfo().isLeader();
        boolean hasCaughtUp = catchUp.check(
                term,
                follows ? run.following().leaderCommit(term) : OptionalLong.empty(),
                run.appliedAndFlushed(),
                System.nanoTime());
        boolean isCurrentNow = (hasCaughtUp && stall().isEmpty()) || isLeaderReady();
        if (isCurrentNow) {
            progress.hasServed();
        }
        long index = division().getRaftConf().getLogEntryIndex();
        if (isCurrentNow != isCurrent || index != membersIndex) {
            isCurrent = isCurrentNow;
            membersIndex = index;
            guard.raftChanged();
        }
    }

    /** See {@link RaftView#isCurrent}. Takes no lock. */
    public boolean isCurrent() {
        return isRunning() && ((isCurrent && cutTerm == 0) || isLeaderReady());
    }

    /** Called when a write has left for the leader, so that an idle server times it from now. Takes no lock. */
    public void writeForwarded() {
        if (progress.isIdle()) {
            roleWatch.wake();
        }
    }

    /** Called when {@link PeerGuard#mayCampaign} may have changed. */
    public void guardChanged() {
        roleWatch.wake();
    }

    /**
     * Returns the facts for the guard. After {@link #start}.
     *
     * @param addresses replaces the addresses in the log by the current ones
     */
    public RaftView view(UnaryOperator<List<RaftMember>> addresses) {
        RaftView view;
        try {
            view = run.view(isCurrent());
            lastView = view;
        } catch (IllegalStateException closed) {
            LOG.debug("the log is closed at the moment", closed);
            view = lastView;
        }
        LogMembership members = view.membership();
        boolean isRunning = isRunning();
        return new RaftView(
                view.term(),
                view.last(),
                view.flushed(),
                new LogMembership(addresses.apply(members.servers()), members.quorum(), members.at()),
                isRunning && view.leads(),
                isRunning && view.isCurrent(),
                cutTerm);
    }

    /** Ends the doubt about a cut log once it has all that a leader may count for this server. Waits for the disk. */
    public void settleCut() throws IOException {
        if (cutTerm == 0) {
            return;
        }
        LogPosition flushed = view(members -> members).flushed();
        // The first releases do not report where their logs end.
        long leaderEnd = leaderEnd(cutTerm).orElse(isCurrent ? 0 : Long.MAX_VALUE);
        if (!flushed.isBefore(new LogPosition(cutTerm, leaderEnd))) {
            new CutTail(settings.logDirectory()).forget();
            cutTerm = 0;
        }
    }

    /** Returns where the log of the leader of this term ended when this run of Raft first heard from it. */
    public OptionalLong leaderEnd(long term) {
        return run.following().lastIndexAtFirstContact(term);
    }

    /** Returns {@link FollowerNote#UNFIT} while this server could not lead at once. */
    private int priority(RatisRun asked) {
        if (progress.diskSpeed().isSuspect(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()))
                || progress.isStalled(guard.writingMs())) {
            return FollowerNote.UNFIT;
        }
        return !hasPriority || !guard.mayCampaign() || stall().isPresent() || asked.unapplied() > UNAPPLIED_MAX
                ? FollowerNote.UNFIT
                : state.leaderPriority();
    }

    /** From now on this server does not get the leadership for its priority, because it is stopping or damaged. */
    public void dropPriority() {
        hasPriority = false;
    }

    /** Gives up the leadership; an ensemble of one elects itself again, in a new term. Completes with whether it worked. */
    public CompletionStage<Boolean> stepDown() {
        return leaderChanges.stepDown();
    }

    /** Hands the leadership to another voter. Completes with whether it worked. */
    public CompletionStage<Boolean> transferLeadership(int target) {
        return leaderChanges.transferTo(target);
    }

    /** Hands the leadership to the {@link #successor} before this server stops. Completes soon, with whether another one leads. */
    public CompletionStage<Boolean> resign() {
        return leaderChanges.resign();
    }

    /** Returns the voter whose log goes furthest, if this server leads and another voter answers. */
    public Optional<Integer> successor() {
        return leaderChanges.successor();
    }

    /**
     * Changes the members or their addresses, if they are {@code expected} now. New servers must run already, started as {@link StartMode#JOINING}. A server
     * that is no member any more stops.
     */
    public CompletionStage<MembersOutcome> setMembers(List<RaftMember> expected, List<RaftMember> wanted) {
        MembersChange change = new MembersChange(division(), client, calls.incrementAndGet());
        List<Integer> ids = members().stream().map(RaftMember::id).toList();
        List<RaftMember> newcomers =
                wanted.stream().filter(server -> !ids.contains(server.id())).toList();
        if (newcomers.isEmpty()) {
            return change.run(expected, wanted);
        }
        guard.adding(newcomers);
        return change.run(expected, wanted).whenComplete((_, _) -> guard.addingEnded());
    }

    /** See {@link FollowerReports#failedReads}. */
    public long failedReads() {
        return reports.failedReads();
    }

    /** Lets the next entry begin another file of the log. */
    public void endSegment() {
        SegmentEnd.request(division().getRaftLog());
    }

    /** Like {@link #releaseSpace}, for the files of the log that end up to this entry. */
    public void releaseUpTo(long index) throws IOException, InterruptedException {
        volume.releaseUpTo(index);
        releaseSpace(Long.MAX_VALUE);
    }

    /**
     * Frees disk space: makes a snapshot now, deletes the older ones, and purges the log except for about {@code
     * retainedBytes}. Waits for that.
     */
    public void releaseSpace(long retainedBytes) throws IOException, InterruptedException {
        trigger.runNow(() -> {
            if (!isRunning()) {
                return;
            }
            volume.retainAtMost(retainedBytes);
            try {
                snapshotMaker.make(run.server(), division(), run.adapter(), client, calls.incrementAndGet());
            } finally {
                volume.retainAtMost(Long.MAX_VALUE);
            }
            snapshots.keepOnlyNewest();
        });
    }

    /** The snapshot thread. */
    private void makeSnapshot() throws IOException, InterruptedException {
        if (volume.isSnapshotDue()) {
            snapshotMaker.make(run.server(), division(), run.adapter(), client, calls.incrementAndGet());
        }
        snapshotMaker.makeIfRequested();
    }

    /**
     * Leaves the group's communication and closes the log; the state is not called afterwards.
     *
     * @throws IOException when that failed, or took too long: the state may still be called then
     */
    @Override
    public void close() throws IOException {
        if (run == null) {
            return;
        }
        roleWatch.stop();
        reads.close();
        trigger.stop();
        run.leave();
    }
}
