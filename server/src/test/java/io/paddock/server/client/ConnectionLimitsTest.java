package io.paddock.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionLimitsTest {
    @ParameterizedTest
    @CsvSource({"-2147483648,4000", "0,4000", "3999,4000", "4001,4001", "40000,40000", "40001,40000", "2147483647,40000"
    })
    void aSessionGetsTheRequestedTimeoutOrTheNearestLimit(int requestedMs, int expectedMs) {
        ConnectionLimits limits = new ConnectionLimits(1, 1, 1, 1, 1, 1, 1, 4_000, 40_000);

        assertThat(limits.timeoutMs(requestedMs)).isEqualTo(expectedMs);
    }
}
