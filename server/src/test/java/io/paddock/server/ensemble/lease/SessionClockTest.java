package io.paddock.server.ensemble.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.protocol.LeaseRequest.Silence;
import io.paddock.server.ensemble.protocol.SessionReport.Heard;
import io.paddock.session.Owner;
import io.paddock.session.Session;
import io.paddock.tree.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The session has a timeout of 4 s, and so a grace of 6 s. It is created at server 1 when the clock has started. */
final class SessionClockTest {
    private static final long ID = 7;
    private static final int TIMEOUT_MS = 4_000;
    private static final LeaseRule RULE = new LeaseRule(2_000, 10_000);
    private static final Owner FIRST = new Owner(1, 101);
    private static final Owner SECOND = new Owner(2, 101);

    private long longestTickMs = RULE.tickMs();
    private final FormerLeaders formerLeaders = new FormerLeaders(3, RULE, RULE::tickMs);
    private SessionClock clock = new SessionClock(1, RULE, () -> longestTickMs, formerLeaders, 0);
    private long servedMs;
    private final Map<Long, Session> sessions = new TreeMap<>();

    @BeforeEach
    void create() {
        expired(0);
        attach(ID, TIMEOUT_MS, FIRST, 0);
    }

    @Test
    void aSessionExpiresWhenItsServerReportsItSilentForItsTimeout() {
        report(FIRST, 1_000, true);

        report(FIRST, 5_000, false);
        assertThat(expired(5_900)).isEmpty();
        report(FIRST, 5_901, false);

        assertThat(clock.mayBeDue(5_901)).isTrue();
        assertThat(expired(5_901)).hasSize(1);
    }

    @Test
    void aReportThatWasLongOnItsWayProvesOnlyTheSilenceBeforeIt() {
        clock.reported(1, 100, List.of(), OptionalLong.of(3_000), 5_000);
        clock.reported(1, 100, List.of(), OptionalLong.empty(), 5_500);

        assertThat(expired(5_500)).isEmpty();
    }

    @Test
    void theSessionsOfASilentServerGetTheGraceFromItsLastReport() {
        report(FIRST, 1_000, false);

        assertThat(expired(7_000)).isEmpty();
        assertThat(expired(7_001)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"3000, 22000", "500, 26000"})
    void aRestartedServerShortensTheTimeoutOfANewLeaderIfItsEarlierStartHadEnded(long ageMs, long endMs) {
        lead(RULE, 20_000);
        assertThat(expired(20_000)).isEmpty();

        clock.silent(1, 200, List.of(new Silence(ID, FIRST.connection(), ageMs)), 21_000);

        assertThat(expired(endMs)).isEmpty();
        assertThat(expired(endMs + 1)).hasSize(1);
    }

    @Test
    void aRestartedServerNeitherShortensNorExtendsTheGraceOfItsEarlierClients() {
        report(FIRST, 1_000, false);

        clock.reported(1, 200, List.of(), OptionalLong.of(6_000), 6_000);

        assertThat(expired(7_000)).isEmpty();
        assertThat(expired(7_001)).hasSize(1);
    }

    @Test
    void aSessionThatALateRequestHasMovedWaitsForTheServerOfItsClient() {
        attach(ID, TIMEOUT_MS, SECOND, 100);
        report(FIRST, 1_000, false);

        report(SECOND, 6_500, false);

        assertThat(expired(7_000)).isEmpty();
        assertThat(expired(7_001)).hasSize(1);
    }

    @Test
    void aSessionThatWasHeardAtItsNewServerDoesNotWaitForTheOldOne() {
        attach(ID, TIMEOUT_MS, SECOND, 100);
        report(SECOND, 200, true);
        report(FIRST, 1_000, false);

        report(SECOND, 6_101, false);

        assertThat(expired(6_101)).hasSize(1);
    }

    @Test
    void aMoveToAnotherServerGivesTheOldConnectionTimeToClose() {
        attach(ID, TIMEOUT_MS, SECOND, 100);
        report(SECOND, 200, true);

        report(SECOND, 6_100, false);

        assertThat(expired(6_100)).isEmpty();
    }

    @Test
    void theGraceFollowsTheLongestTickOfAllServers() {
        longestTickMs = 5_000;
        report(FIRST, 1_000, false);

        assertThat(expired(16_000)).isEmpty();
        assertThat(expired(16_001)).hasSize(1);
    }

    @Test
    void aNewLeaderGivesEverySessionTheGrace() {
        lead(RULE, 9_000);
        assertThat(expired(9_000)).isEmpty();

        report(FIRST, 15_000, false);

        assertThat(expired(15_000)).isEmpty();
        assertThat(expired(15_001)).hasSize(1);
    }

