package io.paddock.server.config;

/**
 * The change feed of the HTTP API.
 *
 * @param bytesMax {@code paddock.changeFeedBytesMax}: the limit for recorded changes on disk
 * @param readersMax {@code paddock.changeFeedReadersMax}: the limit for readers of this server
 */
public record ChangeFeedSettings(long bytesMax, int readersMax) {

    static ChangeFeedSettings from(SettingSource source) throws ConfigException {
        return new ChangeFeedSettings(
                source.longNumber("paddock.changeFeedBytesMax"), source.number("paddock.changeFeedReadersMax"));
    }
}
