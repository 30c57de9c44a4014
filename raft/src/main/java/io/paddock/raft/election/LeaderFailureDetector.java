package io.paddock.raft.election;

import io.paddock.raft.FatalHandler;
import io.paddock.raft.LogPosition;
import io.paddock.raft.PeerGuard;
import io.paddock.raft.Quorum;
import io.paddock.raft.election.LeaderLossVote.Claim;
import io.paddock.raft.election.LeaderLossVote.View;
import io.paddock.raft.election.ProgressWatch.Verdict;
import io.paddock.raft.ratis.RatisStatus;
import io.paddock.raft.ratis.RatisTypes;
import io.paddock.raft.transport.LeaderWatch;
import io.paddock.raft.transport.OpinionNote;
import io.paddock.raft.transport.SocketRpc;
import io.paddock.ratis.proto.RaftProtos.RaftPeerRole;
import io.paddock.ratis.proto.RaftProtos.RaftRpcReplyProto;
import io.paddock.ratis.proto.RaftProtos.RaftRpcRequestProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteReplyProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteRequestProto;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.server.DivisionInfo;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.impl.RaftServerImpl;
import io.paddock.ratis.server.protocol.TermIndex;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election as soon as a quorum finds that the leader has failed: its process has ended, so that its connections
 * close and its host refuses new ones, or it makes no progress by the {@link LeaderRule}.
 *
 * <p>This is a pre-vote with better evidence than silence. Ratis' own would be refused, because the voters have just heard
 * from the leader. Until the quorum agrees, this server goes on following, so a wrong suspicion does no harm.
 *
 * <p>A follower that has this evidence asks the other voters. Each confirms if it has the same evidence about the same
 * leader and term, and its log is not longer. Raft's voting rules are unchanged. Without evidence, as after a power loss,
 * the election timeout decides. If the network breaks between the confirmations and the votes, one more change of leader
 * may follow.
 *
 * <p>A shorter election timeout would not do: garbage collections and slow disks would cause elections. Nor would an
 * election without asking: a follower that has lost only its own connection would replace a healthy leader.
 *
 * <p>Thread-safe.
 */
