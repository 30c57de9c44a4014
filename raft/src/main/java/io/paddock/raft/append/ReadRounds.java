package io.paddock.raft.append;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.raft.Quorum;
import io.paddock.raft.ratis.RatisStatus;
import io.paddock.raft.ratis.RatisTypes;
import io.paddock.raft.transport.ReadIndex;
import io.paddock.ratis.server.DivisionInfo;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.raftlog.RaftLog;
import io.paddock.ratis.server.raftlog.segmented.UnflushedEntries;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Answers questions for a read index (Raft thesis, 6.4) while this server leads. A server that has applied the entry at
 * that index can answer a linearizable read. This writes nothing and trusts no clock. Ratis' own linearizable reads are
 * not used, because a leader that was replaced while it was paused answered them with old data.
 *
 * <p>The index is the higher of the leader's commit index and its fsynced index, because a follower can commit first
 * ({@link EarlyCommit}). A leader that is not ready names the end of its log.
 *
 * <p>The leader answers once a quorum is known to have had no later term after the reads arrived: this server, the one
 * that asks, and those that accept a request that was sent after the question. So a read takes one round trip with three
 * voters, and two at an observer or at a follower among five voters.
 *
 * <p>Thread-safe, and takes none of Ratis' locks.
 */
public final class ReadRounds {
    /** A server repeats its question until it gets an answer, so further ones can be dropped. */
    private static final int UNCONFIRMED_MAX = 1_024;

    private final List<Runnable> appenders = new CopyOnWriteArrayList<>();

    @GuardedBy("this")
    private final List<Unconfirmed> unconfirmed = new ArrayList<>();

    private final AtomicLong round = new AtomicLong();

    private record Unconfirmed(long round, long term, Quorum quorum, Set<Integer> confirmers, Runnable answer) {}

    /** Takes the question of a server, which may be this one. It gets no answer unless this server leads its term. */
    public void ask(RaftServer.Division division, int asker, ReadIndex.Question question, Consumer<ReadIndex> reply) {
        DivisionInfo info = division.getInfo();
        if (!leads(info, question.term())) {
            return;
        }
        RaftLog log = division.getRaftLog();
        // A new leader does not know how much of its log is committed.
        long index = info.isLeaderReady() ? EarlyCommit.committedAtMost(log) : UnflushedEntries.lastIndexOf(log);
        ReadIndex answer = new ReadIndex(question.number(), Math.max(index, log.getLastCommittedIndex()));
        Quorum quorum = RatisStatus.quorum(division.getRaftConf());
        if (!leads(info, question.term())) {
            return;
        }
        Set<Integer> confirmers = new HashSet<>(List.of(asker, RatisTypes.serverId(division.getId())));
        if (quorum.isMetBy(confirmers)) {
            reply.accept(answer);
        } else {
            add(question.term(), quorum, confirmers, () -> reply.accept(answer));
            appenders.forEach(Runnable::run);
        }
    }

    /** The term of a closed Ratis does not change, while its next run may vote. */
    private static boolean leads(DivisionInfo info, long term) {
        return info.getCurrentTerm() == term && info.isLeader() && info.isAlive();
    }

    private synchronized void add(long term, Quorum quorum, Set<Integer> confirmers, Runnable answer) {
        long next = round.incrementAndGet();
        unconfirmed.removeIf(earlier -> earlier.term() < term);
        if (unconfirmed.size() < UNCONFIRMED_MAX) {
            unconfirmed.add(new Unconfirmed(next, term, quorum, confirmers, answer));
        }
    }

    /** Returns the number of the last round, which a request that is sent from now on can confirm. */
    long round() {
        return round.get();
    }

    /** Called when a follower has accepted this leader in its reply to a request of this term and round. */
    void confirmed(int follower, long term, long sentRound) {
        takeConfirmed(follower, term, sentRound).forEach(Runnable::run);
    }

    private synchronized List<Runnable> takeConfirmed(int follower, long term, long sentRound) {
        List<Runnable> answers = new ArrayList<>();
        for (Iterator<Unconfirmed> all = unconfirmed.iterator(); all.hasNext(); ) {
            Unconfirmed one = all.next();
            if (one.term() == term
                    && one.round() <= sentRound
                    && one.confirmers().add(follower)
                    && one.quorum().isMetBy(one.confirmers())) {
                all.remove();
                answers.add(one.answer());
            }
        }
        return answers;
    }

    /** Runs {@code appender} when a round begins, until it is removed. It must not block. */
    void addListener(Runnable appender) {
        appenders.add(appender);
    }

    void removeListener(Runnable appender) {
        appenders.remove(appender);
    }
}
