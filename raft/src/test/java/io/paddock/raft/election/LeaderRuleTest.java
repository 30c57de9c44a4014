package io.paddock.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.RaftTimeouts;
import io.paddock.raft.ReplacedLeader.Failure;
import io.paddock.raft.election.LeaderRule.Parts;
import io.paddock.raft.election.LeaderRule.View;
import io.paddock.raft.election.LeaderRule.Work;
import io.paddock.raft.election.LeaderRule.Writes;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.LongFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LeaderRuleTest {

    private static final RaftTimeouts TIMEOUTS = RaftTimeouts.ofTicks(2_000, 5);
    private static final long STEP_MS = 100;
    private static final long HOUR_MS = 3_600_000;
    private static final Work DONE = new Work(7, 7, 7, 7, 7);
    private static final Work UNCOMMITTED = new Work(8, 8, 7, 7, 7);

    private final LeaderRule rule = new LeaderRule(TIMEOUTS);
    private long term = 1;

    @BeforeEach
    void followForAWhile() {
        assertThat(failsAfter(60_000, at -> view(DONE, Writes.NONE))).isEqualTo(-1);
    }

    private View view(Work work, Writes writes) {
        return new View(term, OptionalInt.of(1), 0, 0, work, writes, Parts.NONE);
    }

    private View silent(long silentMs) {
        return new View(term, OptionalInt.of(1), silentMs, 0, DONE, Writes.NONE, Parts.NONE);
    }

    /** Returns when the leader has failed, or -1 if it does not within the limit. */
    private long failsAfter(long limitMs, LongFunction<View> views) {
        for (long at = 0; at <= limitMs; at += STEP_MS) {
            rule.look(views.apply(at), STEP_MS);
            if (rule.failure().isPresent()) {
                return at;
            }
        }
        return -1;
    }

    private List<Long> questionsWithin(long limitMs, View view) {
        List<Long> times = new ArrayList<>();
        for (long at = 0; at <= limitMs; at += STEP_MS) {
            rule.look(view, STEP_MS);
            if (rule.takeQuestion()) {
                times.add(at);
            }
        }
        return times;
    }

    @Test
    void anIdleEnsembleKeepsItsLeaderAndAsksNothing() {
        assertThat(failsAfter(HOUR_MS, at -> silent(at % TIMEOUTS.heartbeatMs())))
                .isEqualTo(-1);
        assertThat(questionsWithin(HOUR_MS, view(DONE, Writes.NONE))).isEmpty();
        assertThat(rule.isIdle()).isTrue();
    }

    @Test
    void aLeaderFailsWhenAnEntryIsNotCommitted() {
        assertThat(failsAfter(HOUR_MS, at -> view(UNCOMMITTED, Writes.NONE))).isEqualTo(1_600);
        assertThat(rule.failure()).contains(Failure.NO_COMMITS);
    }

    @Test
    void aLeaderFailsWhenAForwardedWriteDoesNotReturn() {
        assertThat(failsAfter(HOUR_MS, at -> view(DONE, Writes.PROBE))).isEqualTo(1_600);
    }

    @Test
    void aLeaderFailsWhenAPortIsSilentEvenIfItCommits() {
        long after = failsAfter(
                HOUR_MS,
                at -> new View(term, OptionalInt.of(1), at, 0, new Work(at, at, at, at, at), Writes.NONE, Parts.NONE));

        assertThat(after).isEqualTo(2_100);
        assertThat(rule.failure()).contains(Failure.UNREACHABLE);
    }

    @Test
    void aLeaderFailsWhenItTakesNoNewConnectionButThisServerStillHearsIt() {
        assertThat(failsAfter(HOUR_MS, at -> new View(term, OptionalInt.of(1), 0, at, DONE, Writes.NONE, Parts.NONE)))
                .isEqualTo(1_600);
        assertThat(rule.silentMs()).isZero();
    }

    @Test
    void aLeaderFailsSoonerWhenAWriteWaitsAndItsPortIsSilentToo() {
        assertThat(failsAfter(HOUR_MS, at -> new View(term, OptionalInt.of(1), at, 0, DONE, Writes.PROBE, Parts.NONE)))
                .isEqualTo(1_000);
    }

    @Test
    void aPauseOfThisProcessIsNotTheLeadersSilence() {
        assertThat(failsAfter(HOUR_MS, at -> silent(HOUR_MS + at))).isEqualTo(2_000);
    }

    @Test
    void anOverloadedLeaderDoesNotFailWhileItCommits() {
        assertThat(failsAfter(HOUR_MS, at -> {
                    long commit = at / 1_500;
                    return view(new Work(commit + 4, commit + 4, commit, commit, commit), Writes.OWN);
                }))
                .isEqualTo(-1);
    }

    @Test
    void aFollowerThatIsStuckItselfDoesNotBlameTheLeader() {
        assertThat(failsAfter(HOUR_MS, at -> view(new Work(8, 7, 7, 7, 7), Writes.OWN)))
                .isEqualTo(-1);
        assertThat(failsAfter(HOUR_MS, at -> view(new Work(8, 8, 8, 7, 8), Writes.OWN)))
                .isEqualTo(-1);
    }

    @Test
    void theLeaderGetsTwiceTheTimeThatThisServerNeededForALargeEntry() {
        assertThat(failsAfter(10_000, at -> view(new Work(8, 8, 8, 7, 7), Writes.NONE)))
                .isEqualTo(-1);
        // The leader still commits a few entries while it applies that one.
        assertThat(failsAfter(HOUR_MS, at -> view(new Work(9, 9, 9, 9, 7), Writes.OWN)))
                .isEqualTo(1_600 + 20_000);
    }

    @Test
    void thatTimeEndsWhenTheLeaderHasAppliedTheEntry() {
        assertThat(failsAfter(10_000, at -> view(new Work(8, 8, 8, 7, 7), Writes.NONE)))
                .isEqualTo(-1);

        assertThat(failsAfter(HOUR_MS, at -> view(new Work(9, 9, 8, 8, 8), Writes.OWN)))
                .isEqualTo(1_600);
    }

    @Test
    void thatTimeDoesNotAddUpUnderSteadyLoad() {
        assertThat(failsAfter(HOUR_MS, at -> view(new Work(at + 300, at, at, at, at), Writes.OWN)))
                .isEqualTo(-1);

        long end = HOUR_MS + 300;
        assertThat(failsAfter(HOUR_MS, at -> view(new Work(end, end, HOUR_MS, HOUR_MS, HOUR_MS), Writes.OWN)))
                .isLessThan(2_500);
    }

    @Test
    void aTransferExcusesAWriteButNotAnEntryThatHasArrived() {
        assertThat(failsAfter(
                        HOUR_MS,
                        at -> new View(term, OptionalInt.of(1), 0, 0, DONE, Writes.OWN, new Parts(0, at / 500))))
                .isEqualTo(-1);

        assertThat(failsAfter(
                        HOUR_MS,
                        at -> new View(term, OptionalInt.of(1), 0, 0, UNCOMMITTED, Writes.OWN, new Parts(0, at))))
                .isBetween(1_500L, 1_600L);
    }

    @Test
    void commitsAndPongsMayWaitBehindEntriesOnASlowLink() {
        assertThat(failsAfter(
                        HOUR_MS,
                        at -> new View(term, OptionalInt.of(1), at, 0, UNCOMMITTED, Writes.OWN, new Parts(at, 0))))
                .isEqualTo(-1);
    }

    @Test
    void onlyOwnWritesAreMentionedEarlySoThatProbesDoNotCauseProbes() {
        assertThat(questionsWithin(1_500, view(DONE, Writes.PROBE))).isEmpty();
        rule.look(view(DONE, Writes.NONE), STEP_MS);
        assertThat(questionsWithin(1_500, view(UNCOMMITTED, Writes.OWN))).isEmpty();
        rule.look(view(DONE, Writes.NONE), STEP_MS);

        assertThat(questionsWithin(1_500, view(DONE, Writes.OWN))).containsExactly(300L, 600L, 900L, 1_200L, 1_500L);
    }

    @Test
    void aFollowerThatStaysAloneInItsVerdictAsksRarely() {
        assertThat(questionsWithin(HOUR_MS, silent(Long.MAX_VALUE)))
                .filteredOn(at -> at > 60_000)
                .hasSizeBetween(100, 120);
    }

    @Test
    void theTimeoutDoublesWhileNewLeadersFailAndReturnsAsSoonAsOneWorks() {
        assertThat(failsAfter(HOUR_MS, at -> view(UNCOMMITTED, Writes.NONE))).isEqualTo(1_600);
        for (long expected : List.of(1_600L, 3_200L, 6_400L)) {
            term++;
            assertThat(failsAfter(HOUR_MS, at -> view(UNCOMMITTED, Writes.NONE)))
                    .isEqualTo(expected);
        }
        term++;
        assertThat(failsAfter(TIMEOUTS.progressMs(), at -> view(DONE, Writes.NONE)))
                .isEqualTo(-1);

        assertThat(failsAfter(HOUR_MS, at -> view(UNCOMMITTED, Writes.NONE))).isEqualTo(1_600);
    }

    @Test
    void aLeaderWorksEvenIfEachCommitTakesAThirdOfTheTimeout() {
        for (int leaders = 0; leaders < 4; leaders++) {
            term++;
            assertThat(failsAfter(HOUR_MS, at -> {
                        long commit = at / 600;
                        return view(new Work(commit + 1, commit + 1, commit, commit, commit), Writes.OWN);
                    }))
                    .isEqualTo(-1);

            assertThat(failsAfter(HOUR_MS, at -> view(UNCOMMITTED, Writes.NONE)))
                    .isEqualTo(1_600);
        }
    }

    @Test
    void theTimeoutStaysDoubledWhileTheLeaderNeedsIt() {
        term++;
        assertThat(failsAfter(HOUR_MS, at -> view(UNCOMMITTED, Writes.NONE))).isEqualTo(1_600);
        term++;

        assertThat(failsAfter(HOUR_MS, at -> {
                    long commit = at / 2_000;
                    return view(new Work(commit + 1, commit + 1, commit, commit, commit), Writes.OWN);
                }))
                .isEqualTo(-1);
    }

    @Test
    void theTimeoutStaysWhenThisServerAloneHasMissedANewLeader() {
        term++;
        assertThat(failsAfter(HOUR_MS, at -> silent(Long.MAX_VALUE))).isEqualTo(2_100);
        rule.look(new View(term, OptionalInt.empty(), Long.MAX_VALUE, 0, DONE, Writes.NONE, Parts.NONE), STEP_MS);

        assertThat(failsAfter(HOUR_MS, at -> view(UNCOMMITTED, Writes.NONE))).isEqualTo(1_600);
    }

    @Test
    void aLeaderThatReturnsStartsWithoutTheSilenceOfItsAbsence() {
        View alone = new View(term, OptionalInt.empty(), Long.MAX_VALUE, 0, DONE, Writes.NONE, Parts.NONE);
        assertThat(failsAfter(HOUR_MS, at -> alone)).isEqualTo(2_000);

        assertThat(failsAfter(HOUR_MS, at -> silent(Long.MAX_VALUE))).isEqualTo(2_100);
    }
}
