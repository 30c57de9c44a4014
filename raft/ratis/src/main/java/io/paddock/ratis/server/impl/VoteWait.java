package io.paddock.ratis.server.impl;

import io.paddock.ratis.server.protocol.TermIndex;
import io.paddock.ratis.util.TimeDuration;
import java.util.concurrent.TimeUnit;

/**
 * Lets a candidate wait longer for votes after elections have failed. A voter syncs its vote before it answers, so with
 * Ratis' fixed timeout, a quorum that includes a slow disk never elects a leader.
 *
 * <p>Each leader writes an entry, and a term begins only after a quorum has answered the pre-vote. So the terms since the
 * candidate's last entry are elections that failed although the voters could be reached.
 */
public final class VoteWait {
    /** One failure is usually a split vote, which waiting does not help. */
    private static final int FAILURES_MIN = 2;

    private static final long FIRST_MS = 4_000;
    private static final int DOUBLINGS_MAX = 2;
    /** For the current round. Each election runs in a thread of its own. */
    private static final ThreadLocal<Long> EXTRA_MS = ThreadLocal.withInitial(() -> 0L);

    private VoteWait() {}

    /** Returns how much longer than usual the candidate for this term waits for a vote. */
    public static long extraMs(long term, long lastEntryTerm) {
        long failures = term - Math.max(0, lastEntryTerm) - 1;
        return failures < FAILURES_MIN ? 0 : FIRST_MS << Math.min(DOUBLINGS_MAX, failures - FAILURES_MIN);
    }

    /** Called when the candidate has the term of a round. A pre-vote needs no disk. */
    static void roundBegins(ServerState state, LeaderElection.Phase phase) {
        TermIndex last = state.getLastEntry();
        long lastTerm = last == null ? 0 : last.getTerm();
        EXTRA_MS.set(phase == LeaderElection.Phase.PRE_VOTE ? 0 : extraMs(state.getCurrentTerm(), lastTerm));
    }

    /** Returns whether the current round of this thread's election waits longer than usual. */
    static boolean isExtended() {
        return EXTRA_MS.get() > 0;
    }

    static TimeDuration extendedElectionTimeout(LeaderElection.ServerInterface server) {
        return server.getRandomElectionTimeout().add(EXTRA_MS.get(), TimeUnit.MILLISECONDS);
    }
}