public final class LeaderFailureDetector implements LeaderWatch, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderFailureDetector.class);
    private static final long PAUSE_MS_MIN = 5;
    private static final long PAUSE_MS_MAX = 80;
    /** More than an ensemble has voters. Further tasks are dropped. */
    private static final int THREADS_MAX = 64;

    private static final long IDLE_S = 5;

    private final RaftServerImpl division;
    private final SocketRpc rpc;
    private final ProgressWatch progress;
    private final PeerGuard guard;
    private final long timeoutNanos;
    private final int self;
    private final LeaderLossVote lossVote;
    private final ThreadPoolExecutor threads;
    private final VoterPoll poll;
    private final AtomicBoolean isAsking = new AtomicBoolean();
    private final AtomicInteger elections = new AtomicInteger();
    private final AtomicInteger refusals = new AtomicInteger();
    private volatile long endedTerm = -1;
    private volatile boolean isClosed;

    /** Work of one of the threads. */
    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    /**
     * @param timeoutMs how long to try after a lost connection; after this timeout, Ratis starts an election itself
     * @param fatal called after a failure in this class
     */
    public LeaderFailureDetector(
            RaftServer.Division division,
            SocketRpc rpc,
            ProgressWatch progress,
            PeerGuard guard,
            long timeoutMs,
            FatalHandler fatal) {
        this.division = (RaftServerImpl) division;
        this.rpc = rpc;
        this.progress = progress;
        this.guard = guard;
        this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        this.self = RatisTypes.serverId(division.getId());
        this.lossVote = new LeaderLossVote(self);
        this.threads = new ThreadPoolExecutor(
                0,
                THREADS_MAX,
                IDLE_S,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                task -> newThread(task, fatal),
                new ThreadPoolExecutor.DiscardPolicy());
        this.poll = new VoterPoll(division, rpc, threads, progress::leaderConfirmed);
    }

    private static Thread newThread(Runnable task, FatalHandler fatal) {
        Thread thread = new Thread(task, "raft-lost-leader");
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((t, fault) -> fatal.halt("the leader failure detector failed", fault));
        return thread;
    }

    /** Returns how many elections it has started. */
    public int elections() {
        return elections.get();
    }

    /** Returns how many requests of other servers it has refused. */
    public int refusals() {
        return refusals.get();
    }

    /** Returns the last term whose leader has closed its connection to this server and refused another, or -1. */
    public long endedTerm() {
        return endedTerm;
    }

    private boolean hasEnded(RaftPeerId leader, View view) throws IOException {
        boolean isRefused = rpc.isRefusedBy(leader);
        if (isRefused) {
            endedTerm = view.term();
        }
        return isRefused;
    }

    @Override
    public boolean isOnlyVoter() {
        Quorum quorum = RatisStatus.quorum(division.getRaftConf());
        return !quorum.isChanging() && quorum.voters().equals(Set.of(self));
    }

    @Override
    public void disconnected(RaftPeerId sender) {
        if (sender.equals(division.getInfo().getLeaderId())) {
            start(() -> succeedIfGone(sender));
        }
    }

    /** Asks the other voters, in another thread, if this server has trouble with its leader. */
    public void askIfDue() {
        if (!isAsking.get() && mayAsk() && progress.takeQuestion()) {
            start(() -> {
                if (isAsking.compareAndSet(false, true)) {
                    try {
                        succeedIfStuck();
                    } finally {
                        isAsking.set(false);
                    }
                }
            });
        }
    }

    /** A server that is no member, or is not admitted yet, has no claim to a leader. */
    private boolean mayAsk() {
        return division.getInfo().getLeaderId() != null || (isVoter(division.getId()) && guard.mayCampaign());
    }

    private void start(Task task) {
        threads.execute(() -> {
            try {
                task.run();
            } catch (IOException unknown) {
                LOG.info(
                        "cannot check whether the leader is gone ({}); waiting for the election time-out",
                        unknown.getMessage());
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            } catch (IllegalStateException fault) {
                if (!isClosed && division.getInfo().isAlive()) {
                    throw fault;
                }
                LOG.debug("Raft stopped during the check of the leader", fault);
            }
        });
    }

    /** Tries as long as the leader is lost, but not longer than the election timeout, after which Ratis itself acts. */
    private void succeedIfGone(RaftPeerId leader) throws IOException, InterruptedException {
        LOG.info("lost the connection to the leader, server {}", leader);
        long begin = System.nanoTime();
        for (int tries = 0; System.nanoTime() - begin < timeoutNanos; tries++) {
            Optional<View> view = view().filter(now -> isFollowing(RatisTypes.serverId(leader), now));
            if (isClosed || view.isEmpty() || rpc.isConnected(leader)) {
                return;
            }
            if (mayClaim()
                    && hasEnded(leader, view.get())
                    && hasSupport(view.get())
                    && !rpc.isConnected(leader)
                    && stand(view.get())) {
                LOG.info(
                        "server {}, the leader of term {}, is gone: a majority has lost its connection, and its port"
                                + " refuses another. This server stands for election",
                        leader,
                        view.get().term());
                return;
            }
            long pauseMs = Math.min(PAUSE_MS_MAX, PAUSE_MS_MIN * (tries + 1L));
            TimeUnit.MILLISECONDS.sleep(pauseMs + ThreadLocalRandom.current().nextLong(pauseMs));
        }
        LOG.info("no majority confirmed that leader {} is gone; waiting for the election time-out", leader);
    }

    private void succeedIfStuck() throws InterruptedException {
        Verdict verdict = progress.verdict();
        Optional<View> view = view().filter(now -> now.term() == verdict.term());
        if (isClosed || view.isEmpty()) {
            return;
        }
        if (verdict.failure().isEmpty()
                || verdict.leader().isEmpty()
                || !isFollowing(verdict.leader().getAsInt(), view.get())
                || !mayClaim()) {
            poll.mention(claimIn(view.get()), view.get().leader());
        } else if (hasSupport(view.get()) && progress.verdict().failure().isPresent() && stand(view.get())) {
            progress.replacing(verdict);
            LOG.warn(
                    "server {}, the leader of term {}, {}, and a quorum agrees. This server stands for election"
                            + ". Run the shell's 'health', and check the disk and both ports of the former leader",
                    verdict.leader().getAsInt(),
                    verdict.term(),
                    verdict.failure().get().text());
        }
    }

    /** Returns this server's view. Empty while Raft is not running, or without a log. */
    private Optional<View> view() {
        DivisionInfo info = division.getInfo();
        try {
            TermIndex last = division.getState().getLastEntry();
            RaftPeerId leader = info.getLeaderId();
            return last == null || !info.isAlive()
                    ? Optional.empty()
                    : Optional.of(new View(
                            info.isFollower(),
                            leader == null ? OptionalInt.empty() : OptionalInt.of(RatisTypes.serverId(leader)),
                            info.getCurrentTerm(),
                            RatisTypes.position(last)));
        } catch (IllegalStateException closed) {
            LOG.debug("the log is closed", closed);
            return Optional.empty();
        }
    }

    private static boolean isFollowing(int leader, View view) {
        return view.isFollower() && view.leader().equals(OptionalInt.of(leader));
    }

    private boolean mayClaim() {
        return isVoter(division.getId()) && guard.mayCampaign() && !progress.yields();
    }

    private boolean isVoter(RaftPeerId id) {
        return division.getRaftConf().getPeer(id, RaftPeerRole.FOLLOWER) != null;
    }

    private boolean isMember(RaftPeerId id) {
        return isVoter(id) || division.getRaftConf().getPeer(id, RaftPeerRole.LISTENER) != null;
    }

    private Claim claimIn(View view) {
        return new Claim(self, view.term(), view.last());
    }

    private boolean hasSupport(View view) throws InterruptedException {
        Claim claim = claimIn(view);
        return lossVote.promise(claim, nowMs())
                && poll.isSupported(claim, view.leader())
                && lossVote.holds(claim, nowMs());
    }

    /** Begins a new term, without Ratis' pre-vote, unless the view is outdated. */
    private boolean stand(View view) {
        boolean begins = campaign(view.term(), view.leader(), true);
        if (begins) {
            elections.incrementAndGet();
        }
        return begins;
    }

    private boolean campaign(long term, OptionalInt leader, boolean hasSupport) {
        synchronized (division) {
            boolean isUnchanged = view().filter(now -> now.isFollower()
                            && now.term() == term
                            && now.leader().equals(leader))
                    .isPresent();
            if (isUnchanged && !isClosed && division.isRunning()) {
                division.changeToCandidate(hasSupport);
                return true;
            }
            return false;
        }
    }

    @Override
    public RequestVoteReplyProto asked(RequestVoteRequestProto question) throws IOException {
        Claim claim = claimIn(question);
        Verdict verdict = progress.verdict();
        Optional<String> objection =
                question.getPreVote() ? objection(claim, verdict) : Optional.of("it does not ask for support");
        if (objection.isPresent()) {
            refusals.incrementAndGet();
            LOG.debug(
                    "not supporting server {} as successor to the leader of term {}: {}",
                    claim.candidate(),
                    claim.term(),
                    objection.get());
            if (isMember(RatisTypes.peerId(claim.candidate()))) {
                progress.tryWrite();
            }
        }
        return new OpinionNote(verdict.hasWorkingLeader()).addTo(reply(question, objection.isEmpty()));
    }

    private static Claim claimIn(RequestVoteRequestProto request) {
        return new Claim(
                RatisTypes.serverId(request.getServerRequest().getRequestorId()),
                request.getCandidateTerm(),
                request.hasCandidateLastEntry()
                        ? RatisTypes.position(TermIndex.valueOf(request.getCandidateLastEntry()))
                        : LogPosition.START);
    }

    private RequestVoteReplyProto reply(RequestVoteRequestProto question, boolean isYes) {
        RaftRpcRequestProto request = question.getServerRequest();
        return RequestVoteReplyProto.newBuilder()
                .setServerReply(RaftRpcReplyProto.newBuilder()
                        .setRequestorId(request.getRequestorId())
                        .setReplyId(request.getReplyId())
                        .setRaftGroupId(request.getRaftGroupId())
                        .setSuccess(isYes))
                .setTerm(division.getInfo().getCurrentTerm())
                .build();
    }

    private Optional<String> objection(Claim claim, Verdict verdict) throws IOException {
        Optional<View> view = view();
        if (view.isEmpty()) {
            return Optional.of("Raft is not running on this server");
        }
        if (!isVoter(RatisTypes.peerId(claim.candidate()))) {
            return Optional.of("it is not a voter");
        }
        // A leader that is alive still extends the logs, so comparing them here would prove nothing.
        boolean hasFailed = verdict.failure().isPresent()
                && verdict.term() == view.get().term()
                && (verdict.leader().equals(view.get().leader())
                        || view.get().leader().isEmpty())
                && verdict.term() <= claim.term();
        Optional<String> objection = hasFailed ? Optional.empty() : objectionUnlessGone(claim, view.get());
        if (objection.isPresent()) {
            return objection;
        }
        return lossVote.promise(claim, nowMs())
                ? Optional.empty()
                : Optional.of("this server already supports another candidate");
    }

    private Optional<String> objectionUnlessGone(Claim claim, View view) throws IOException {
        Optional<String> objection = LeaderLossVote.objection(claim, view);
        if (objection.isPresent()) {
            return objection;
        }
        RaftPeerId leader = RatisTypes.peerId(view.leader().getAsInt());
        if (rpc.isConnected(leader)) {
            return Optional.of("server " + leader + " is connected");
        }
        return hasEnded(leader, view)
                ? Optional.empty()
                : Optional.of("server " + leader + " does not refuse connections");
    }

    /**
     * Answers a candidate. If that is the one that this server has supported, but its log has turned out shorter, this
     * server campaigns at once: the new term has deposed the leader.
     */
    public RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        Claim candidate = claimIn(request);
        if (request.getPreVote() && progress.isBeingReplaced(candidate.candidate())) {
            return reply(request, false);
        }
        boolean wasSupported =
                !request.getPreVote() && lossVote.wasPromisedTo(candidate.candidate(), candidate.term() - 1);
        Verdict verdict = progress.verdict();
        if (wasSupported && verdict.term() == candidate.term() - 1) {
            progress.replacing(verdict);
        }
        RequestVoteReplyProto reply = division.requestVote(request);
        if (wasSupported
                && !reply.getServerReply().getSuccess()
                && view().filter(now -> LeaderLossVote.isLonger(now.last(), candidate.last()))
                        .isPresent()
                && mayClaim()) {
            var _ = campaign(candidate.term(), OptionalInt.empty(), false);
        }
        return reply;
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Running tasks end by their timeouts. An interrupt would close the file to which one of them writes its vote. */
    @Override
    public void close() {
        isClosed = true;
        threads.shutdown();
    }
}
