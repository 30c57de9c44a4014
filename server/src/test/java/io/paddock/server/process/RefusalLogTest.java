package io.paddock.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.metrics.Counter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RefusalLogTest {

    private long refused;
    private final List<String> lines = new ArrayList<>();
    private final RefusalLog log = new RefusalLog(
            counter -> refused, Map.of(Counter.WATCHES_REJECTED, () -> "refused %d watches: no memory"), lines::add);

    @Test
    void oneLineAMinuteLogsTheNumberAndCauseOfRefusals() {
        log.run(0);
        refused = 3;
        log.run(1);
        refused = 5;
        log.run(2);
        refused = 7;
        log.run(RefusalLog.QUIET_NANOS);
        log.run(RefusalLog.QUIET_NANOS + 1);
        log.run(3 * RefusalLog.QUIET_NANOS);

        assertThat(lines).containsExactly("refused 3 watches: no memory", "refused 4 watches: no memory");
    }

    @Test
    void loggingContinuesAfterTheCountersAreReset() {
        refused = 3;
        log.run(0);
        refused = 1;
        log.run(RefusalLog.QUIET_NANOS);

        assertThat(lines).containsExactly("refused 3 watches: no memory", "refused 1 watches: no memory");
    }
}
