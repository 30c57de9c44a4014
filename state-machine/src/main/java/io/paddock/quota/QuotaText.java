package io.paddock.quota;

import io.paddock.tree.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The data of a quota's znodes: {@code count=N,bytes=M}, optionally followed by {@code =} and more pairs, each after a
 * semicolon. A missing number is -1. Immutable.
 */
public final class QuotaText {

    /** Contains no numbers. */
    public static final QuotaText UNSET = new QuotaText(-1, -1, new TreeMap<>());

    private static final String COUNT = "count";
    private static final String BYTES = "bytes";
    private static final String COUNT_HARD = "countHardLimit";
    private static final String BYTES_HARD = "byteHardLimit";
    private static final String STRICT = "paddockStrict";
    private static final int DIGITS_MAX = 18;

    private final long count;
    private final long bytes;
    private final Others others;

    /** The further pairs, as a request needs them. They stay the same while a usage changes. */
    private record Others(String text, long countHardLimit, long bytesHardLimit, boolean isStrict) {
        static Others of(SortedMap<String, Long> pairs) {
            StringBuilder text = new StringBuilder(pairs.isEmpty() ? "" : "=");
            pairs.forEach(
                    (name, number) -> text.append(';').append(name).append('=').append(number));
            return new Others(
                    text.toString(),
                    pairs.getOrDefault(COUNT_HARD, -1L),
                    pairs.getOrDefault(BYTES_HARD, -1L),
                    pairs.containsKey(STRICT));
        }
    }

    private QuotaText(long count, long bytes, SortedMap<String, Long> others) {
        this(count, bytes, Others.of(others));
    }

    private QuotaText(long count, long bytes, Others others) {
        this.count = count;
        this.bytes = bytes;
        this.others = others;
    }

    /** Returns a usage. */
    public static QuotaText usage(long count, long bytes) {
        return new QuotaText(count, bytes, new TreeMap<>());
    }

    /** Returns a usage that is {@linkplain #isStrict strict}. */
    public static QuotaText strictUsage(long count, long bytes) {
        return new QuotaText(count, bytes, new TreeMap<>(Map.of(STRICT, 1L)));
    }

    /** Returns the limits of a tenant. A limit of -1 is none. */
    public static QuotaText strictLimits(long count, long bytes) {
        return new QuotaText(-1, -1, new TreeMap<>(Map.of(STRICT, 1L, COUNT_HARD, count, BYTES_HARD, bytes)));
    }

    /**
     * Parses {@code data}. Skips everything that is not a pair of a name and a number, on which ZooKeeper 3.9.5 would
     * fail.
     */
    public static QuotaText parse(Bytes data) {
        String text = new String(data.array(), StandardCharsets.UTF_8);
        long count = -1;
        long bytes = -1;
        SortedMap<String, Long> others = new TreeMap<>();
        int from = 0;
        while (from < text.length()) {
            int to = endOfPair(text, from);
            int equals = nextEquals(text, from, to);
            if (equals < to) {
                String name = text.substring(from, equals);
                String value = text.substring(equals + 1, nextEquals(text, equals + 1, to));
                if (isNumber(value)) {
                    long number = value.isEmpty() ? -1 : Long.parseLong(value);
                    switch (name) {
                        case COUNT -> count = number;
                        case BYTES -> bytes = number;
                        default -> others.put(name, number);
                    }
                }
            }
            from = to + 1;
        }
        return new QuotaText(count, bytes, others);
    }

    private static int endOfPair(String text, int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) != ',' && text.charAt(at) != ';') {
            at++;
        }
        return at;
    }

    /** Returns {@code to} if there is none before it. Searching further would take quadratic time. */
    private static int nextEquals(String text, int from, int to) {
        int at = from;
        while (at < to && text.charAt(at) != '=') {
            at++;
        }
        return at;
    }

    private static boolean isNumber(String value) {
        int digits = value.startsWith("-") ? 1 : 0;
        if (value.length() == digits) {
            return digits == 0;
        }
        for (int i = digits; i < value.length(); i++) {
            if (value.charAt(i) < '0' || value.charAt(i) > '9') {
                return false;
            }
        }
        return value.length() - digits <= DIGITS_MAX;
    }

    /** Returns the soft limit of the number of znodes, or in a usage their number. */
    public long count() {
        return count;
    }

    /** Returns the soft limit of the bytes of data, or in a usage their number. */
    public long bytes() {
        return bytes;
    }

    /** Returns the hard limit of the number of znodes. */
    public long countHardLimit() {
        return others.countHardLimit();
    }

    /** Returns the hard limit of the bytes of data. */
    public long bytesHardLimit() {
        return others.bytesHardLimit();
    }

    /**
     * Returns whether this belongs to the quota of a tenant. If its usage says so, a quota counts the {@link StrictSize} of
     * znodes, and its hard limits apply whatever the settings of a server are.
     */
    public boolean isStrict() {
        return others.isStrict();
    }

    /** Returns this usage with more znodes and bytes. */
    public QuotaText plus(long moreCount, long moreBytes) {
        return new QuotaText(count + moreCount, bytes + moreBytes, others);
    }

    /** Returns the text in ZooKeeper 3.9.5's format. */
    public Bytes toBytes() {
        return Bytes.of(toString().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof QuotaText text
                && count == text.count
                && bytes == text.bytes
                && others.equals(text.others);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(count * 31 + bytes) * 31 + others.hashCode();
    }

    @Override
    public String toString() {
        return "count=" + count + ",bytes=" + bytes + others.text();
    }
}
