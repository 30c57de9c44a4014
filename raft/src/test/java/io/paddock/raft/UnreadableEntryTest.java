package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.transport.PlayedPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Server 3 leads. The test plays its followers, of which one needs old entries. */
@Timeout(120)
final class UnreadableEntryTest {

    private static final RaftTimeouts TIMEOUTS = new RaftTimeouts(500, 4_000, 100, 200);
    private static final int SEGMENT_BYTES = 4 * 1024;
    private static final LogLimits LIMITS =
            new LogLimits(SEGMENT_BYTES / 4, 1 << 30, 1_000_000, 1 << 30, 1_000_000, SEGMENT_BYTES);

    @TempDir
    private Path directory;

    @Test
    void aLogAppenderContinuesAfterAnUnreadableEntry() throws Exception {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, TIMEOUTS, LIMITS)) {
            PlayedPeer peer = ensemble.peer(1);
            PlayedFollower slow = new PlayedFollower(peer);
            PlayedFollower other = new PlayedFollower(ensemble.peer(2));
            TestNode leader = ensemble.node();
            Wait.until("the leader", () -> leader.raft().isLeaderReady());
            while (closedSegments().size() < 5) {
                assertThat(leader.write("x".repeat(500))).isEqualTo(SubmitOutcome.APPLIED);
            }
            Wait.until("both followers to have all entries", () -> slow.last() == other.last());
            long last = slow.last();
            int connections = peer.connections();

            // As if the log was purged after the leader has read the first segment.
            Path second = closedSegments().get(1);
            Path hidden = Files.move(second, directory.resolve("hidden"));
            slow.wipe();
            int requests = slow.requests();
            Wait.until("the leader to go on", () -> slow.requests() > requests + 5 || peer.connections() > connections);
            assertThat(peer.connections())
                    .as("connections: a new appender opens one")
                    .isEqualTo(connections);

            Files.move(hidden, second);

            Wait.until("the follower to have all entries", () -> slow.last() == last);
        }
    }

    /** The files of the log that are complete, in order. */
    private List<Path> closedSegments() throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("log"))) {
            return files.filter(file -> file.getFileName().toString().matches("log_\\d+-\\d+"))
                    .sorted((one, next) -> Long.compare(firstIndex(one), firstIndex(next)))
                    .toList();
        }
    }

    private static long firstIndex(Path segment) {
        String name = segment.getFileName().toString();
        return Long.parseLong(name.substring("log_".length(), name.indexOf('-')));
    }
}
