package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.faults.clients.AbandonedSessions;
import java.time.Duration;

/**
 * The settings that both systems share.
 *
 * @param servers the number of voters
 * @param tickTimeMs the length of a tick
 * @param syncLimit the setting {@code syncLimit}
 * @param recoverySeconds how long a system may take for an election or a recovery
 */
public record Conditions(int servers, int tickTimeMs, int syncLimit, int recoverySeconds) {
    private static final long ELECTION_MS = 3_000;

    EnsembleSettings settings(ServerKind kind) {
        return EnsembleSettings.of(kind, servers)
                .withTickTimeMs(tickTimeMs)
                .withConfig("syncLimit", Integer.toString(syncLimit))
                .withConfig(
                        "minSessionTimeout", Integer.toString(Math.min(2 * tickTimeMs, AbandonedSessions.TIMEOUT_MS)))
                // A scenario searches the logs, which ZooKeeper would pad to 64 MB.
                .withConfig("preAllocSize", "4096");
    }

    /** Returns how long a lasting fault takes on both systems: enough for either to notice it and elect a leader. */
    Duration faultLength() {
        return Duration.ofMillis((long) tickTimeMs * syncLimit + ELECTION_MS);
    }

    /** Returns the limit for one step of a scenario. */
    Duration stepLimit() {
        return faultLength().plusSeconds(recoverySeconds);
    }
}
