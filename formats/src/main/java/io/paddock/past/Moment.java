package io.paddock.past;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A point between two transactions. */
public record Moment(Kind kind, long value) {
    /** Before every transaction. */
    public static final Moment BEGINNING = ofZxid(0);
    /** After every transaction. */
    public static final Moment END = ofZxid(Long.MAX_VALUE);
    /** Describes the accepted spellings. */
    public static final String EXAMPLES =
            "an age (90s, 15m, 2h, 1d), a time (14:30, 2026-03-01T14:30:00Z) or a zxid (0x100000007)";

    private static final Pattern AGE = Pattern.compile("(\\d{1,6}|\\d{7,11}(?=s))([smhd])");
    private static final Map<String, Long> UNIT_SECONDS = Map.of("s", 1L, "m", 60L, "h", 3_600L, "d", 86_400L);
    private static final DateTimeFormatter PRINTED =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT);

    /** The meaning of the value. */
    public enum Kind {
        /** Just after this transaction. */
        ZXID,
        /** In ms since 1970. */
        TIME,
        /** In seconds before now, by the server's clock. */
        AGE
    }

    /** Returns the moment just after a transaction. */
    public static Moment ofZxid(long zxid) {
        return new Moment(Kind.ZXID, zxid);
    }

    /** Returns the moment at the end of a millisecond. */
    public static Moment ofTime(long timeMs) {
        return new Moment(Kind.TIME, timeMs);
    }

    /**
     * Reads one of the {@link #EXAMPLES}.
     *
     * @param now has the zone for a time without one. A time without a date is its last occurrence
     */
    public static Optional<Moment> parse(String text, ZonedDateTime now) {
        Matcher age = AGE.matcher(text);
        try {
            if (age.matches()) {
                return Optional.of(new Moment(Kind.AGE, Long.parseLong(age.group(1)) * UNIT_SECONDS.get(age.group(2))));
            }
            return Optional.of(
                    text.matches("0x\\p{XDigit}+")
                            ? ofZxid(Long.decode(text))
                            : ofTime(instant(text.replace(' ', 'T'), now).toEpochMilli()));
        } catch (DateTimeException | NumberFormatException | ArithmeticException malformed) {
            return Optional.empty();
        }
    }

    private static Instant instant(String text, ZonedDateTime now) {
        if (!text.contains("T")) {
            ZonedDateTime today = now.with(LocalTime.parse(text));
            return (today.isAfter(now) ? today.minusDays(1) : today).toInstant();
        }
        return text.matches("[^T]*T[\\d:.]*")
                ? LocalDateTime.parse(text).atZone(now.getZone()).toInstant()
                : OffsetDateTime.parse(text).toInstant();
    }

    /** Returns a time with a fixed width, which {@link #parse} accepts. */
    public static String print(long timeMs, ZoneId zone) {
        return PRINTED.format(Instant.ofEpochMilli(timeMs).atZone(zone));
    }

    /** Turns an age into a time. */
    public Moment resolved(long nowMs) {
        return kind == Kind.AGE ? ofTime(nowMs - TimeUnit.SECONDS.toMillis(value)) : this;
    }

    /** Returns whether a transaction had happened at this moment, which must be {@link #resolved}. */
    public boolean includes(long zxid, long timeMs) {
        return (kind == Kind.ZXID ? zxid : timeMs) <= value;
    }

    /** Returns a spelling that means the same in every zone. */
    @Override
    public String toString() {
        return switch (kind) {
            case ZXID -> "0x" + Long.toHexString(value);
            case TIME -> Instant.ofEpochMilli(value).toString();
            case AGE -> value + "s";
        };
    }
}
