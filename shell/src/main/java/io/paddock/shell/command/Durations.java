package io.paddock.shell.command;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Durations such as {@code 90s}, {@code 15m}, {@code 2h30m} and {@code 7d}. */
public final class Durations {
    private static final Pattern PARTS =
            Pattern.compile("(?:(\\d{1,9})d)?(?:(\\d{1,9})h)?(?:(\\d{1,9})m)?(?:(\\d{1,9})s)?");
    private static final List<Integer> UNIT_SECONDS = List.of(86_400, 3600, 60, 1);
    private static final String UNITS = "dhms";

    private Durations() {}

    /** Returns nothing if the text is no duration. */
    public static Optional<Duration> parse(String text) {
        Matcher parts = PARTS.matcher(text);
        if (text.isEmpty() || !parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(Duration.ofSeconds(IntStream.range(0, UNITS.length())
                .filter(unit -> parts.group(unit + 1) != null)
                .mapToLong(unit -> Long.parseLong(parts.group(unit + 1)) * UNIT_SECONDS.get(unit))
                .sum()));
    }

    /** Returns the two largest units. A negative duration, from clocks that differ, counts as none. */
    public static String text(long ms) {
        long seconds = Math.max(0, TimeUnit.MILLISECONDS.toSeconds(ms));
        for (int unit = 0; unit < UNITS.length() - 1; unit++) {
            long whole = seconds / UNIT_SECONDS.get(unit);
            long rest = seconds % UNIT_SECONDS.get(unit) / UNIT_SECONDS.get(unit + 1);
            if (whole > 0) {
                return "" + whole + UNITS.charAt(unit) + (rest == 0 ? "" : "" + rest + UNITS.charAt(unit + 1));
            }
        }
        return seconds + "s";
    }
}