    @Test
    void aNewLeaderGoesOnFromTheAgeThatTheOwnerReports() {
        lead(RULE, 9_000);
        assertThat(expired(9_000)).isEmpty();
        silent(FIRST, 1_000, 9_500);

        report(FIRST, 12_500, false);
        assertThat(expired(12_500)).isEmpty();
        report(FIRST, 12_501, false);
        assertThat(expired(12_501)).hasSize(1);
    }

    @Test
    void anAgeThatPrecedesTheFirstSearchCountsButLeavesAStepForAHandshake() {
        lead(RULE, 9_000);
        silent(FIRST, 60_000, 9_100);

        report(FIRST, 11_000, false);
        assertThat(expired(11_000)).isEmpty();
        report(FIRST, 11_001, false);
        assertThat(expired(11_001)).hasSize(1);
    }

    @Test
    void aSessionThatFallsSilentWithTheLeaderGetsItsTimeoutAfterSyncLimit() {
        succeedServer2(7_000);
        silent(FIRST, 3_000, 9_100);

        report(FIRST, 23_000, false);
        assertThat(expired(23_000)).isEmpty();
        report(FIRST, 23_001, false);
        assertThat(expired(23_001)).hasSize(1);
    }

    @Test
    void theReturnOfTheFormerLeaderReleasesASessionThatWasSilentBefore() {
        succeedServer2(7_000);
        silent(FIRST, 3_000, 9_100);
        report(FIRST, 12_000, false);
        assertThat(expired(12_000)).isEmpty();

        clock.reached(2, List.of(), 12_000);

        assertThat(expired(12_000)).hasSize(1);
    }

    @Test
    void aClientThatWasCutOffWithTheLeaderGetsTimeToReconnectOnce() {
        succeedServer2(7_000);
        silent(FIRST, 2_500, 10_000);
        assertThat(expired(13_000)).isEmpty();

        clock.reached(2, List.of(), 13_000);
        report(FIRST, 17_000, false);
        assertThat(expired(17_000)).isEmpty();

        clock.reached(2, List.of(), 17_001);
        report(FIRST, 17_001, false);
        assertThat(expired(17_001)).hasSize(1);
    }

    @Test
    void theAgeAtAnotherConnectionShortensNothing() {
        lead(RULE, 9_000);
        silent(SECOND, 60_000, 9_100);
        silent(new Owner(1, 100), 60_000, 9_100);
        assertThat(expired(9_100)).isEmpty();

        report(FIRST, 15_000, false);

        assertThat(expired(15_000)).isEmpty();
    }

    @Test
    void aDelayedAgeDoesNotUndoASignOfLife() {
        lead(RULE, 9_000);
        report(FIRST, 9_100, true);
        silent(FIRST, 60_000, 9_200);
        assertThat(expired(9_200)).isEmpty();

        report(FIRST, 13_000, false);

        assertThat(expired(13_000)).isEmpty();
    }

    @Test
    void theAgeAfterAPauseOfAServerExtendsASessionByThatPause() {
        report(FIRST, 1_000, true);
        assertThat(expired(4_000)).isEmpty();

        silent(FIRST, 1_000, 4_000);

        report(FIRST, 7_000, false);
        assertThat(expired(7_000)).isEmpty();
        report(FIRST, 7_001, false);
        assertThat(expired(7_001)).hasSize(1);
    }

    @Test
    void aPauseOfTheLeaderGivesEverySessionItsTimeoutAgain() {
        assertThat(clock.expired(sessions.values(), 60_000)).isEmpty();

        servedMs = 60_000;
        clock.served(servedMs, servedMs, servedMs);

        assertThat(expired(65_000)).isEmpty();
        assertThat(expired(65_001)).hasSize(1);
    }

    @Test
    void emptyReportsExpireNoSessionWhileTheLeaderHasNoLease() {
        for (servedMs = 1_000; servedMs < 28_000; servedMs += 1_000) {
            report(FIRST, servedMs, false);
            clock.served(0, servedMs, servedMs);
            assertThat(expired(servedMs)).isEmpty();
        }

        clock.served(servedMs, servedMs, servedMs);
        report(FIRST, 34_000, false);

        assertThat(expired(33_000)).isEmpty();
        assertThat(expired(34_000)).hasSize(1);
    }

    @Test
    void theClockStandsWhileNoEntryIsApplied() {
        for (servedMs = 1_000; servedMs < 14_000; servedMs += 1_000) {
            report(FIRST, servedMs, false);
            clock.served(servedMs, 0, servedMs);
            assertThat(expired(servedMs)).isEmpty();
        }

        clock.served(servedMs, servedMs, servedMs);
        report(FIRST, 16_000, false);

        assertThat(expired(15_000)).isEmpty();
        assertThat(expired(16_000)).hasSize(1);
    }

