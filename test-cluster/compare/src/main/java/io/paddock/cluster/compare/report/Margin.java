package io.paddock.cluster.compare.report;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.OptionalLong;

/**
 * The time from the disconnection of a lock's holder until the next client has the lock.
 *
 * @param timeoutMs the holder's session timeout
 * @param ms the time, which is negative if both had the lock; empty if the holder kept it
 */
public record Margin(int timeoutMs, OptionalLong ms) {
    /** Returns whether two clients had the lock at once. */
    public boolean isNegative() {
        return ms.orElse(0) < 0;
    }

    /** Returns the session timeout for people, such as "2.5 s". */
    public String timeout() {
        return BigDecimal.valueOf(timeoutMs, 3).stripTrailingZeros().toPlainString() + " s";
    }

    String cell() {
        if (ms.isEmpty()) {
            return "kept";
        }
        boolean isShort = !isNegative() && 3 * ms.getAsLong() < timeoutMs;
        return String.format(Locale.ROOT, isShort ? "(%,d)" : "%,d", ms.getAsLong());
    }
}
