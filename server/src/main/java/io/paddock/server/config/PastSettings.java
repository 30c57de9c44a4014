package io.paddock.server.config;

/**
 * How much of its past a server keeps.
 *
 * @param hours {@code paddock.pastHours}: 0 keeps none
 * @param bytesMax {@code paddock.pastBytesMax}: the limit on disk
 */
public record PastSettings(int hours, long bytesMax) {
    static PastSettings from(SettingSource source) throws ConfigException {
        return new PastSettings(source.number("paddock.pastHours"), source.longNumber("paddock.pastBytesMax"));
    }

    /** Returns whether the server keeps and serves its past. */
    public boolean isOn() {
        return hours > 0;
    }
}
