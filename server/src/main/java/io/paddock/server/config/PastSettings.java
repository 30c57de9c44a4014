package io.paddock.server.config;

import java.util.concurrent.TimeUnit;

/**
 * How much of its past a server keeps.
 *
 * @param hours {@code paddock.pastHours}: 0 keeps none
 * @param bytesMax {@code paddock.pastBytesMax}: the limit on disk
 * @param hourMs see {@link Periods#pastHour}
 */
public record PastSettings(int hours, long bytesMax, long hourMs) {

    private static final int STEPS = 8;

    /** Creates settings with real hours. */
    public PastSettings(int hours, long bytesMax) {
        this(hours, bytesMax, TimeUnit.HOURS.toMillis(1));
    }

    static PastSettings from(SettingSource source) throws ConfigException {
        return new PastSettings(source.number("paddock.pastHours"), source.longNumber("paddock.pastBytesMax"));
    }

    /** Returns whether the server keeps and serves its past. */
    public boolean isOn() {
        return hours > 0;
    }

    /** Returns a copy with the hour of these periods. */
    public PastSettings in(Periods periods) {
        return new PastSettings(hours, bytesMax, periods.pastHour().toMillis());
    }

    /** Returns the age of the oldest answer. */
    public long spanMs() {
        return hours * hourMs;
    }

    /** Returns how long a write waits for a checkpoint, which is how long files outlast the answers. */
    public long stepMs() {
        return isOn() ? spanMs() / STEPS : hourMs / 2;
    }
}
