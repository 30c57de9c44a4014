package io.paddock.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.MemoryUsage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OldGarbageTest {
    private static final long MAX = 700L << 20;

    @ParameterizedTest
    @CsvSource(textBlock = """
        # initial, live, used, all in MB
        44,    0,  90, false
        44,    0, 100, true
        44,   50, 140, false
        44,   50, 160, true
        44,  300, 690, false
        700,  50, 690, false
        """)
    void aCollectionIsDueAtThreeTimesTheLiveDataUnlessTheHeapIsSmallOrHasNotGrown(
            long initial, long live, long used, boolean isDue) {
        assertThat(OldGarbage.isDue(usage(initial, used), usage(initial, live))).isEqualTo(isDue);
    }

    private static MemoryUsage usage(long initial, long used) {
        return new MemoryUsage(initial << 20, used << 20, MAX, MAX);
    }
}
