package io.paddock.server.metrics;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Tells floods from bursts. The server holds a client back for a moment in every burst, which harms nobody. A flood is a
 * series of seconds in which it holds the clients of one tenant back for the same cause. Thread-safe.
 */
public final class Floods {
    /** The most floods that a server reports. */
    private static final int REPORTED_MAX = 20;

    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long GAP_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);
    private static final long REMEMBERED_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** Has at most one entry for each cause and tenant. */
    private final Map<Flood, Series> series = new ConcurrentHashMap<>();

    /**
     * @param lastNanos the beginning of the last second that was counted
     * @param floodNanos the last time at which this series, or an earlier one, was long enough
     */
    private record Series(long seconds, long lastNanos, OptionalLong floodNanos) {
        Series next(Flood.Cause cause, long nowNanos) {
            long gapNanos = nowNanos - lastNanos;
            if (seconds > 0 && gapNanos < SECOND_NANOS) {
                return this;
            }
            long count = gapNanos > GAP_NANOS_MAX ? 1 : seconds + 1;
            return new Series(count, nowNanos, count >= cause.secondsMin() ? OptionalLong.of(nowNanos) : floodNanos);
        }

        boolean isRecentFlood(long nowNanos) {
            return floodNanos.isPresent() && nowNanos - floodNanos.getAsLong() < REMEMBERED_NANOS;
        }
    }

    /** Notes that the server holds a client back now. */
    public void note(Flood flood, long nowNanos) {
        Series none = new Series(0, nowNanos, OptionalLong.empty());
        series.compute(flood, (_, known) -> (known == null ? none : known).next(flood.cause(), nowNanos));
    }

    /** Returns the floods of the last five minutes, the longest first, and forgets earlier ones. */
    public List<Flood> recent(long nowNanos) {
        series.values().removeIf(known -> nowNanos - known.lastNanos() >= REMEMBERED_NANOS);
        return series.entrySet().stream()
                .filter(entry -> entry.getValue().isRecentFlood(nowNanos))
                .sorted(Comparator.comparingLong(entry -> -entry.getValue().seconds()))
                .limit(REPORTED_MAX)
                .map(Map.Entry::getKey)
                .toList();
    }
}
