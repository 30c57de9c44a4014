package io.paddock.server.config;

import java.time.Duration;
import java.util.Map;

/**
 * The periods of background work. They are no settings: only tests shorten them, so that they need not wait.
 *
 * @param scanPauseMin the shortest pause between two checks of the store
 * @param scanPauseMax the longest such pause
 * @param digests between two comparisons of the digests, and updates of the marks, by which servers notice a loss of data
 * @param pastHour the unit of {@code paddock.pastHours}
 * @param secret between two passwords in {@code operator-secret}
 * @param feedResume for which a reader of the change feed that is not trusted can fetch a change that it has missed
 * @param login for which a new session may stay without a grant, so that a person can type a password
 */
public record Periods(
        Duration scanPauseMin,
        Duration scanPauseMax,
        Duration digests,
        Duration pastHour,
        Duration secret,
        Duration feedResume,
        Duration login) {

    /** The periods in production. */
    private static final Periods RELEASED = new Periods(
            Duration.ofSeconds(30),
            Duration.ofDays(1),
            Duration.ofSeconds(5),
            Duration.ofHours(1),
            Duration.ofMinutes(2),
            Duration.ofMinutes(10),
            Duration.ofMinutes(5));

    /** The system property that selects the short periods, with the value {@code true}. */
    private static final String SHORT_PROPERTY = "io.paddock.shortPeriods";

    private static final String PAST_HOUR_PROPERTY = "io.paddock.pastHourMs";
    private static final String SECRET_PROPERTY = "io.paddock.secretMs";
    private static final String LOGIN_PROPERTY = "io.paddock.loginMs";
    private static final String FEED_RESUME_PROPERTY = "io.paddock.feedResumeMs";

    private static final Periods SHORT = new Periods(
            Duration.ofSeconds(2),
            Duration.ofSeconds(2),
            Duration.ofSeconds(1),
            Duration.ofHours(1),
            RELEASED.secret,
            RELEASED.feedResume,
            RELEASED.login);

    static Periods from(Map<String, String> systemProperties) {
        Periods chosen = Boolean.parseBoolean(systemProperties.get(SHORT_PROPERTY)) ? SHORT : RELEASED;
        return new Periods(
                chosen.scanPauseMin,
                chosen.scanPauseMax,
                chosen.digests,
                millis(systemProperties, PAST_HOUR_PROPERTY, chosen.pastHour),
                millis(systemProperties, SECRET_PROPERTY, chosen.secret),
                millis(systemProperties, FEED_RESUME_PROPERTY, chosen.feedResume),
                millis(systemProperties, LOGIN_PROPERTY, chosen.login));
    }

    private static Duration millis(Map<String, String> systemProperties, String name, Duration otherwise) {
        String ms = systemProperties.get(name);
        return ms == null ? otherwise : Duration.ofMillis(Long.parseLong(ms));
    }
}
