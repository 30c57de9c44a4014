package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The last server leads. The test plays its followers, one of which loses its disk. */
@Timeout(120)
final class LostEntriesTest {

    private static final RaftTimeouts TIMEOUTS = new RaftTimeouts(500, 4_000, 100, 200);

    @TempDir
    private Path directory;

    @Test
    void theLeaderDoesNotCountAnEntryThatAFollowerHasLost() throws Exception {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 5, TIMEOUTS)) {
            List<PlayedFollower> followers = Stream.of(1, 2, 3, 4)
                    .map(id -> new PlayedFollower(ensemble.peer(id)))
                    .toList();
            TestNode leader = ensemble.node();
            Wait.until("the leader", () -> leader.raft().isLeaderReady());
            assertThat(leader.write("a")).isEqualTo(SubmitOutcome.APPLIED);
            followers.subList(1, 4).forEach(PlayedFollower::hold);
            PlayedFollower wiped = followers.get(0);
            long before = wiped.last();

            CompletableFuture<SubmitOutcome> outcome = leader.submit("b");
            Wait.until("a second copy", () -> wiped.last() > before);
            wiped.hold();
            wiped.wipe();
            Wait.until(
                    "the leader to send its log anew",
                    () -> wiped.newest().getEntriesCount() > 0
                            && !wiped.newest().hasPreviousLog());
            PlayedFollower second = followers.get(1);
            second.release();
            int answered = second.requests();
            Wait.until("the leader to have heard of it", () -> second.requests() > answered + 3);

            assertThat(outcome).as("committed with two copies of five").isNotDone();

            followers.get(2).release();
            assertThat(outcome.get(30, TimeUnit.SECONDS)).isEqualTo(SubmitOutcome.APPLIED);
        }
    }

    @Test
    void aFollowerThatWasBeyondTheLeadersLogGetsEntriesAfterAWipe() throws Exception {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, TIMEOUTS)) {
            PlayedFollower ahead = new PlayedFollower(ensemble.peer(1));
            PlayedFollower other = new PlayedFollower(ensemble.peer(2));
            TestNode leader = ensemble.node();
            Wait.until("the leader", () -> leader.raft().isLeaderReady());

            ahead.claimAndWipe(1_000);
            assertThat(leader.write("a")).isEqualTo(SubmitOutcome.APPLIED);

            Wait.until("the whole log", () -> ahead.last() > 0 && ahead.last() == other.last());
        }
    }
}
