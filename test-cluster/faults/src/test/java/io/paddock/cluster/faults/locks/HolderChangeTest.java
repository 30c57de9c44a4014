package io.paddock.cluster.faults.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.faults.locks.Journal.Notice;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All times are seconds. The holder's session lasts 4, the waiter begins at 10, and the observation ends at 20. */
final class HolderChangeTest {
    private static final Contender HOLDER = new Contender("holder", "", Duration.ofSeconds(4), "/lock");
    private static final Contender WAITER = new Contender("waiter", "", Duration.ofSeconds(40), "/lock");

    private final Journal journal = new Journal();

    @ParameterizedTest
    @CsvSource({
        "CONNECTED 0 ACQUIRED 1 SUSPENDED 7 LOST 15, 3, 0",
        "ACQUIRED 0 CONNECTED 1 SUSPENDED 7, 3, 0",
        "ACQUIRED 1 SUSPENDED 10, 0, 0",
        "ACQUIRED 1 SUSPENDED 12, -2, 2",
        "ACQUIRED 1 LOST 11, -1, 1",
        "ACQUIRED 1, -10, 10",
        "ACQUIRED 1 SUSPENDED 25, -10, 10",
        "ACQUIRED 1 SUSPENDED 3 CONNECTED 4 SUSPENDED 9, 1, 0",
        "ACQUIRED 1 SUSPENDED 3 CONNECTED 4 SUSPENDED 11, -1, 1",
        "ACQUIRED 1 SUSPENDED 7 CONNECTED 13 SUSPENDED 14, -4, 1",
        "ACQUIRED 1 SUSPENDED 7 LOST 12 CONNECTED 13, 3, 0",
        "SUSPENDED 1 ACQUIRED 2 CONNECTED 3 SUSPENDED 8, 2, 0"
    })
    void theMarginCountsFromTheLastWarningInTheSessionOfTheLock(String notices, int margin, int overlap) {
        notifyHolder(notices);

        HolderChange change = find(10).orElseThrow();

        assertThat(change.margin()).hasSeconds(margin);
        assertThat(change.overlap()).hasSeconds(overlap);
        assertThat(change.isViolation()).isEqualTo(overlap > 0);
    }

    @ParameterizedTest
    @CsvSource({"9, 12, false", "7, 9, false", "11, 12, true", "1, 7, true", "11, 19, true", "12, 19, true"})
    void aPauseExcusesAnOverlapOnlyIfItCanHaveDelayedTheWarningThatLong(int begin, int end, boolean isViolation) {
        notifyHolder("ACQUIRED 1 SUSPENDED 12");
        journal.addPause(new Span(nanos(begin), nanos(end)));

        assertThat(find(10).orElseThrow().isViolation()).isEqualTo(isViolation);
    }

    @Test
    void aWaiterThatBeginsAfterTheObservationSucceedsNobody() {
        notifyHolder("ACQUIRED 1");

        assertThat(find(21)).isEmpty();
    }

    @Test
    void theDescriptionOfAnOverlapHasTheNoticesOfTheHolder() {
        notifyHolder("ACQUIRED 1 SUSPENDED 12");

        assertThat(find(10).orElseThrow().overlapText())
                .isEqualTo("kazoo's holder with a session of 4,000 ms shared its lock for 2,000 ms, and was paused for"
                        + " 0 ms (ACQUIRED -9000, SUSPENDED 2000)");
    }

    private void notifyHolder(String notices) {
        String[] words = notices.split(" ", -1);
        for (int i = 0; i < words.length; i += 2) {
            journal.add(HOLDER.name(), Notice.valueOf(words[i]), nanos(Integer.parseInt(words[i + 1])));
        }
    }

    private Optional<HolderChange> find(int waiterBegins) {
        journal.add(WAITER.name(), Notice.ACQUIRED, nanos(waiterBegins));
        return HolderChange.find("kazoo", journal, HOLDER, WAITER, nanos(20));
    }

    private static long nanos(int seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
