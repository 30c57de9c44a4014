package io.paddock.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreSettingsTest {

    @ParameterizedTest
    @CsvSource({"0, 30000", "7, 30000", "8, 3000", "31, 3000", "32, 0"})
    void moreUnflushedBytesAreFlushedSooner(long megabytes, long ageMs) {
        assertThat(StoreSettings.DEFAULT.flushMs(megabytes << 20)).isEqualTo(ageMs);
    }
}
