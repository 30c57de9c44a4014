package io.paddock.raft.election;

import io.paddock.raft.FatalHandler;
import io.paddock.raft.Quorum;
import io.paddock.raft.election.LeaderLossVote.Claim;
import io.paddock.raft.election.LeaderLossVote.View;
import io.paddock.raft.ratis.RatisStatus;
import io.paddock.raft.ratis.RatisTypes;
import io.paddock.raft.transport.LeaderWatch;
import io.paddock.raft.transport.SocketRpc;
import io.paddock.ratis.proto.RaftProtos.RaftPeerRole;
import io.paddock.ratis.proto.RaftProtos.RaftRpcReplyProto;
import io.paddock.ratis.proto.RaftProtos.RaftRpcRequestProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteReplyProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteRequestProto;
import io.paddock.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.server.DivisionInfo;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.protocol.TermIndex;
import io.paddock.ratis.util.ProtoUtils;
import java.io.IOException;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election as soon as the leader is known to be dead, long before the election timeout. When a process ends,
 * its connections close at once, and its host refuses new ones.
 *
 * <p>This could also be a broken link. So this server asks the other voters, and lets Ratis start an election only if a
 * majority, including itself, has lost the leader in the same way. This is Ratis' pre-vote with better evidence than
 * silence. Ratis' own pre-vote would be refused, because the others have just heard from the leader. If there is no
 * majority, the election timeout applies as usual.
 *
 * <p>Thread-safe. See docs/decisions/0010.
 */
