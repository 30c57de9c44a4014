package io.paddock.server.admin.past;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.admin.past.Timeline.Candidates;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The transactions have the zxids 1, 2 and so on. Times are minutes. */
final class TimelineTest {
    @Test
    void aLogWithCorrectTimesNeedsNoCandidates() {
        assertThat(candidates(15, 2_000, 10, 20, 1_000, 1_010)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"5, 0, 0", "15, 1, 1", "25, 2, 4", "45, 2, 4", "55, 5, 5", "65, 6, 6"})
    void onlyTheTimeAroundAStartWithAClockThatWasAheadIsDoubtful(long wanted, long first, long last) {
        assertThat(candidates(wanted, 70, 10, 20, 510, 520, 50, 60)).contains(new Candidates(first, last));
    }

    @ParameterizedTest
    @CsvSource({"15, 1, 1", "25, 2, 5", "55, 2, 5", "60, 5, 5"})
    void aLogThatIsStillAheadIsDoubtfulFromItsJumpOn(long wanted, long first, long last) {
        assertThat(candidates(wanted, 60, 10, 20, 510, 520, 529)).contains(new Candidates(first, last));
    }

    @Test
    void aTimeThatALogWhichIsAheadShowsCanBeUsedAsItIs() {
        assertThat(candidates(515, 60, 10, 20, 510, 520)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1015, 1, 4", "1035, 2, 4", "1055, 5, 5"})
    void aStartWithAClockThatWasBehindIsDoubtfulUntilItsEnd(long wanted, long first, long last) {
        assertThat(candidates(wanted, 1_070, 1_010, 1_020, 550, 560, 1_050, 1_060))
                .contains(new Candidates(first, last));
    }

    /** A transaction every few minutes, and one run of up to an hour with a clock that is hours ahead or behind. */
    @Test
    void theCandidatesIncludeTheTransactionThatWasReallyTheLatest() {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        for (int round = 0; round < 2_000; round++) {
            long error = (random.nextBoolean() ? 1 : -1) * (180L + random.nextInt(600));
            int begin = 1 + random.nextInt(200);
            int end = begin + 1 + random.nextInt(12);
            List<Long> real = new ArrayList<>();
            long[] stamps = new long[end + 1 + random.nextInt(300)];
            long now = 10_000;
            for (int i = 0; i < stamps.length; i++) {
                now += 1 + random.nextInt(5);
                real.add(now);
                stamps[i] = now + (i >= begin && i < end ? error : 0);
            }
            long wanted = 10_000 + random.nextLong(now - 10_000);

            Candidates found = candidates(wanted, now, stamps).orElseThrow();

            assertThat(real.stream().filter(time -> time <= wanted).count())
                    .as("seed %d, round %d", seed, round)
                    .isBetween(found.firstZxid(), found.lastZxid());
        }
    }

    private static Optional<Candidates> candidates(long wanted, long now, long... times) {
        Timeline timeline = new Timeline(TimeUnit.MINUTES.toMillis(wanted));
        for (int i = 0; i < times.length; i++) {
            timeline.add(i + 1, TimeUnit.MINUTES.toMillis(times[i]));
        }
        return timeline.finish(TimeUnit.MINUTES.toMillis(now));
    }
}
