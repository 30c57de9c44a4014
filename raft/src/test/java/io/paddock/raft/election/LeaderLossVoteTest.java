package io.paddock.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.LogPosition;
import io.paddock.raft.election.LeaderLossVote.Claim;
import io.paddock.raft.election.LeaderLossVote.View;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class LeaderLossVoteTest {

    private static final int SELF = 2;
    private static final long TERM = 5;
    private static final LogPosition LAST = new LogPosition(5, 100);
    private static final View FOLLOWER = new View(true, OptionalInt.of(9), TERM, LAST);

    private final LeaderLossVote vote = new LeaderLossVote(SELF);

    private static Claim claim(int candidate, LogPosition last) {
        return new Claim(candidate, TERM, last);
    }

    @Test
    void aFollowerSupportsACandidateWithAnEqualLog() {
        assertThat(LeaderLossVote.objection(claim(1, LAST), FOLLOWER)).isEmpty();
        assertThat(LeaderLossVote.objection(claim(1, new LogPosition(5, 101)), FOLLOWER))
                .isEmpty();
        assertThat(LeaderLossVote.objection(claim(1, new LogPosition(6, 0)), FOLLOWER))
                .isEmpty();
    }

    @Test
    void aCandidateWithAShorterLogIsNotSupported() {
        assertThat(LeaderLossVote.objection(claim(1, new LogPosition(5, 99)), FOLLOWER))
                .isPresent();
        assertThat(LeaderLossVote.objection(claim(1, new LogPosition(4, 1_000)), FOLLOWER))
                .isPresent();
    }

    @Test
    void aCandidateOfAnotherTermIsNotSupported() {
        assertThat(LeaderLossVote.objection(new Claim(1, TERM - 1, LAST), FOLLOWER))
                .isPresent();
        assertThat(LeaderLossVote.objection(new Claim(1, TERM + 1, LAST), FOLLOWER))
                .isPresent();
    }

    @Test
    void aLeaderAndAServerWithoutALeaderSupportNoCandidate() {
        assertThat(LeaderLossVote.objection(claim(1, LAST), new View(false, OptionalInt.of(SELF), TERM, LAST)))
                .isPresent();
        assertThat(LeaderLossVote.objection(claim(1, LAST), new View(true, OptionalInt.empty(), TERM, LAST)))
                .isPresent();
    }

    @Test
    void aVoterSupportsOneCandidateAtATimeUntilItsPromiseExpires() {
        assertThat(vote.promise(claim(3, LAST), 0)).isTrue();
        assertThat(vote.promise(claim(3, LAST), 1)).as("the same one, again").isTrue();
        assertThat(vote.promise(claim(1, LAST), 1 + LeaderLossVote.PROMISE_MS))
                .as("another one")
                .isFalse();
        assertThat(vote.promise(claim(SELF, LAST), 1 + LeaderLossVote.PROMISE_MS))
                .as("this server")
                .isFalse();
        assertThat(vote.promise(claim(1, LAST), 2 + LeaderLossVote.PROMISE_MS))
                .as("later")
                .isTrue();
    }

    @Test
    void aPromiseOfAnEarlierTermDoesNotBind() {
        assertThat(vote.promise(new Claim(3, TERM - 1, LAST), 0)).isTrue();
        assertThat(vote.promise(claim(1, LAST), 0)).isTrue();
    }

    @Test
    void exactlyOneOfTwoSimultaneousCandidatesYields() {
        LeaderLossVote lower = new LeaderLossVote(1);
        Claim ofLower = claim(1, LAST);
        Claim own = claim(SELF, LAST);
        assertThat(lower.promise(ofLower, 0)).isTrue();
        assertThat(vote.promise(own, 0)).isTrue();

        assertThat(lower.promise(own, 0)).isFalse();
        assertThat(vote.promise(ofLower, 0)).isTrue();

        assertThat(lower.holds(ofLower, 0)).isTrue();
        assertThat(vote.holds(own, 0)).isFalse();
    }

    @Test
    void theLongerLogCountsMoreThanTheLowerId() {
        Claim own = claim(SELF, new LogPosition(5, 101));
        assertThat(vote.promise(own, 0)).isTrue();

        assertThat(vote.promise(claim(1, LAST), 0)).isFalse();
        assertThat(vote.holds(own, 0)).isTrue();
    }

    @Test
    void aCandidacyExpiresWithItsPromise() {
        Claim own = claim(SELF, LAST);
        assertThat(vote.promise(own, 0)).isTrue();
        assertThat(vote.holds(own, LeaderLossVote.PROMISE_MS)).isTrue();
        assertThat(vote.holds(own, LeaderLossVote.PROMISE_MS + 1)).isFalse();
    }
}