public final class LeaderFailureDetector implements LeaderWatch, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderFailureDetector.class);
    private static final long PAUSE_MS_MIN = 5;
    private static final long PAUSE_MS_MAX = 80;
    /** The time for replies from a majority, less than {@link LeaderLossVote#PROMISE_MS}. */
    private static final long ANSWERS_MS = 400;
    /** More than an ensemble has voters. Further tasks are dropped. */
    private static final int THREADS_MAX = 64;

    private static final long IDLE_S = 5;

    private final RaftServer server;
    private final RaftServer.Division division;
    private final SocketRpc rpc;
    private final long timeoutNanos;
    private final int self;
    private final LeaderLossVote lossVote;
    private final ThreadPoolExecutor threads;
    private final AtomicInteger elections = new AtomicInteger();
    private final AtomicInteger refusals = new AtomicInteger();
    private volatile boolean isClosed;

    /**
     * @param timeoutMs how long to try; after this timeout, Ratis starts an election itself
     *
     * @param fatal called after a failure in this class
     */
    public LeaderFailureDetector(
            RaftServer server, RaftServer.Division division, SocketRpc rpc, long timeoutMs, FatalHandler fatal) {
        this.server = server;
        this.division = division;
        this.rpc = rpc;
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

    @Override
    public boolean isOnlyVoter() {
        Quorum quorum = RatisStatus.quorum(division.getRaftConf());
        return !quorum.isChanging() && quorum.voters().equals(Set.of(self));
    }

    @Override
    public void disconnected(RaftPeerId sender) {
        if (!isClosed && sender.equals(division.getInfo().getLeaderId())) {
            threads.execute(() -> seekSuccessor(sender));
        }
    }

    /** Tries as long as the leader is lost, but not longer than the election timeout, after which Ratis itself acts. */
    private void seekSuccessor(RaftPeerId leader) {
        LOG.info("lost the connection to the leader, server {}", leader);
        long begin = System.nanoTime();
        try {
            for (int tries = 0; System.nanoTime() - begin < timeoutNanos; tries++) {
                Optional<View> view = view();
                if (isClosed || view.isEmpty() || !isFollowing(leader, view.get()) || rpc.isConnected(leader)) {
                    return;
                }
                if (mayClaim(view.get()) && rpc.isRefusedBy(leader) && claim(leader, view.get())) {
                    return;
                }
                long pauseMs = Math.min(PAUSE_MS_MAX, PAUSE_MS_MIN * (tries + 1L));
                TimeUnit.MILLISECONDS.sleep(
                        pauseMs + ThreadLocalRandom.current().nextLong(pauseMs));
            }
            LOG.info("no majority confirmed that leader {} is gone; waiting for the election time-out", leader);
        } catch (IOException unknown) {
            LOG.info(
                    "cannot check whether leader {} is gone ({}); waiting for the election time-out",
                    leader,
                    unknown.getMessage());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (IllegalStateException fault) {
            if (!isClosed && division.getInfo().isAlive()) {
                throw fault;
            }
            LOG.debug("Raft stopped during the check of the leader", fault);
        }
    }

    /** Returns this server's view. Empty while Raft is not running, or without a log. */
    private Optional<View> view() {
        DivisionInfo info = division.getInfo();
        try {
            TermIndex last = division.getRaftLog().getLastEntryTermIndex();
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

    private static boolean isFollowing(RaftPeerId leader, View view) {
        return view.isFollower() && view.leader().equals(OptionalInt.of(RatisTypes.serverId(leader)));
    }

    /** Returns false while the members change, and without an entry of the leader's term, which Ratis requires. */
    private boolean mayClaim(View view) {
        return view.last().term() == view.term() && isVoter(division.getId()) && !areMembersChanging();
    }

    private boolean areMembersChanging() {
        return !division.getRaftConf().getPreviousPeers(RaftPeerRole.FOLLOWER).isEmpty();
    }

    private boolean isVoter(RaftPeerId id) {
        return division.getRaftConf().getPeer(id, RaftPeerRole.FOLLOWER) != null;
    }

    private boolean claim(RaftPeerId leader, View view) throws InterruptedException, IOException {
        Claim claim = new Claim(self, view.term(), view.last());
        return lossVote.promise(claim, nowMs())
                && hasMajority(claim, leader)
                && lossVote.holds(claim, nowMs())
                && !rpc.isConnected(leader)
                && stand(claim, leader);
    }

    private boolean hasMajority(Claim claim, RaftPeerId leader) throws InterruptedException {
        Quorum quorum = RatisStatus.quorum(division.getRaftConf());
        List<RaftPeerId> others = quorum.voters().stream()
                .map(RatisTypes::peerId)
                .filter(id -> !id.equals(division.getId()) && !id.equals(leader))
                .toList();
        CompletionService<Boolean> answers = new ExecutorCompletionService<>(threads);
        IdentityHashMap<Future<Boolean>, Integer> asked = new IdentityHashMap<>();
        others.forEach(other -> asked.put(ask(answers, claim, other), RatisTypes.serverId(other)));
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ANSWERS_MS);
        Set<Integer> agreed = new HashSet<>(Set.of(self));
        for (int heard = 0; heard < others.size() && !quorum.isMetBy(agreed); heard++) {
            Future<Boolean> answer = answers.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (answer == null) {
                break;
            }
            if (isYes(answer)) {
                agreed.add(asked.get(answer));
            }
        }
        return quorum.isMetBy(agreed);
    }

    private Future<Boolean> ask(CompletionService<Boolean> answers, Claim claim, RaftPeerId other) {
        RequestVoteRequestProto question = RequestVoteRequestProto.newBuilder()
                .setServerRequest(request(division.getId(), other))
                .setCandidateTerm(claim.term())
                .setCandidateLastEntry(RatisTypes.termIndex(claim.last()).toProto())
                .setPreVote(true)
                .build();
        return answers.submit(
                () -> rpc.askWhetherLost(question).getServerReply().getSuccess());
    }

    private static boolean isYes(Future<Boolean> answer) throws InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException unheard) {
            LOG.debug("a voter did not answer whether the leader is gone", unheard);
            return false;
        }
    }

    private RaftRpcRequestProto request(RaftPeerId from, RaftPeerId to) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(from.toByteString())
                .setReplyId(to.toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                        division.getMemberId().getGroupId()))
                .build();
    }

    /**
     * Starts an election as if the lost leader had transferred the leadership. Ratis checks again whether it is this
     * server's leader in this term.
     */
    private boolean stand(Claim claim, RaftPeerId leader) throws IOException {
        StartLeaderElectionRequestProto inItsName = StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(request(leader, division.getId()))
                .setLeaderLastEntry(RatisTypes.termIndex(claim.last()).toProto())
                .build();
        boolean begins = server.startLeaderElection(inItsName).getServerReply().getSuccess();
        if (begins) {
            elections.incrementAndGet();
            LOG.info(
                    "server {}, the leader of term {}, is gone: a majority has lost its connection, and its port"
                            + " refuses another. This server stands for election",
                    leader,
                    claim.term());
        }
        return begins;
    }

    @Override
    public RequestVoteReplyProto asked(RequestVoteRequestProto question) throws IOException {
        RaftRpcRequestProto request = question.getServerRequest();
        RaftPeerId candidate = RaftPeerId.valueOf(request.getRequestorId());
        Claim claim = new Claim(
                RatisTypes.serverId(candidate),
                question.getCandidateTerm(),
                RatisTypes.position(TermIndex.valueOf(question.getCandidateLastEntry())));
        Optional<String> objection = isVoter(candidate) ? objection(claim) : Optional.of("it is not a voter");
        if (objection.isPresent()) {
            refusals.incrementAndGet();
            LOG.debug(
                    "not supporting server {} as successor to the leader of term {}: {}",
                    candidate,
                    claim.term(),
                    objection.get());
        }
        return RequestVoteReplyProto.newBuilder()
                .setServerReply(RaftRpcReplyProto.newBuilder()
                        .setRequestorId(request.getRequestorId())
                        .setReplyId(request.getReplyId())
                        .setRaftGroupId(request.getRaftGroupId())
                        .setSuccess(objection.isEmpty()))
                .setTerm(division.getInfo().getCurrentTerm())
                .build();
    }

    private Optional<String> objection(Claim claim) throws IOException {
        Optional<View> view = view();
        if (view.isEmpty()) {
            return Optional.of("Raft is not running on this server");
        }
        Optional<String> objection = LeaderLossVote.objection(claim, view.get());
        if (objection.isPresent()) {
            return objection;
        }
        RaftPeerId leader = RatisTypes.peerId(view.get().leader().getAsInt());
        if (rpc.isConnected(leader)) {
            return Optional.of("server " + leader + " is connected");
        }
        if (!rpc.isRefusedBy(leader)) {
            return Optional.of("server " + leader + " does not refuse connections");
        }
        return lossVote.promise(claim, nowMs())
                ? Optional.empty()
                : Optional.of("this server already supports another candidate");
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void close() {
        isClosed = true;
        threads.shutdownNow();
    }
}
