package io.paddock.server.request.subtree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PaceTest {
    private static final long MS = 1_000_000;

    private final AtomicLong zxid = new AtomicLong();
    private final Pace pace = new Pace(zxid::get);

    @Test
    void aShortReadingDoesNotRestAlthoughClientsWrite() {
        zxid.incrementAndGet();

        assertThat(pace.restNanosAfter(200 * MS)).isZero();
    }

    @Test
    void aLongReadingRestsOnlyAfterPagesDuringWhichClientsWrote() {
        assertThat(pace.restNanosAfter(300 * MS)).isZero();

        zxid.incrementAndGet();
        assertThat(pace.restNanosAfter(3 * MS)).isEqualTo(12 * MS);

        assertThat(pace.restNanosAfter(3 * MS)).isZero();
    }

    @Test
    void aSlowPageCausesOnlyAShortRest() {
        zxid.incrementAndGet();

        assertThat(pace.restNanosAfter(5_000 * MS)).isEqualTo(25 * MS);
    }
}
