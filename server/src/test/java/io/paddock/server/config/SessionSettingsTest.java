package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SessionSettingsTest {
    @ParameterizedTest
    @CsvSource({"2000,4000,1000", "2000,30000,1000", "10000,4000,1000", "2000,0,100", "20,40,10", "1,2,1"})
    void sessionsAreReportedTwicePerTickAndFourTimesPerShortestTimeout(int tickMs, int timeoutMinMs, int periodMs) {
        assertThat(new SessionSettings(timeoutMinMs, 60_000, 10_000).checkPeriodMs(tickMs))
                .isEqualTo(periodMs);
    }
}
