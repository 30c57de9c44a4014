package io.paddock.server.admin.disk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class UncoveredWritesTest {
    private static final long STEP_MS = 100;

    private final UncoveredWrites writes = new UncoveredWrites();

    @Test
    void aWriteIsDueAStepAfterItsTime() {
        assertThat(writes.haveWaited(STEP_MS, 0)).isFalse();
        writes.add(1_000);

        assertThat(writes.haveWaited(STEP_MS, 1_099)).isFalse();
        assertThat(writes.haveWaited(STEP_MS, 1_100)).isTrue();
        writes.clear();
        assertThat(writes.haveWaited(STEP_MS, 2_000)).isFalse();
    }

    @Test
    void aWriteFromAClockThatWasAheadIsDueAStepAfterTheCorrection() {
        writes.add(1_000_000);
        assertThat(writes.haveWaited(STEP_MS, 1_000_001)).isFalse();

        assertThat(writes.haveWaited(STEP_MS, 1_000)).isFalse();
        assertThat(writes.haveWaited(STEP_MS, 1_100)).isTrue();
    }
}
