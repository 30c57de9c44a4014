package io.paddock.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ServerThreadsTest {
    @ParameterizedTest
    @CsvSource({"1,2", "2,2", "4,2", "8,4", "64,32"})
    void halfOfTheProcessorsServeClients(int processors, int loops) {
        assertThat(ServerThreads.usualLoops(processors)).isEqualTo(loops);
    }
}
