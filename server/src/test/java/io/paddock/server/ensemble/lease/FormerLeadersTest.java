package io.paddock.server.ensemble.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.protocol.LeaseRequest.Silence;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Server 1 has led term 1, and was last heard at 100 s. Server 2 leads from 102 s. {@code syncLimit} is 10 s. */
final class FormerLeadersTest {
    private static final LeaseRule RULE = new LeaseRule(2_000, 10_000);
    private static final long NO_TERM = -1;
    private static final long NO_RESTART = Long.MIN_VALUE;
    private static final long LATE_MS = 1_000_000;

    private final FormerLeaders second = new FormerLeaders(2, RULE, RULE::tickMs);
    private final FormerLeaders third = new FormerLeaders(3, RULE, RULE::tickMs);

    @BeforeEach
    void elect() {
        second.follows(1, 1, 0, NO_TERM, 101_000);
        second.startLeading(100_000, NO_TERM, 102_000);
    }

    @Test
    void aTimeoutThatEndsWhileTheFormerLeaderIsAbsentRestartsAfterSyncLimit() {
        assertThat(second.restartMs(100_000)).isEqualTo(NO_RESTART);
        assertThat(second.restartMs(100_001)).isEqualTo(112_000);
    }

    @Test
    void aHiccupRestartsNothing() {
        assertThat(second.reported(1, List.of(), 109_999)).hasValue(100_000);

        assertThat(second.restartMs(109_999)).isEqualTo(NO_RESTART);
    }

    @Test
    void aLongerAbsenceRestartsTheTimeoutsOnce() {
        assertThat(second.reported(1, List.of(), 110_000)).isEmpty();
        report(second, 1, 111_000, 200_000);

        assertThat(second.restartMs(LATE_MS)).isEqualTo(112_000);
    }

    @Test
    void aSecondOutageSoonAfterALongOneRestartsTheTimeoutsAgain() {
        report(second, 1, 117_000, 118_000);

        assertThat(second.restartMs(LATE_MS)).isEqualTo(130_000);
    }

    @Test
    void aSecondOutageSoonAfterAHiccupCountsLikeTheFirst() {
        report(second, 1, 103_000, 112_000);

        assertThat(second.restartMs(LATE_MS)).isEqualTo(124_000);
    }

    @Test
    void aFormerLeaderThatHasReportedForSyncLimitIsAnOrdinaryFollower() {
        report(second, 1, 103_000, 113_000);

        assertThat(second.restartMs(LATE_MS)).isEqualTo(NO_RESTART);
    }

    @Test
    void aLeaderWhoseProcessHasEndedIsNotAwaited() {
        third.follows(1, 1, 0, NO_TERM, 100_000);

        third.startLeading(100_000, 1, 100_500);

        assertThat(third.restartMs(LATE_MS)).isEqualTo(102_500);
    }

    @Test
    void theRestartOfAFormerLeaderRestartsTheTimeoutsAndThatOfAFollowerDoesNot() {
        second.reported(1, List.of(Silence.ofServer(1, 0)), 103_000);
        second.reported(3, List.of(third.endOfProcess()), 109_000);

        assertThat(second.restartMs(LATE_MS)).isEqualTo(105_000);
    }

    @Test
    void anOldLeaseDoesNotDateTheLossOfALeaderThatWasFollowedSince() {
        third.follows(1, 1, 0, NO_TERM, 101_000);

        third.startLeading(50_000, NO_TERM, 102_000);

        assertThat(third.restartMs(LATE_MS)).isEqualTo(109_000);
    }

    @Test
    void theRestartSurvivesAnotherElectionAndTheReturnOfTheZone() {
        report(second, 1, 110_000, 120_000);
        electThird(120_000);

        third.reported(2, second.handover(123_000), 123_000);
        report(third, 2, 123_000, 133_000);

        assertThat(third.restartMs(LATE_MS)).isEqualTo(112_000);
    }

    @Test
    void aSuccessorGoesOnWaitingForAnEarlierLeader() {
        electThird(104_000);

        third.reported(2, second.handover(107_000), 107_000);

        assertThat(third.restartMs(107_000)).isEqualTo(112_000);
    }

    @Test
    void aLateHandoverDoesNotTurnAHiccupIntoALongAbsence() {
        electThird(104_000);
        report(third, 1, 107_000, 111_000);

        third.reported(2, second.handover(111_000), 111_000);

        assertThat(third.restartMs(111_000)).isEqualTo(NO_RESTART);
    }

    @Test
    void aFormerLeaderThatFlapsForEverStopsRestartingTheTimeouts() {
        for (long backMs = 112_000; backMs < 900_000; backMs += 17_000) {
            report(second, 1, backMs, backMs + 5_000);
        }

        assertThat(second.restartMs(LATE_MS)).isEqualTo(146_000);
    }

    @Test
    void aServerThatFlapsForEverIsNotPassedFromLeaderToLeader() {
        electThird(104_000);
        third.reported(2, second.handover(107_000), 107_000);
        report(third, 2, 108_000, 118_000);

        report(third, 1, 120_000, 125_000);

        assertThat(third.restartMs(LATE_MS)).isEqualTo(112_000);
    }

    @Test
    void aLateHandoverDoesNotWatchAServerAfterItsLongAbsence() {
        electThird(104_000);
        report(third, 1, 111_000, 112_000);

        third.reported(2, second.handover(112_000), 112_000);
        report(third, 2, 113_000, 123_000);

        assertThat(third.restartMs(LATE_MS)).isEqualTo(112_000);
    }