    @Test
    void aDeadClientExpiresAlthoughEachEntryTakesLongerThanItsTimeout() {
        List<Session> expired = new ArrayList<>();

        for (servedMs = 1_000; servedMs <= 10_000; servedMs += 1_000) {
            report(FIRST, servedMs, false);
            clock.served(servedMs, servedMs / 5_000 * 5_000, servedMs);
            expired.addAll(expired(servedMs));
        }

        assertThat(expired).isNotEmpty();
    }

    @Test
    void aStandaloneServerThatIsLateExpiresNoSessionBeforeItHasLookedAtItsClients() {
        lead(new LeaseRule(100, 500, true), 0);
        assertThat(expired(0)).isEmpty();
        attach(ID, 200, FIRST, 0);
        report(FIRST, 50, true);

        assertThat(expired(900)).isEmpty();
    }

    @Test
    void aBusyLeaderWithAShortTickStillExpiresSessions() {
        lead(new LeaseRule(100, 500), 0);
        sessions.put(ID, new Session(ID, Bytes.EMPTY, 200, FIRST));
        List<Session> expired = List.of();

        for (long now = 0; now <= 3_500; now += now % 1_000 == 0 ? 150 : 50) {
            expired = expired(now);
        }

        assertThat(expired).hasSize(1);
    }

    @Test
    void aLateReportOfAClosedSessionLeavesNoRecord() {
        clock.forget(ID);

        report(FIRST, 1_000, true);

        assertThat(clock.remainingMs(new Session(ID, Bytes.EMPTY, TIMEOUT_MS, FIRST), 2_000))
                .isEqualTo(TIMEOUT_MS);
    }

    @Test
    void sessionsAreNotScannedBeforeOneCanExpire() {
        assertThat(clock.isAnyDue(4_000)).isFalse();

        attach(ID, 1_000, FIRST, 500);

        assertThat(clock.isAnyDue(1_500)).isFalse();
        assertThat(clock.isAnyDue(1_501)).isTrue();
    }

    /** A model without any shortcut: each session's last sign of life, all looked at each time. */
    @Test
    void eachSessionOfAReportingServerExpiresAtTheFirstCheckAfterItsTimeout() {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        Map<Long, Long> heard = new TreeMap<>(Map.of(ID, 0L));
        long now = 0;
        for (int step = 0; step < 20_000; step++) {
            now += random.nextInt(200);
            long id = random.nextInt(12);
            List<Heard> report = new ArrayList<>();
            if (random.nextInt(10) == 0) {
                attach(id, 500 + random.nextInt(TIMEOUT_MS), new Owner(1, 102L + step), now);
                heard.put(id, now);
            } else if (sessions.containsKey(id) && random.nextInt(3) > 0) {
                report.add(new Heard(id, sessions.get(id).owner().connection()));
                heard.put(id, now);
            }
            clock.reported(1, 100, report, OptionalLong.of(now), now);
            long at = now;
            List<Session> silent = sessions.values().stream()
                    .filter(session -> at - heard.getOrDefault(session.id(), 0L) > session.timeoutMs())
                    .toList();

            assertThat(expired(now)).as("seed %d, step %d", seed, step).isEqualTo(silent);
            if (random.nextBoolean()) {
                sessions.values().removeAll(silent);
                silent.forEach(session -> clock.forget(session.id()));
            }
        }
    }

    private void attach(long id, int timeoutMs, Owner owner, long nowMs) {
        sessions.put(id, new Session(id, Bytes.EMPTY, timeoutMs, owner));
        clock.attached(sessions.get(id), nowMs);
    }

    private void report(Owner at, long nowMs, boolean isHeard) {
        List<Heard> heard = isHeard ? List.of(new Heard(ID, at.connection())) : List.of();
        clock.reported(at.server(), 100, heard, OptionalLong.of(nowMs), nowMs);
    }

    private void silent(Owner at, long ageMs, long nowMs) {
        clock.silent(at.server(), 100, List.of(new Silence(ID, at.connection(), ageMs)), nowMs);
    }

    /** Leads from 9 s. */
    private void succeedServer2(long leaseMs) {
        formerLeaders.follows(2, 1, leaseMs, -1, leaseMs);
        formerLeaders.startLeading(leaseMs, -1, 9_000);
        lead(RULE, 9_000);
        assertThat(expired(9_000)).isEmpty();
    }

    private void lead(LeaseRule rule, long nowMs) {
        clock = new SessionClock(2, rule, rule::tickMs, formerLeaders, nowMs);
        servedMs = nowMs;
    }

    /** Lets the time since {@link #servedMs} pass without an outage. */
    private List<Session> expired(long nowMs) {
        while (servedMs < nowMs) {
            servedMs = Math.min(nowMs, servedMs + 1_000);
            clock.served(servedMs, servedMs, servedMs);
        }
        return clock.isAnyDue(nowMs) ? clock.expired(sessions.values(), nowMs) : List.of();
    }
}
