package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.paddock.raft.election.ElectionPause;
import io.paddock.ratis.protocol.ClientId;
import io.paddock.ratis.server.RaftServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ElectionPauseTest {

    @TempDir
    private Path directory;

    /** This happens when a removed server becomes a candidate before it can be paused: its Raft then ends. */
    @Test
    void aServerWhoseRaftHasEndedNeedsNoPause() throws Exception {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, LogLimits.USUAL).start()) {
            RaftServer.Division division = ensemble.leader().raft().division();
            division.close();

            assertThatCode(() -> new ElectionPause(division, ClientId.randomId(), 1).run(true))
                    .doesNotThrowAnyException();
        }
    }

    /** This happens when a removed server hears of a leader that is adding it again. */
    @Test
    void aServerThatIsNoMemberYetHasNoElectionsToResume() throws Exception {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, LogLimits.USUAL).start()) {
            RaftServer.Division division =
                    ensemble.startJoining(TestEnsemble.member(2, false)).raft().division();

            assertThatCode(() -> new ElectionPause(division, ClientId.randomId(), 1).run(false))
                    .doesNotThrowAnyException();
        }
    }
}
