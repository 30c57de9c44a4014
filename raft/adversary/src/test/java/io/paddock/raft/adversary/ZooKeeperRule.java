package io.paddock.raft.adversary;

import io.paddock.session.Session;
import java.util.HashMap;
import java.util.Map;

/**
 * Knows until when ZooKeeper would keep each session. It counts the timeout from the last sign of life, expires nothing while
 * it has no leader, and gives every session its full timeout after an election. All times are in ms of the simulation.
 */
final class ZooKeeperRule {
    private final Map<Long, Term> terms = new HashMap<>();

    private record Term(int timeoutMs, long sinceMs) {
        long endMs() {
            return sinceMs + timeoutMs;
        }

        Term from(long startMs) {
            return new Term(timeoutMs, Math.max(sinceMs, startMs));
        }
    }

    void heard(Session session, long nowMs) {
        terms.merge(session.id(), new Term(session.timeoutMs(), nowMs), (before, _) -> before.from(nowMs));
    }

    /** Records that the leader fails now, and that ZooKeeper has another one at {@code electionMs}. */
    void leaderLost(long nowMs, long electionMs) {
        terms.replaceAll((_, term) -> term.endMs() > nowMs ? term.from(electionMs) : term);
    }

    /** Returns for how much longer ZooKeeper keeps the session at least. Negative if it may have expired. */
    long remainingMs(Session session, long nowMs) {
        Term term = terms.get(session.id());
        return term == null ? -1 : term.endMs() - nowMs;
    }
}