    @Test
    void aSenderThatGetsNoAnswerHandsOverOnlyOnce() {
        electThird(104_000);

        for (long ms = 107_000; ms < 200_000; ms += 1_000) {
            third.reported(2, second.handover(ms), ms);
            if (ms >= 108_000 && ms <= 150_000) {
                third.reported(1, List.of(), ms);
            }
        }
        third.reported(1, List.of(), 200_000);
        third.reported(2, second.handover(200_000), 200_000);
        report(third, 2, 201_000, 211_000);

        assertThat(third.restartMs(LATE_MS)).isEqualTo(NO_RESTART);
    }

    @Test
    void theNewProcessOfALeaderThatWasLostLongAgoRestartsNothing() {
        second.reported(1, List.of(Silence.ofServer(1, 0)), 500_000);

        assertThat(second.restartMs(LATE_MS)).isEqualTo(112_000);
    }

    /** A server that names itself says that its process has ended. */
    @Test
    void aLeaderThatWasToldOfItsOwnHiccupRestartsNothingAtItsNextOne() {
        electThird(104_000);
        report(third, 3, 106_000, 107_000);
        third.reported(2, List.of(Silence.ofServer(3, 3_000)), 107_000);
        FormerLeaders fourth = new FormerLeaders(4, RULE, RULE::tickMs);
        fourth.follows(3, 3, 110_000, NO_TERM, 111_000);
        fourth.startLeading(110_000, NO_TERM, 112_000);
        report(fourth, 2, 112_000, 113_000);

        fourth.reported(3, third.handover(113_000), 113_000);

        assertThat(fourth.restartMs(113_000)).isEqualTo(NO_RESTART);
    }

    @Test
    void aLeaderWhoseSuccessorHasEndedIsAwaitedFromThatEnd() {
        followSecondUntil(104_000);

        third.startLeading(104_000, 2, 104_500);

        assertThat(third.restartMs(LATE_MS)).isEqualTo(116_000);
    }

    @Test
    void theNewProcessOfTheSuccessorHasTheSameEffect() {
        followSecondUntil(104_000);
        third.startLeading(104_000, NO_TERM, 106_000);

        third.reported(2, List.of(second.endOfProcess()), 107_000);

        assertThat(third.restartMs(LATE_MS)).isEqualTo(116_000);
    }

    @Test
    void anEarlierLeaderThatAnswersDoesNotDelayTheRestartAfterACrash() {
        followSecondUntil(104_000);
        third.startLeading(104_000, 2, 104_500);

        report(third, 1, 105_000, 115_000);

        assertThat(third.restartMs(LATE_MS)).isEqualTo(106_500);
    }

    @Test
    void aLeaderThatWasLostLongAgoDoesNotDelayTheRestartAfterACrash() {
        followSecondUntil(160_000);

        third.startLeading(160_000, 2, 160_500);

        assertThat(third.restartMs(LATE_MS)).isEqualTo(162_500);
    }

    @Test
    void aLeaderWhoseEndWasSeenIsNotAwaitedAfterTheNextCrash() {
        third.follows(1, 1, 99_000, NO_TERM, 100_000);
        third.follows(2, 2, 100_000, 1, 101_000);

        third.startLeading(104_000, 2, 104_500);

        assertThat(third.restartMs(LATE_MS)).isEqualTo(106_500);
    }

    @Test
    void aNewProcessLearnsOfItsPredecessorFromAFollower() {
        FormerLeaders restarted = new FormerLeaders(2, RULE, RULE::tickMs);
        restarted.startLeading(NO_RESTART, NO_TERM, 102_000);
        followSecondUntil(102_000);

        restarted.reported(3, third.recollection(102_000), 102_000);

        assertThat(restarted.restartMs(LATE_MS)).isEqualTo(112_000);
    }

    @Test
    void aSuccessorThatRestartsAndLeadsAgainGoesOnWaiting() {
        FormerLeaders restarted = new FormerLeaders(2, RULE, RULE::tickMs);
        restarted.startLeading(NO_RESTART, NO_TERM, 106_000);
        followSecondUntil(104_000);
        third.follows(2, 3, 104_000, NO_TERM, 106_000);

        restarted.reported(3, third.recollection(106_000), 106_000);
        assertThat(restarted.restartMs(LATE_MS)).isEqualTo(116_000);

        report(restarted, 1, 107_000, 117_000);
        assertThat(restarted.restartMs(LATE_MS)).isEqualTo(108_000);
    }

    @Test
    void aLeaderThatKnowsItsPredecessorIgnoresTheMemoryOfItsFollowers() {
        report(second, 1, 103_000, 113_000);

        second.reported(3, List.of(Silence.ofFollowed(4, 1_000)), 113_000);

        assertThat(second.restartMs(LATE_MS)).isEqualTo(NO_RESTART);
    }

    private void followSecondUntil(long lastMs) {
        third.follows(1, 1, 100_000, NO_TERM, 101_000);
        third.follows(2, 2, 100_000, NO_TERM, 102_000);
        third.follows(2, 2, lastMs - 1_000, NO_TERM, lastMs);
    }

    private void electThird(long leaseMs) {
        third.follows(2, 2, 0, NO_TERM, leaseMs + 1_000);
        third.startLeading(leaseMs, NO_TERM, leaseMs + 2_000);
    }

    private static void report(FormerLeaders leader, int server, long fromMs, long toMs) {
        for (long ms = fromMs; ms <= toMs; ms += 1_000) {
            leader.reported(server, List.of(), ms);
        }
    }
}
