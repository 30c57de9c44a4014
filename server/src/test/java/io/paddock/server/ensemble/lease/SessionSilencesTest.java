package io.paddock.server.ensemble.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.protocol.LeaseRequest.Silence;
import io.paddock.server.ensemble.protocol.SessionReport.Heard;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A session of 12 s at a tick of 2 s, whose lease lapses after 8 s. Its client is heard at the time 0, in term 1. */
final class SessionSilencesTest {
    private static final long ID = 7;
    private static final long CONNECTION = 101;
    private static final int TIMEOUT_MS = 12_000;
    private static final long UNANSWERED = Long.MIN_VALUE;

    private final SessionSilences silences = new SessionSilences(new LeaseRule(2_000, 10_000));
    private long term = 1;
    private long nowMs;

    @BeforeEach
    void create() {
        silences.served(term, nowMs);
        silences.attached(ID, CONNECTION, TIMEOUT_MS, 0, nowMs);
        hear();
    }

    @Test
    void aLeaderThatHasHeardAClientGetsNoAge() {
        serve(10_000);

        assertThat(ages(UNANSWERED)).isEmpty();
    }

    @Test
    void aNewLeaderGetsTheAgeWithoutTheElectionsOnceAPingIsMissed() {
        serve(3_000);
        elect(2_500);
        serve(2_000);
        elect(500);
        assertThat(ages(UNANSWERED)).isEmpty();

        serve(2_000);

        assertThat(ages(UNANSWERED)).containsExactly(7_000L);
    }

    @Test
    void anAgeIsRepeatedUntilTheLeaderAnswersAndAgainForTheNextOne() {
        serve(7_000);
        elect(1_000);
        long firstMs = nowMs;
        assertThat(ages(UNANSWERED)).containsExactly(7_000L);
        serve(1_000);

        assertThat(ages(firstMs - 1)).containsExactly(8_000L);
        assertThat(ages(firstMs)).isEmpty();
        elect(1_000);
        assertThat(ages(UNANSWERED)).containsExactly(8_000L);
    }

    @Test
    void aSignOfLifeWithdrawsAnAge() {
        serve(7_000);
        elect(1_000);
        assertThat(ages(UNANSWERED)).hasSize(1);

        hear();

        assertThat(ages(UNANSWERED)).isEmpty();
    }

    @Test
    void aServerWithoutALeaseOfTheNewLeaderReportsNoAge() {
        serve(7_000);
        term++;
        nowMs += 1_000;

        assertThat(ages(UNANSWERED)).isEmpty();
    }

    @Test
    void aLapsedLeaseStartsTheClockAgainOnlyOnceForEachSignOfLife() {
        serve(7_000);
        elect(9_000);
        serve(3_000);
        elect(9_000);
        serve(4_000);

        assertThat(ages(UNANSWERED)).containsExactly(7_000L);
    }

    @Test
    void eachOutageBeyondTheSyncLimitStartsTheClockAgain() {
        elect(11_000);
        serve(5_000);
        elect(11_000);
        serve(7_000);

        assertThat(ages(UNANSWERED)).containsExactly(7_000L);
    }

    @Test
    void aPauseStopsTheClockAndDoesNotRestartIt() {
        serve(3_000);

        nowMs += 2_500;
        silences.stopped(3_000);

        assertThat(ages(UNANSWERED)).containsExactly(3_000L);
    }

    /** Otherwise a stuck loop would keep the locks of a dead client. */
    @Test
    void aLoopThatStandsMovesTheSilenceOnlyToTheBeginningOfItsStop() {
        serve(2_000);
        for (long expectedMs : List.of(2_000L, 2_000L, 2_000L)) {
            long answeredMs = nowMs;
            nowMs += 1_000;
            silences.stopped(2_000);
            assertThat(ages(answeredMs)).containsExactly(expectedMs);
        }

        nowMs += 1_000;
        silences.stopped(2_000);

        assertThat(ages(nowMs - 1_000)).isEmpty();
    }

    @Test
    void aStopDoesNotHelpAClientThatHadMissedAPing() {
        serve(9_000);

        silences.stopped(9_000);

        assertThat(ages(nowMs - 1_000)).isEmpty();
    }

    @Test
    void theClockOfAMovedSessionWaitsForTheFormerServer() {
        silences.attached(ID, CONNECTION, TIMEOUT_MS, 10_000, nowMs);
        hear();
        serve(17_000);

        elect(1_000);

        assertThat(ages(UNANSWERED)).containsExactly(7_000L);
    }

    @Test
    void aLaterPingShowsThatTheClientHasMovedWithItsSession() {
        silences.attached(ID, CONNECTION, TIMEOUT_MS, 10_000, nowMs);
        hear();
        serve(4_000);
        hear();
        serve(7_000);

        elect(1_000);

        assertThat(ages(UNANSWERED)).containsExactly(7_000L);
    }

    @Test
    void aSessionWhoseEndWasMissedIsForgotten() {
        serve(60_000);
        elect(1_000);

        silences.prune();

        assertThat(ages(UNANSWERED)).isEmpty();
    }

    private void hear() {
        silences.heard(List.of(new Heard(ID, CONNECTION)), term, nowMs);
    }

    private void serve(long ms) {
        for (long endMs = nowMs + ms; nowMs < endMs; ) {
            nowMs += 1_000;
            silences.served(term, nowMs);
        }
    }

    private void elect(long ms) {
        nowMs += ms;
        silences.served(++term, nowMs);
    }

    private List<Long> ages(long acknowledgedMs) {
        return silences.report(term, acknowledgedMs, nowMs).stream()
                .map(Silence::ageMs)
                .toList();
    }
}
