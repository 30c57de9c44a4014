package io.paddock.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class StopDeadlineTest {
    @Test
    void aStopHangsOnlyFiveMinutesAfterItsLastRoundOfWaiting() {
        StopDeadline deadline = new StopDeadline();
        for (int round = 0; round < 10; round++) {
            deadline.renew();
            for (int second = 1; second < 300; second++) {
                assertThat(deadline.tick()).isFalse();
            }
        }

        assertThat(deadline.tick()).isTrue();
    }
}
