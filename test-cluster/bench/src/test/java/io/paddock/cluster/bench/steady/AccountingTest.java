package io.paddock.cluster.bench.steady;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
final class AccountingTest {
    private final Ledger ledger = new Ledger();

    @Test
    void aPauseCountsForEveryRequestThatWasDueInIt() {
        Traffic traffic = new Traffic(10, 1);

        for (long step = 0; step < 500; step++) {
            ledger.submitted();
            ledger.succeeded(traffic.request(step, step * 1_000_000), 500_000_000);
        }

        assertThat(ledger.take().latencies())
                .containsEntry("write p50, ms", 250.0)
                .containsEntry("write p99, ms", 495.0)
                .containsEntry("write max, ms", 500.0)
                .containsEntry("read max, ms", 499.0);
        assertThat(ledger.take().latencies()).isEmpty();
    }

    @Test
    void aFailureCountsInOnlyOnePhase() {
        ledger.submitted();
        ledger.failed("lost");
        ledger.sessionExpired();

        assertThat(ledger.take()).isEqualTo(new Ledger.Summary(Map.of(), Map.of("lost", 1), 1));
        assertThat(ledger.take()).isEqualTo(new Ledger.Summary(Map.of(), Map.of(), 0));
    }

    @Test
    void aRestartedServerCountsWithItsOldAndItsNewProcess() {
        Counters counters = new Counters();
        assertThat(counters.take(2)).isEmpty();
        counters.update(1, 100);
        counters.update(2, 200);
        assertThat(counters.take(2)).hasValue(150);

        counters.update(1, 110);
        counters.update(2, 220);
        counters.update(3, 50);

        assertThat(counters.take(2)).hasValue(40);
    }

    @Test
    void theFillCreatesEachLeafOnceAtFiveThousandASecond() {
        Traffic traffic = new Traffic(250, 0);
        StringBuilder requests = new StringBuilder();

        for (long step = 0; step < traffic.fillSteps(); step++) {
            traffic.batch(step, 0).ifPresent(call -> requests.append(call.body().text()));
        }

        assertThat(Pattern.compile("leaf-(\\d+)")
                        .matcher(requests)
                        .results()
                        .map(leaf -> Integer.valueOf(leaf.group(1))))
                .containsExactlyElementsOf(IntStream.range(0, 250).boxed().toList());
        assertThat(new Traffic(5000, 0).fillSteps()).isEqualTo(Traffic.PER_SECOND);
    }
}
