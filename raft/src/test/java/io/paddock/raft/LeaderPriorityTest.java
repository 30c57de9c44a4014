package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("long")
final class LeaderPriorityTest {

    @TempDir
    private Path directory;

    @Test
    void theLeadershipMovesToTheSoundVoterWithTheHighestPriority() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 1, LogLimits.USUAL).start()) {
            TestNode first = ensemble.leader();
            TestNode preferred = ensemble.node(first.id() % 3 + 1);
            ensemble.node(4).state().setLeaderPriority(9);
            TestNode damaged = ensemble.node(preferred.id() % 3 + 1);
            damaged.raft().dropPriority();
            damaged.state().setLeaderPriority(8);
            preferred.state().setLeaderPriority(2);
            first.state().setLeaderPriority(1);

            Wait.until("the preferred server to lead", () -> preferred.raft().isLeaderReady());

            assertThat(ensemble.leader().write("a")).isEqualTo(SubmitOutcome.APPLIED);
            ensemble.awaitEverywhere(List.of("a"));
        }
    }
}
