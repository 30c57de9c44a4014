package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A follower knows of committed entries that it does not receive. */
@Timeout(300)
class MissingEntriesTest {

    @TempDir
    Path directory;

    private static Optional<String> firstReason(TestNode node) {
        return node.state().events().stream()
                .filter(event -> event.startsWith("clients leave"))
                .findFirst();
    }

    @Test
    void aFollowerSendsItsClientsAwayWithoutBlamingItsDisk() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode follower = ensemble.node(3);
            follower.start(StartMode.FOUNDING);
            try (PlayedLeader leader = new PlayedLeader(1, 1, index -> 1, follower)) {
                leader.append(0, 5, 5);
                // A follower that has never caught up is expected to be behind.
                Wait.until("service", follower.raft()::isCurrent);

                leader.append(6, 5, 9);

                Wait.until("the clients to leave", () -> firstReason(follower).isPresent());
                assertThat(firstReason(follower))
                        .contains("clients leave: this server does not receive the committed entries");
            }
        }
    }
}
