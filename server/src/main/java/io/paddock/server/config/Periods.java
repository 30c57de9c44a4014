package io.paddock.server.config;

import java.time.Duration;
import java.util.Map;

/**
 * The periods of background work. They are no settings: only tests shorten them, so that they need not wait.
 *
 * @param scanPauseMin the shortest pause between two checks of the store
 * @param scanPauseMax the longest such pause
 * @param digests between two comparisons of the servers' digests
 * @param marks between two updates of the marks, by which servers notice that another one has lost data
 */
public record Periods(Duration scanPauseMin, Duration scanPauseMax, Duration digests, Duration marks) {

    /** The periods in production. */
    private static final Periods RELEASED =
            new Periods(Duration.ofSeconds(30), Duration.ofDays(1), Duration.ofSeconds(10), Duration.ofSeconds(5));

    /** The system property that selects the short periods, with the value {@code true}. */
    private static final String SHORT_PROPERTY = "io.paddock.shortPeriods";

    private static final Periods SHORT =
            new Periods(Duration.ofSeconds(2), Duration.ofSeconds(2), Duration.ofSeconds(1), Duration.ofSeconds(1));

    static Periods from(Map<String, String> systemProperties) {
        return Boolean.parseBoolean(systemProperties.get(SHORT_PROPERTY)) ? SHORT : RELEASED;
    }
}
