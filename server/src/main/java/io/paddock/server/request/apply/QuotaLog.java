package io.paddock.server.request.apply;

import io.paddock.quota.QuotaExcess;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Logs quota limits that writes exceed, in ZooKeeper 3.9.5's words and at most once a minute for each limit.
 *
 * <p>Only for the apply thread.
 */
final class QuotaLog {

    static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** The number of limits for which it remembers the last message. With more, some are logged more often. */
    static final int LIMITS_MAX = 1000;

    private final Consumer<String> lines;
    private final Map<String, Long> loggedNanos = new HashMap<>();

    /** @param lines receives each line */
    QuotaLog(Consumer<String> lines) {
        this.lines = lines;
    }

    /** Logs these excesses, which have just occurred. */
    void log(List<QuotaExcess> excesses, long nowNanos) {
        for (QuotaExcess excess : excesses) {
            Long logged = loggedNanos.get(key(excess));
            if (logged == null || nowNanos - logged >= QUIET_NANOS) {
                if (loggedNanos.size() >= LIMITS_MAX) {
                    loggedNanos.clear();
                }
                loggedNanos.put(key(excess), nowNanos);
                lines.accept(line(excess));
            }
        }
    }

    private static String key(QuotaExcess excess) {
        return excess.measure() + (excess.isHard() ? " hard " : " soft ") + excess.root();
    }

    private static String line(QuotaExcess excess) {
        String measure = excess.measure().name().toLowerCase(Locale.ROOT);
        String limit = excess.measure() == QuotaExcess.Measure.COUNT ? "CountLimit" : "ByteLimit";
        return "Quota exceeded: " + excess.root() + " [current " + measure + "=" + excess.current() + ", "
                + (excess.isHard() ? "hard" : "soft") + limit + "=" + excess.limit() + "]";
    }
}
