package io.paddock.server.client.limit;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A limit for all connections of a user or an address range.
 *
 * @param rate the requests per second that each server accepts from them together; 0 blocks them
 * @param untilMs its expiry in ms since 1970, or 0 if it has none
 */
public record ClientLimit(ClientName client, int rate, long untilMs) {
    /** The most limits of an ensemble. */
    public static final int COUNT_MAX = 100;

    /** The highest rate. */
    public static final int RATE_MAX = 1_000_000;

    /** The longest time until an expiry: a year. */
    public static final int SECONDS_MAX = 365 * 24 * 3600;

    private static final String HEADER = "version=1\n";
    private static final Pattern LINE = Pattern.compile("rate=(\\d{1,7}) until=(\\d{1,15}) (.+)");
    private static final Pattern REQUEST = Pattern.compile("rate=(\\d{1,7})(?: seconds=([1-9]\\d{0,7}))? (.+)");

    /** Reads an operator's {@code rate=N [seconds=N] CLIENT}. Returns nothing if it is invalid. */
    public static Optional<ClientLimit> requested(String text, long nowMs) {
        Matcher fields = REQUEST.matcher(text);
        if (!fields.matches()) {
            return Optional.empty();
        }
        if (fields.group(2) == null) {
            return of(fields, 0);
        }
        long seconds = Long.parseLong(fields.group(2));
        return seconds > SECONDS_MAX ? Optional.empty() : of(fields, nowMs + TimeUnit.SECONDS.toMillis(seconds));
    }

    private static Optional<ClientLimit> of(Matcher fields, long untilMs) {
        int rate = Integer.parseInt(fields.group(1));
        return ClientName.parse(fields.group(3))
                .filter(client -> rate <= RATE_MAX)
                .map(client -> new ClientLimit(client, rate, untilMs));
    }

    /** Reads the data of the znode. Skips what it does not know, because a restored backup can contain anything. */
    public static List<ClientLimit> decode(String text) {
        if (!text.startsWith(HEADER)) {
            return List.of();
        }
        return text.lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .flatMap(fields -> of(fields, Long.parseLong(fields.group(2))).stream())
                .limit(COUNT_MAX)
                .toList();
    }

    /** Returns the data of the znode. */
    public static String encode(List<ClientLimit> limits) {
        return limits.stream()
                .map(limit -> "rate=" + limit.rate + " until=" + limit.untilMs + " " + limit.client.text() + "\n")
                .collect(Collectors.joining("", HEADER, ""));
    }

    /** Returns whether the clients get no service at all. */
    public boolean isBlock() {
        return rate == 0;
    }

    /** Returns whether it has not expired by this time. */
    public boolean isInForce(long nowMs) {
        return untilMs == 0 || nowMs < untilMs;
    }
}
