package io.paddock.server.process;

import io.paddock.server.metrics.Counter;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Logs each kind of refusal or delay at most once a minute, because a line for every refused client would be a load in itself.
 *
 * <p>Only for the timer's thread.
 */
public final class RefusalLog {

    static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final ToLongFunction<Counter> counts;
    private final Map<Counter, Supplier<String>> reasons;
    private final Consumer<String> lines;
    private final Map<Counter, Logged> logged = new EnumMap<>(Counter.class);

    private record Logged(long count, long nanos) {}

    /**
     * @param counts returns the value of a counter
     *
     * @param reasons a line for each counter, with {@code %d} in the place of the number since the last line
     * @param lines receives each line
     */
    public RefusalLog(ToLongFunction<Counter> counts, Map<Counter, Supplier<String>> reasons, Consumer<String> lines) {
        this.counts = counts;
        this.reasons = new EnumMap<>(reasons);
        this.lines = lines;
    }

    /** Logs what is due. */
    public void run(long nowNanos) {
        reasons.forEach((counter, reason) -> {
            Logged last = logged.getOrDefault(counter, new Logged(0, nowNanos - QUIET_NANOS));
            long count = counts.applyAsLong(counter);
            if (count < last.count()) {
                // An operator has reset the counters.
                last = new Logged(0, last.nanos());
                logged.put(counter, last);
            }
            if (count > last.count() && nowNanos - last.nanos() >= QUIET_NANOS) {
                lines.accept(String.format(Locale.ROOT, reason.get(), count - last.count()));
                logged.put(counter, new Logged(count, nowNanos));
            }
        });
    }
}
