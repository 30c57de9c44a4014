package io.paddock.ratis.server.impl;

import io.paddock.ratis.proto.RaftProtos.RequestVoteReplyProto;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.server.impl.LeaderElection.Result;
import io.paddock.ratis.server.impl.LeaderElection.ResultAndTerm;
import io.paddock.ratis.util.TimeDuration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Repeats a round of an election soon after a voter has refused it, unless so many have that it cannot succeed. Ratis
 * waits a whole timeout for the vote of the failed leader, which makes two simultaneous candidates double the pause.
 *
 * <p>The pause is random, so that one rival comes first, and grows with each round. Ratis still counts the votes.
 */
final class ContestedRound {

    /** Each election runs in a thread of its own. */
    private static final ThreadLocal<ContestedRound> CURRENT = ThreadLocal.withInitial(ContestedRound::new);

    /** The first pause is between these fractions of the election timeout. */
    private static final int PAUSE_MIN_DIVISOR = 20;

    private static final int PAUSE_MAX_DIVISOR = 5;

    private final List<RaftPeerId> refusing = new ArrayList<>();
    private boolean hasPreVote;
    private int rounds;
    private long pauseNanos;
    private long endNanos;

    private ContestedRound() {}

    static ResultAndTerm waitForResults(
            LeaderElection election,
            LeaderElection.Phase phase,
            long term,
            int asked,
            RaftConfigurationImpl members,
            LeaderElection.Executor requests)
            throws InterruptedException {
        ContestedRound round = CURRENT.get();
        round.hasPreVote = !election.skipPreVote;
        round.begin(election.server.getRandomElectionTimeout().toLong(TimeUnit.NANOSECONDS));
        ResultAndTerm result = election.waitForResults$ratis(phase, term, asked, members, requests);
        if (result.getResult() != Result.REJECTED || !round.isShort() || members.majorityRejectVotes(round.refusing)) {
            return result;
        }
        TimeUnit.NANOSECONDS.sleep(round.endNanos - System.nanoTime());
        return new ResultAndTerm(Result.TIMEOUT, null);
    }

    /** Returns the next reply. Once the pause is over, each missing one counts as lost. */
    static Future<RequestVoteReplyProto> nextReply(LeaderElection.Executor requests, TimeDuration wait)
            throws InterruptedException {
        ContestedRound round = CURRENT.get();
        long leftNanos = round.endNanos - System.nanoTime();
        boolean endsSooner = round.isShort() && leftNanos < wait.toLong(TimeUnit.NANOSECONDS);
        Future<RequestVoteReplyProto> reply =
                requests.poll(endsSooner ? TimeDuration.valueOf(leftNanos, TimeUnit.NANOSECONDS) : wait);
        if (reply != null) {
            round.note(reply);
        }
        return reply == null && endsSooner
                ? CompletableFuture.failedFuture(new TimeoutException("the round is contested"))
                : reply;
    }

    private void begin(long timeoutNanos) {
        refusing.clear();
        rounds++;
        long firstNanos = ThreadLocalRandom.current()
                .nextLong(timeoutNanos / PAUSE_MIN_DIVISOR, timeoutNanos / PAUSE_MAX_DIVISOR + 1);
        pauseNanos = Math.min(timeoutNanos, firstNanos * Math.min(rounds, PAUSE_MIN_DIVISOR));
    }

    /**
     * After failed elections, voters with slow disks get their time. Without a pre-vote, each round would begin a term,
     * and so end the campaign of a voter that has refused because its log is longer.
     */
    private boolean isShort() {
        return hasPreVote && !refusing.isEmpty() && !VoteWait.isExtended();
    }

    private void note(Future<RequestVoteReplyProto> finished) throws InterruptedException {
        RequestVoteReplyProto reply;
        try {
            reply = finished.get();
        } catch (ExecutionException unheard) {
            // Ratis logs it.
            return;
        }
        if (!reply.getServerReply().getSuccess()) {
            if (refusing.isEmpty()) {
                endNanos = System.nanoTime() + pauseNanos;
            }
            refusing.add(RaftPeerId.valueOf(reply.getServerReply().getReplyId()));
        }
    }
}
