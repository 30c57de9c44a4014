package io.paddock.server.ensemble.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.session.Owner;
import io.paddock.session.Session;
import io.paddock.tree.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class SessionClockTest {

    private static final int TIMEOUT_MS = 4000;
    private static final long PAUSE_MS = 3000;

    private final SessionClock clock = new SessionClock(PAUSE_MS);
    private final List<Session> sessions = List.of(new Session(7, Bytes.of(new byte[16]), TIMEOUT_MS, new Owner(1, 1)));

    private List<Session> expired(long nowMs) {
        return clock.isAnyDue(nowMs) ? clock.expired(sessions, nowMs) : List.of();
    }

    @Test
    void aLateReportOfAClosedSessionLeavesNoRecord() {
        Session session = sessions.get(0);
        clock.attached(session, 0);
        clock.forget(session.id());

        clock.heard(session.id(), 1000);

        assertThat(clock.remainingMs(session, 2000)).isEqualTo(TIMEOUT_MS);
    }

    @Test
    void aSilentSessionExpiresAfterItsTimeoutAndNotBefore() {
        expired(0);
        expired(2000);
        assertThat(expired(4000)).isEmpty();

        List<Session> expired = expired(4001);

        assertThat(expired).isEqualTo(sessions);
    }

    @Test
    void activityGivesASessionAFullTimeout() {
        expired(0);
        expired(3000);
        clock.heard(7, 3000);

        expired(6000);

        assertThat(expired(7000)).isEmpty();
        assertThat(expired(7001)).isEqualTo(sessions);
    }

    @Test
    void aPauseOfTheServerGivesEverySessionAFullTimeout() {
        expired(0);

        assertThat(expired(60_000)).isEmpty();
        assertThat(expired(63_000)).isEmpty();
        assertThat(expired(64_001)).isEqualTo(sessions);
    }

    @Test
    void aNewLeaderGivesEverySessionAFullTimeout() {
        expired(0);
        expired(3000);

        clock.reset();

        assertThat(expired(4500)).isEmpty();
        assertThat(expired(7500)).isEmpty();
        assertThat(expired(8501)).isEqualTo(sessions);
    }

    @Test
    void sessionsAreNotScannedBeforeOneCanExpire() {
        expired(0);

        assertThat(clock.isAnyDue(2000)).isFalse();
        assertThat(clock.isAnyDue(4000)).isFalse();
        assertThat(clock.isAnyDue(4001)).isTrue();
    }

    @Test
    void aSessionResumedWithAShorterTimeoutExpiresInTime() {
        expired(0);
        Session shorter = new Session(7, Bytes.of(new byte[16]), 1000, new Owner(1, 2));

        clock.attached(shorter, 500);

        assertThat(clock.isAnyDue(1500)).isFalse();
        assertThat(clock.isAnyDue(1501)).isTrue();
        assertThat(clock.expired(List.of(shorter), 1501)).containsExactly(shorter);
    }

    /** A model without any shortcut: each session's last sign of life, all looked at each time. */
    @Test
    void eachSessionExpiresAtTheFirstCheckAfterItsTimeout() {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        Map<Long, Session> alive = new TreeMap<>();
        Map<Long, Long> heard = new TreeMap<>();
        long now = 0;
        for (int step = 0; step < 20_000; step++) {
            now += random.nextInt(200);
            long id = random.nextInt(12);
            if (random.nextInt(10) == 0) {
                Session session =
                        new Session(id, Bytes.of(new byte[16]), 500 + random.nextInt(TIMEOUT_MS), new Owner(1, step));
                alive.put(id, session);
                heard.put(id, now);
                clock.attached(session, now);
            } else if (alive.containsKey(id) && random.nextInt(3) > 0) {
                heard.put(id, now);
                clock.heard(id, now);
            }
            long at = now;
            List<Session> silent = alive.values().stream()
                    .filter(session -> at - heard.get(session.id()) > session.timeoutMs())
                    .toList();

            List<Session> expired = clock.isAnyDue(now) ? clock.expired(alive.values(), now) : List.of();

            assertThat(expired).as("seed %d, step %d", seed, step).isEqualTo(silent);
            if (random.nextBoolean()) {
                silent.forEach(session -> {
                    alive.remove(session.id());
                    clock.forget(session.id());
                });
            }
        }
    }
}
