package io.paddock.shell.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaseTimesTest {

    /** The sample configurations have a tick of 2,000 ms, and a file without {@code tickTime} has 3,000 ms. */
    @ParameterizedTest
    @ValueSource(longs = {500, 2_000, 2_500, 3_000})
    void aServerReportsEachSessionThatItGrantsBetweenTwoHeartbeats(long tickMs) {
        for (long timeoutMs = 2 * tickMs; timeoutMs <= 20 * tickMs; timeoutMs += 100) {
            LeaseTimes times = LeaseTimes.of(timeoutMs);

            assertThat(times.heartbeatMs()).as("%s", times).isGreaterThanOrEqualTo(tickMs / 2);
            assertThat(times.graceMs()).as("%s", times).isBetween(1L, times.graceMsMax());
        }
    }
}
