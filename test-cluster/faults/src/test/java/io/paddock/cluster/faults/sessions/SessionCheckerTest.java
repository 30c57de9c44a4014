package io.paddock.cluster.faults.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.faults.locks.Journal;
import io.paddock.cluster.faults.locks.Journal.Notice;
import io.paddock.cluster.faults.locks.Span;
import io.paddock.cluster.faults.sessions.Life.Role;
import io.paddock.cluster.faults.sessions.SessionCase.Strain;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Invented histories of a session of 6 s at a tick of 2 s. All numbers are milliseconds. */
final class SessionCheckerTest {
    private final List<Journal.Entry> notices = new ArrayList<>();
    private final List<Span> pauses = new ArrayList<>();
    private final List<Blackout> blackouts = new ArrayList<>();
    private final List<Span> hiccups = new ArrayList<>();
    private final List<Long> elections = new ArrayList<>();
    private Strain strain = Strain.FAULT;
    private Role role = Role.QUIET;
    private Duration backlog = Duration.ZERO;
    private int allowance = 1;

    @Test
    void aConnectedClientMustNotLoseItsLock() {
        notice(Notice.SUSPENDED, 5_200);
        notice(Notice.LOST, 6_500);

        assertThat(checks(freeAt(5_000))).containsExactly("early expiry", "warnings");
    }

    @Test
    void aWarningJustBeforeTheExpiryDoesNotExcuseIt() {
        notice(Notice.SUSPENDED, 4_990);

        assertThat(checks(freeAt(5_000))).containsExactly("early expiry");
    }

    @ParameterizedTest
    @CsvSource({"4999, 1", "5000, 0"})
    void aDisconnectedClientMayHaveBeenSilentForOnePingAlready(long freeMs, int violations) {
        notice(Notice.SUSPENDED, 1_000);

        assertThat(checks(freeAt(freeMs))).hasSize(violations);
    }

    @Test
    void aReconnectEndsTheSilence() {
        notice(Notice.SUSPENDED, 1_000);
        notice(Notice.CONNECTED, 4_000);
        notice(Notice.SUSPENDED, 5_000);

        assertThat(checks(freeAt(7_000))).containsExactly("early expiry");
    }

    @ParameterizedTest
    @CsvSource({"30100, 1", "34000, 0"})
    void timeWithoutServiceIsNoSilence(long freeMs, int violations) {
        blackout(1_000, 30_000, 31_000);
        notice(Notice.SUSPENDED, 4_000);

        assertThat(checks(freeAt(freeMs))).hasSize(violations);
    }

