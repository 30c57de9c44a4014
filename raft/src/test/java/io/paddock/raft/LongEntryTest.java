package io.paddock.raft;

import static io.paddock.raft.PlayedEnsemble.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.server.protocol.TermIndex;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A leader with a higher limit sends a longer entry than its follower would propose. */
@Timeout(120)
final class LongEntryTest {
    @Test
    void aFollowerRestartsWithWhatItHasAcknowledged(@TempDir Path directory) throws Exception {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, PlayedEnsemble.SLOW_ELECTIONS)) {
            LogEntryProto entry = write(1, 1, "x".repeat(LogLimits.USUAL.entryBytesMax() + (1 << 20)));
            ensemble.peer(1).append(1, null, -1, ensemble.members(1, 0), entry).get();

            ensemble.node().stop();
            ensemble.node().start(StartMode.FOUNDING);

            assertThat(ensemble.node().raft().division().getRaftLog().getLastEntryTermIndex())
                    .isEqualTo(TermIndex.valueOf(entry));
        }
    }
}
