package io.paddock.server.ensemble.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ServerClocksTest {
    private static final long BEGIN_MS = 1_800_000_000_000L;
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);
    private static final int TICK_MS = 2_000;
    private static final OptionalInt LEADER = OptionalInt.of(1);

    private long passedMs;
    private long ownAheadMs;
    private long answerMs;
    private int reads;
    /** How far other servers' clocks are ahead. */
    private final Map<Integer, Long> others = new TreeMap<>();

    private final ServerClocks clocks = new ServerClocks(
            1,
            () -> BEGIN_MS + passedMs + ownAheadMs,
            () -> TimeUnit.MILLISECONDS.toNanos(passedMs),
            TICK_MS,
            this::read);

    private CompletionStage<OptionalLong> read(int server) {
        reads++;
        Long ahead = others.get(server);
        if (ahead == null) {
            return CompletableFuture.failedFuture(new IOException("down"));
        }
        OptionalLong clock = OptionalLong.of(BEGIN_MS + passedMs + answerMs / 2 + ahead);
        passedMs += answerMs;
        return CompletableFuture.completedFuture(clock);
    }

    private void look() {
        passedMs += TimeUnit.MINUTES.toMillis(1);
        clocks.look(Set.of(2, 3), LEADER);
    }

    private long errorMs() {
        return clocks.nowMs() - BEGIN_MS - passedMs;
    }

    @Test
    void aClockIsConfirmedOnlyByAnotherOneOrIfThereIsNoOtherServer() {
        ServerClocks pair = new ServerClocks(
                1,
                () -> 50_000,
                () -> 0,
                2_000,
                id -> CompletableFuture.completedFuture(OptionalLong.of(id * 16_500L)));

        assertThat(pair.readUnlessCurrent(Set.of())).isDone();
        assertThat(pair.isConfirmed()).isTrue();
        assertThat(pair.readUnlessCurrent(Set.of(2))).isDone();
        assertThat(pair.isConfirmed()).isFalse();
    }

    @Test
    void aClockThatDiffersFromTheOthersByMoreThanATickIsIgnored() {
        others.putAll(Map.of(2, 0L, 3, 100L));
        look();

        ownAheadMs = 2 * HOUR_MS;
        assertThat(errorMs()).isEqualTo(100);
        ownAheadMs = -2 * HOUR_MS;
        assertThat(errorMs()).isZero();
        ownAheadMs = TICK_MS;
        assertThat(errorMs()).isEqualTo(TICK_MS);
    }

    @Test
    void theOwnClockIsComparedWithTheMedianOfTheOthers() {
        assertThat(clocks.aheadMs()).isZero();
        others.putAll(Map.of(2, 0L, 3, HOUR_MS));
        look();

        ownAheadMs = 300;

        assertThat(clocks.aheadMs()).isEqualTo(300);
    }

    @Test
    void oneWrongClockOfAnotherServerChangesNothing() {
        others.putAll(Map.of(2, HOUR_MS, 3, 0L));
        look();

        assertThat(errorMs()).isZero();
    }

    @Test
    void ofTwoClocksTheServerTrustsItsOwn() {
        others.put(2, -HOUR_MS);
        look();

        assertThat(errorMs()).isZero();
    }

    @Test
    void aSlowAnswerIsIgnored() {
        others.putAll(Map.of(2, HOUR_MS, 3, HOUR_MS));
        answerMs = TICK_MS;
        look();

        assertThat(errorMs()).isZero();
    }

    /** Each reading opens connections. With TLS and little CPU time, they kept the servers too busy to answer in time. */
    @Test
    void slowServersAreAskedLessAndLessOften() {
        others.putAll(Map.of(2, 0L, 3, 0L));
        answerMs = TICK_MS;

        lookEverySecond(300);

        assertThat(reads).isBetween(2 * 10, 2 * 15);
    }

    @Test
    void theClockOfAnUnreachableServerIsPolledOften() {
        lookEverySecond(60);

        assertThat(reads).isEqualTo(2 * 30);
    }

    private void lookEverySecond(int seconds) {
        while (passedMs < seconds * 1_000L) {
            clocks.look(Set.of(2, 3), LEADER);
            passedMs += 1_000;
        }
    }

    @Test
    void aServerThatLeadsRightAfterItsStartReadsTheOtherClocksFirst() {
        others.putAll(Map.of(2, 0L, 3, 0L));
        ownAheadMs = HOUR_MS;

        assertThat(clocks.readUnlessCurrent(Set.of(2, 3))).isDone();

        assertThat(errorMs()).isZero();
    }

    @Test
    void aRemovedServerIsForgotten() {
        others.putAll(Map.of(2, 0L, 3, 0L));
        look();
        ownAheadMs = HOUR_MS;

        passedMs += TimeUnit.MINUTES.toMillis(1);
        clocks.look(Set.of(2), LEADER);

        assertThat(errorMs()).isEqualTo(HOUR_MS);
    }
}
