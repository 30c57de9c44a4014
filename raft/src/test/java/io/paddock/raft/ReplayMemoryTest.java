package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.ratis.server.raftlog.segmented.SegmentedRaftLog;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ReplayMemoryTest {

    private static final int ENTRIES = 20;
    private static final int SEGMENT_BYTES = 2_000;
    private static final LogLimits SHORT_SEGMENTS = new LogLimits(1 << 20, 1L << 30, 10_000, 0, 0, SEGMENT_BYTES);

    @TempDir
    Path directory;

    @Test
    void aRestartedServerMayEvictTheSegmentsThatItReplays() throws IOException {
        RaftTimeouts patient = new RaftTimeouts(20_000, 30_000, 50, 400);
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, SHORT_SEGMENTS, patient).start()) {
            TestNode leader = ensemble.leader();
            TestNode follower = ensemble.follower();
            ensemble.awaitEverywhere(RaftNodeTest.writeMany(leader, "x".repeat(SEGMENT_BYTES / 2), ENTRIES));
            follower.stop();

            follower.start(StartMode.FOUNDING);

            SegmentedRaftLog log = (SegmentedRaftLog) follower.raft().division().getRaftLog();
            assertThat(follower.snapshots().newest()).isEmpty();
            assertThat(log.fileLogWorker.getSafeCacheEvictIndex()).isGreaterThanOrEqualTo(ENTRIES - 1);
        }
    }
}
