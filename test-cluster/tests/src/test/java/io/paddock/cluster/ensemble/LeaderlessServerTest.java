package io.paddock.cluster.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Requests;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class LeaderlessServerTest {
    private static final int SHORT_MS = 6_000;
    private static final int LONG_MS = 600_000;

    /** A leader elsewhere may expire the session, and its client must doubt its locks before that. */
    @Test
    void aShortSessionIsDisconnectedLongBeforeTheSyncLimit() throws Exception {
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, 2)
                .withConfig("syncLimit", "1000")
                .withConfig("maxSessionTimeout", String.valueOf(LONG_MS));
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings);
                RawClient patient = RawClient.openSession(ensemble.server(1).address(), LONG_MS);
                RawClient hurried = RawClient.openSession(ensemble.server(1).address(), SHORT_MS)) {
            ensemble.server(2).kill9();

            Deadline deadline = Deadline.in(Duration.ofMinutes(1));
            assertThat(hurried.take(deadline).kind()).isEqualTo(Received.Kind.END);
            assertThat(patient.call(Requests.exists(1, "/"), deadline).error()).isZero();
        }
    }
}
