package io.paddock.cluster.faults;

import io.paddock.cluster.faults.check.RegisterOperation;
import io.paddock.cluster.workload.OfficialClient;
import java.util.List;
import java.util.Optional;

/**
 * The experience of the clients in one run on a {@link Testbed}.
 *
 * @param endNanos when the clients had recovered and the checks began
 * @param operations the requests on registers
 * @param staleReads the reads that missed a write which was acknowledged before they were sent
 * @param lostWrites the number of acknowledged writes that disappeared
 * @param stateChanges the connections and expiries of the sessions
 * @param violations the broken promises
 * @param failure why the run ended before the checks, if it did
 */
public record Evidence(
        long endNanos,
        List<RegisterOperation> operations,
        List<RegisterOperation> staleReads,
        int lostWrites,
        List<OfficialClient.StateChange> stateChanges,
        List<String> violations,
        Optional<String> failure) {
    /** Copies the lists. */
    public Evidence {
        operations = List.copyOf(operations);
        staleReads = List.copyOf(staleReads);
        stateChanges = List.copyOf(stateChanges);
        violations = List.copyOf(violations);
    }
}
