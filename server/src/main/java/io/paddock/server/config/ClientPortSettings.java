package io.paddock.server.config;

/**
 * Where clients connect.
 *
 * @param listen {@code clientPortAddress} and {@code clientPort}, or this server's {@code server.N} line;
 *     {@link HostPort#NONE} for no unencrypted port
 * @param secureListen {@code secureClientPortAddress} and {@code secureClientPort}, or that line, or {@link HostPort#NONE}
 * @param listenBacklog {@code clientPortListenBacklog}; -1 for the system's choice
 * @param eventLoopThreads {@code paddock.eventLoopThreads}; 0 for the usual number
 * @param outboxBytesMax {@code paddock.outboxBytesMax}: what waits for one slow client before it is cut off
 * @param clientPortUnification {@code client.portUnification}: TLS and plain text on the unencrypted port
 * @param tls what is spoken to the secure port, and to the other one if {@code clientPortUnification}
 */
public record ClientPortSettings(
        HostPort listen,
        HostPort secureListen,
        int listenBacklog,
        int eventLoopThreads,
        int outboxBytesMax,
        boolean clientPortUnification,
        TlsSettings tls) {
    static final int CLIENT_PORT = 2181;

    private static final String SECURE_PORT = "secureClientPort";
    private static final String KEY_STORE = "ssl.keyStore.location";
    private static final String UNIFICATION = "client.portUnification";

    static ClientPortSettings from(
            SettingSource source, ConfigEnvironment.TextFiles files, HostPort listen, HostPort secureListen)
            throws ConfigException {
        boolean hasBothOnOnePort = source.flag(UNIFICATION);
        String unencrypted = hasBothOnOnePort ? UNIFICATION : "";
        String wanted = secureListen.isNone() ? unencrypted : SECURE_PORT;
        if (!secureListen.isNone()
                && source.find(SECURE_PORT).isEmpty()
                && source.text(KEY_STORE, "").isEmpty()) {
            throw new ConfigException(source.file() + ": this server's server.N line has the secure client port "
                    + secureListen.port() + ": expected " + KEY_STORE + " to be set as well");
        }
        return new ClientPortSettings(
                listen,
                secureListen,
                source.number("clientPortListenBacklog"),
                source.number("paddock.eventLoopThreads", 0),
                (int) source.longNumber("paddock.outboxBytesMax"),
                hasBothOnOnePort,
                TlsSettings.ofClients(source, files, wanted));
    }

    /**
     * Combines the settings for a host and a port. Returns {@link HostPort#NONE} if neither is set, and all addresses
     * if only the port is.
     */
    static HostPort address(SettingSource source, String portKey, String hostKey) throws ConfigException {
        boolean isPortGiven = source.find(portKey).isPresent();
        var host = source.find(hostKey);
        if (!isPortGiven && host.isPresent()) {
            throw SettingSource.wrong(host.get(), "expected " + portKey + " to be set as well");
        }
        int port = source.number(portKey, 0);
        return isPortGiven ? new HostPort(source.text(hostKey), port) : HostPort.NONE;
    }
}
