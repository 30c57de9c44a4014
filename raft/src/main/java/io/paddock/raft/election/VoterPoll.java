package io.paddock.raft.election;

import io.paddock.raft.Quorum;
import io.paddock.raft.election.LeaderLossVote.Claim;
import io.paddock.raft.ratis.RatisStatus;
import io.paddock.raft.ratis.RatisTypes;
import io.paddock.raft.transport.OpinionNote;
import io.paddock.raft.transport.SocketRpc;
import io.paddock.ratis.proto.RaftProtos.RaftRpcRequestProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteReplyProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteRequestProto;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.util.ProtoUtils;
import java.io.IOException;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the other voters about the leader. Thread-safe. */
final class VoterPoll {

    private static final Logger LOG = LoggerFactory.getLogger(VoterPoll.class);
    /** The time for replies from a quorum, less than {@link LeaderLossVote#PROMISE_MS}. */
    private static final long ANSWERS_MS = 400;

    /** A voter that does not answer must not take the threads that the others need. */
    private static final int UNANSWERED_MAX = 3;

    private final RaftServer.Division division;
    private final SocketRpc rpc;
    private final Executor threads;
    private final Runnable onWorkingLeader;
    private final Map<Integer, Semaphore> places = new ConcurrentHashMap<>();

    /**
     * @param threads runs the requests
     * @param onWorkingLeader runs when a voter has a leader that works
     */
    VoterPoll(RaftServer.Division division, SocketRpc rpc, Executor threads, Runnable onWorkingLeader) {
        this.division = division;
        this.rpc = rpc;
        this.threads = threads;
        this.onWorkingLeader = onWorkingLeader;
    }

    /** Notifies the voters of this server's trouble, and asks for no support. Does not wait. */
    void mention(Claim claim, OptionalInt leader) {
        for (int voter : others(claim, leader)) {
            threads.execute(() -> {
                try {
                    var _ = ask(voter, claim, false);
                } catch (IOException unheard) {
                    LOG.debug("server {} did not answer whether the leader works", voter, unheard);
                }
            });
        }
    }

    /** Returns whether a quorum supports the claim in time. */
    boolean isSupported(Claim claim, OptionalInt leader) throws InterruptedException {
        Quorum quorum = RatisStatus.quorum(division.getRaftConf());
        CompletionService<Boolean> answers = new ExecutorCompletionService<>(threads);
        IdentityHashMap<Future<Boolean>, Integer> asked = new IdentityHashMap<>();
        others(claim, leader).forEach(voter -> asked.put(answers.submit(() -> ask(voter, claim, true)), voter));
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ANSWERS_MS);
        Set<Integer> agreed = new HashSet<>(Set.of(claim.candidate()));
        for (int heard = 0; heard < asked.size() && !quorum.isMetBy(agreed); heard++) {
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

    private List<Integer> others(Claim claim, OptionalInt leader) {
        return RatisStatus.quorum(division.getRaftConf()).voters().stream()
                .filter(voter -> voter != claim.candidate() && !leader.equals(OptionalInt.of(voter)))
                .toList();
    }

    private boolean ask(int voter, Claim claim, boolean wantsSupport) throws IOException {
        Semaphore free = places.computeIfAbsent(voter, first -> new Semaphore(UNANSWERED_MAX));
        if (!free.tryAcquire()) {
            throw new IOException("server " + voter + " has not answered the earlier questions");
        }
        try {
            return send(voter, claim, wantsSupport);
        } finally {
            free.release();
        }
    }

    private boolean send(int voter, Claim claim, boolean wantsSupport) throws IOException {
        RequestVoteReplyProto reply = rpc.askWhetherLost(RequestVoteRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(division.getId().toByteString())
                        .setReplyId(RatisTypes.peerId(voter).toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                                division.getMemberId().getGroupId())))
                .setCandidateTerm(claim.term())
                .setCandidateLastEntry(RatisTypes.termIndex(claim.last()).toProto())
                .setPreVote(wantsSupport)
                .build());
        if (OpinionNote.in(reply).hasWorkingLeader()) {
            onWorkingLeader.run();
        }
        return reply.getServerReply().getSuccess();
    }

    private static boolean isYes(Future<Boolean> answer) throws InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException unheard) {
            LOG.debug("a voter did not answer whether the leader has failed", unheard);
            return false;
        }
    }
}
