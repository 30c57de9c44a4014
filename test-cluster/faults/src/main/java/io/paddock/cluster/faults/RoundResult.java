package io.paddock.cluster.faults;

import java.time.Duration;
import java.util.List;

/**
 * The result of one round.
 *
 * @param operations the number of requests that clients sent
 * @param faults the faults
 * @param leaderChanges the number of elections that a server has won
 * @param outages the longest time without writes for each fault that happened alone
 * @param recoveries how long it took after each wave until every server had accepted a write
 * @param violations the broken promises
 */
record RoundResult(
        int operations,
        List<Fault> faults,
        int leaderChanges,
        List<Outage> outages,
        List<Duration> recoveries,
        List<Violation> violations) {
    /** Copies the collections. */
    RoundResult {
        faults = List.copyOf(faults);
        outages = List.copyOf(outages);
        recoveries = List.copyOf(recoveries);
        violations = List.copyOf(violations);
    }
}
