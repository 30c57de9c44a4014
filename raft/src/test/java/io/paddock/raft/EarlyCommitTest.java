package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.transport.LeaderNote;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real follower with a played leader, and a real leader with played followers. */
@Timeout(120)
final class EarlyCommitTest {

    private static final RaftTimeouts TIMEOUTS = new RaftTimeouts(500, 30_000, 100, 200);

    @TempDir
    private Path directory;

    @Test
    void aFollowerAppliesWhatItHasFlushedOnceTheLeaderHasFlushedItToo() throws IOException {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, PlayedEnsemble.SLOW_ELECTIONS);
                PlayedLeader leader = new PlayedLeader(1, 1, index -> 1, ensemble.node())) {
            ListState state = ensemble.node().state();
            leader.note(3, 5);
            leader.append(0, 5, 0);
            Wait.until("three entries", () -> state.entries().equals(PlayedLeader.texts(3)));

            leader.note(9, 9);
            leader.append(6, 5, 0);

            Wait.until("five entries", () -> state.entries().equals(PlayedLeader.texts(5)));
        }
    }

    @Test
    void aFollowerDoesNotCombineTheNoteOfOneTermWithEntriesOfAnother() throws IOException {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, PlayedEnsemble.SLOW_ELECTIONS);
                PlayedLeader first = new PlayedLeader(1, 1, index -> 1, ensemble.node());
                PlayedLeader second = new PlayedLeader(2, 2, index -> index <= 2 ? 1 : 2, ensemble.node())) {
            first.note(9, 9);
            first.append(0, 2, 0);
            Wait.until("two entries", () -> ensemble.node().state().entries().size() == 2);

            second.note(2, 6);
            second.append(3, 5, 2);
            second.append(6, 6, 2);

            assertThat(ensemble.node().raft().status().committedIndex()).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "5, 0"})
    void aLeaderOffersFlushedEntriesOnlyWithThreeVoters(int voters, int offered) throws IOException {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, voters, TIMEOUTS)) {
            List<PlayedFollower> followers = lead(ensemble, voters);
            long commit = ensemble.node().raft().status().committedIndex();
            followers.forEach(PlayedFollower::hold);

            CompletableFuture<SubmitOutcome> outcome = ensemble.node().submit("b");

            Wait.until(
                    "the flush",
                    () -> ensemble.node().raft().division().getRaftLog().getFlushIndex() > commit);
            PlayedFollower follower = followers.get(0);
            int before = follower.requests();
            Wait.until("requests after the flush", () -> follower.requests() > before + 3);
            assertThat(LeaderNote.in(follower.newest()).committable()).isEqualTo(commit + offered);
            assertThat(LeaderNote.in(follower.newest()).lastIndex()).isEqualTo(commit + 1);
            assertThat(outcome).isNotDone();
        }
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aLeaderCommitsWhatAFollowerHasCommittedAlthoughItsReplyWasLost(boolean namesEarlierCommit) throws Exception {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, TIMEOUTS)) {
            List<PlayedFollower> followers = lead(ensemble, 3);
            followers.get(0).hold();
            followers.get(1).refuseEntriesAsCommitted(namesEarlierCommit);

            assertThat(ensemble.node().submit("b").get(60, TimeUnit.SECONDS)).isEqualTo(SubmitOutcome.APPLIED);
        }
    }

    private static List<PlayedFollower> lead(PlayedEnsemble ensemble, int voters) {
        TestNode leader = ensemble.node();
        List<PlayedFollower> followers = IntStream.range(1, voters)
                .mapToObj(id -> new PlayedFollower(ensemble.peer(id)))
                .toList();
        Wait.until("the leader", () -> leader.raft().isLeaderReady());
        assertThat(leader.write("a")).isEqualTo(SubmitOutcome.APPLIED);
        long last = leader.raft().status().committedIndex();
        Wait.until("all followers", () -> followers.stream().allMatch(follower -> follower.last() == last));
        return followers;
    }
}
