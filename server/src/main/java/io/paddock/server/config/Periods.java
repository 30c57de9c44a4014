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
 * @param pastHour the unit of {@code paddock.pastHours}
 */
public record Periods(
        Duration scanPauseMin, Duration scanPauseMax, Duration digests, Duration marks, Duration pastHour) {

    /** The periods in production. */
    private static final Periods RELEASED = new Periods(
            Duration.ofSeconds(30),
            Duration.ofDays(1),
            Duration.ofSeconds(10),
            Duration.ofSeconds(5),
            Duration.ofHours(1));

    /** The system property that selects the short periods, with the value {@code true}. */
    private static final String SHORT_PROPERTY = "io.paddock.shortPeriods";

    private static final String PAST_HOUR_PROPERTY = "io.paddock.pastHourMs";

    private static final Periods SHORT = new Periods(
            Duration.ofSeconds(2),
            Duration.ofSeconds(2),
            Duration.ofSeconds(1),
            Duration.ofSeconds(1),
            Duration.ofHours(1));

    static Periods from(Map<String, String> systemProperties) {
        Periods chosen = Boolean.parseBoolean(systemProperties.get(SHORT_PROPERTY)) ? SHORT : RELEASED;
        String hourMs = systemProperties.get(PAST_HOUR_PROPERTY);
        return hourMs == null
                ? chosen
                : new Periods(
                        chosen.scanPauseMin,
                        chosen.scanPauseMax,
                        chosen.digests,
                        chosen.marks,
                        Duration.ofMillis(Long.parseLong(hourMs)));
    }
}
