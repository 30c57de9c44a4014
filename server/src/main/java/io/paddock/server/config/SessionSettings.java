package io.paddock.server.config;

import java.util.Optional;

/**
 * The bounds of what a client may ask for as its session's time-out.
 *
 * @param timeoutMinMs {@code minSessionTimeout}; two ticks if not set
 * @param timeoutMaxMs {@code maxSessionTimeout}; twenty ticks if not set
 * @param handshakeTimeoutMs how long a connection may stay without a session
 */
public record SessionSettings(int timeoutMinMs, int timeoutMaxMs, int handshakeTimeoutMs) {
    private static final int TICKS_MIN = 2;
    private static final int TICKS_MAX = 20;
    private static final int UNSET = -1;
    private static final int CHECKS_PER_TIMEOUT = 4;
    private static final int CHECK_PERIOD_MS_MIN = 100;

    static SessionSettings from(SettingSource source, int tickTimeMs) throws ConfigException {
        int min = source.number("minSessionTimeout");
        int max = source.number("maxSessionTimeout");
        int timeoutMin = min == UNSET ? ticks(TICKS_MIN, tickTimeMs) : min;
        int timeoutMax = max == UNSET ? ticks(TICKS_MAX, tickTimeMs) : max;
        if (timeoutMin > timeoutMax) {
            Optional<SettingSource.Setting> setting =
                    source.find("minSessionTimeout").or(() -> source.find("maxSessionTimeout"));
            throw SettingSource.wrong(
                    setting.orElseThrow(),
                    "expected minSessionTimeout (" + timeoutMin + ") to be at most maxSessionTimeout (" + timeoutMax
                            + ")");
        }
        int handshake = source.number("nio.sessionlessCnxnTimeout");
        return new SessionSettings(timeoutMin, timeoutMax, handshake);
    }

    /**
     * Returns the pause between two reports of sessions to the leader, and between its checks for expiry: half a tick,
     * or less if a session may be shorter than two ticks. Such a session would otherwise expire between two reports.
     */
    public int checkPeriodMs(int tickTimeMs) {
        int forShortest = Math.max(CHECK_PERIOD_MS_MIN, timeoutMinMs / CHECKS_PER_TIMEOUT);
        return Math.max(1, Math.min(tickTimeMs / 2, forShortest));
    }

    private static int ticks(int count, int tickTimeMs) {
        return (int) Math.min(Integer.MAX_VALUE, (long) count * tickTimeMs);
    }
}
