package io.paddock.cluster.bench.load;

import java.time.Duration;

/**
 * How long a row runs.
 *
 * @param settling the time under load before the measurement
 * @param measured the time of the measurement
 * @param overtime how much longer the measurement may last while a kind of its requests has no answer
 */
public record Span(Duration settling, Duration measured, Duration overtime) {
    /** Checks the times. */
    public Span {
        if (settling.isNegative() || measured.isNegative() || measured.isZero()) {
            throw new IllegalArgumentException(
                    "expected some time to measure but got " + settling + " and " + measured);
        }
    }

    /** Creates a span that ends on time, also if the servers have answered nothing. */
    public Span(Duration settling, Duration measured) {
        this(settling, measured, Duration.ZERO);
    }
}