    @Test
    void aLibraryThatGivesUpItsSessionIsNoViolation() {
        blackout(1_000, 30_000, 31_000);
        notice(Notice.SUSPENDED, 4_000);
        notice(Notice.LOST, 9_000);
        notice(Notice.CONNECTED, 32_000);

        assertThat(checks(freeAt(38_000))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2000, 1", "30100, 0"})
    void aDeadClientKeepsItsLockForItsTimeoutButNotThroughAnOutage(long freeMs, int violations) {
        notice(Notice.LOST, 1_000);
        blackout(2_500, 30_000, 31_000);

        assertThat(checks(freeAt(freeMs))).hasSize(violations).allMatch("early expiry"::equals);
    }

    @Test
    void aPausedClientMayLoseItsLockWithoutAWarning() {
        pauses.add(new Span(nanos(1_000), nanos(9_000)));
        notice(Notice.SUSPENDED, 9_010);
        strain = Strain.LOAD;

        assertThat(checks(freeAt(7_500))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"4000, 0", "5100, 1"})
    void aClientOfACutOffServerMayLoseItsLockAfterAWarning(long warnedMs, int violations) {
        role = Role.CUT_OFF;
        notice(Notice.SUSPENDED, warnedMs);

        assertThat(checks(freeAt(5_000))).hasSize(violations).allMatch("warnings"::equals);
    }

    @Test
    void aClientThatIsNeverWarnedIsAViolation() {
        role = Role.CUT_OFF;

        assertThat(checks(freeAt(5_000))).containsExactly("warnings");
    }

    @ParameterizedTest
    @CsvSource({
        "1, 0, 11000, 0",
        "1, 0, 11001, 1",
        "2, 0, 21000, 0",
        "2, 0, 21001, 1",
        "1, 500, 11500, 0",
        "1, 500, 11501, 1"
    })
    void aDeadClientKeepsItsLockForAtMostItsTimeoutAndTwoTicks(
            int factor, long backlogMs, long heldMs, int violations) {
        allowance = factor;
        backlog = Duration.ofMillis(backlogMs);
        notice(Notice.LOST, 1_000);

        assertThat(checks(heldAt(heldMs))).hasSize(violations).allMatch("late expiry"::equals);
    }

    @ParameterizedTest
    @CsvSource({"0, 26000, 0", "0, 26001, 1", "20000, 28000, 0", "20000, 28001, 1"})
    void theTimeForAnExpiryBeginsWithTheReturnOfServiceAndAnElectionOnlyStopsIt(
            long electedMs, long heldMs, int violations) {
        notice(Notice.LOST, 1_000);
        blackout(2_000, 15_000, 16_000);
        elections.add(nanos(electedMs));

        assertThat(checks(heldAt(heldMs))).hasSize(violations);
    }

    @ParameterizedTest
    @CsvSource({"2000, 17000, 0", "2000, 17001, 1", "3500, 23500, 0", "3500, 23501, 1"})
    void aHiccupStopsTheTimeForAnExpiryUnlessItCanDisconnectTheClient(long lengthMs, long heldMs, int violations) {
        notice(Notice.LOST, 1_000);
        for (long beginMs : List.of(3_000L, 10_000L)) {
            hiccups.add(new Span(nanos(beginMs), nanos(beginMs + lengthMs)));
            elections.add(nanos(beginMs + lengthMs));
        }

        assertThat(checks(heldAt(heldMs))).hasSize(violations);
    }

    @Test
    void eventsAfterALateExpiryDoNotExcuseIt() {
        notice(Notice.LOST, 1_000);
        blackout(20_000, 22_000, 23_000);
        elections.add(nanos(23_000));

        assertThat(checks(freeAt(15_000))).containsExactly("late expiry");
    }

    @Test
    void aSlowObserverCausesNoViolation() {
        notice(Notice.LOST, 1_000);

        assertThat(checks(new Sighting(nanos(1_100), OptionalLong.of(nanos(60_000)))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"LOAD, 1", "PAUSE, 1", "FAULT, 0"})
    void onlyAFaultMayCauseAnElection(Strain given, int violations) {
        strain = given;
        elections.add(nanos(1_000));

        assertThat(checks(heldAt(5_000))).hasSize(violations).allMatch("elections"::equals);
    }

    @ParameterizedTest
    @CsvSource({"LOAD, QUIET, 1", "LOAD, BUSY, 0", "PAUSE, QUIET, 0", "FAULT, QUIET, 0"})
    void aLoadMayDisconnectOnlyItsOwnClient(Strain given, Role part, int violations) {
        strain = given;
        role = part;
        notice(Notice.SUSPENDED, 1_000);
        notice(Notice.CONNECTED, 2_000);

        assertThat(checks(heldAt(5_000))).hasSize(violations).allMatch("disconnections"::equals);
    }

    @Test
    void aSceneIsDecidedOnlyWhenEachLockIsConfirmedFreeOrOverdue() {
        assertThat(checker(heldAt(900)).isDecided(nanos(1_000))).isFalse();
        assertThat(checker(heldAt(1_100)).isDecided(nanos(1_000))).isTrue();

        notice(Notice.LOST, 1_000);

        assertThat(checker(heldAt(5_000)).isDecided(nanos(1_000))).isFalse();
        assertThat(checker(freeAt(7_000)).isDecided(nanos(1_000))).isTrue();
        assertThat(checker(heldAt(12_000)).isDecided(nanos(1_000))).isTrue();
    }

    private void notice(Notice notice, long ms) {
        notices.add(new Journal.Entry("holder", notice, nanos(ms)));
    }

    private void blackout(long beginMs, long endMs, long returnedMs) {
        blackouts.add(new Blackout(new Span(nanos(beginMs), nanos(endMs)), nanos(returnedMs)));
    }

    private static Sighting heldAt(long ms) {
        return new Sighting(nanos(ms), OptionalLong.empty());
    }

    private static Sighting freeAt(long ms) {
        return new Sighting(nanos(ms - 50), OptionalLong.of(nanos(ms)));
    }

    private List<String> checks(Sighting lock) {
        return checker(lock).violations().stream()
                .map(text -> text.substring(0, text.indexOf(':')))
                .toList();
    }

    private SessionChecker checker(Sighting lock) {
        Life life = new Life("the holder", role, Duration.ofSeconds(6), notices, pauses, lock);
        return new SessionChecker(
                new SessionHistory(strain, List.of(life), blackouts, hiccups, elections, backlog),
                new SessionLimits(Duration.ofSeconds(2), allowance, Duration.ofSeconds(6)));
    }

    private static long nanos(long ms) {
        return TimeUnit.MILLISECONDS.toNanos(ms);
    }
}
