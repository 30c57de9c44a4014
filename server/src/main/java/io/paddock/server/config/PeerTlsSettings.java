package io.paddock.server.config;

/**
 * TLS on the Raft port and the peer port.
 *
 * @param tls {@code ssl.quorum.*}, or {@link TlsSettings#NONE} if these ports accept only plain text
 * @param connectsWithTls {@code sslQuorum}: the connections that this server opens use TLS
 * @param acceptsBoth {@code portUnification}: other servers may connect with TLS or in plain text
 */
public record PeerTlsSettings(TlsSettings tls, boolean connectsWithTls, boolean acceptsBoth) {
    static final String UNIFICATION = "portUnification";

    static PeerTlsSettings from(SettingSource source, ConfigEnvironment.TextFiles files) throws ConfigException {
        TlsSettings tls = TlsSettings.ofPeers(source, files);
        return new PeerTlsSettings(tls, source.flag("sslQuorum"), source.flag(UNIFICATION) && !tls.isNone());
    }

    /** Returns whether no connection between servers uses TLS. */
    public boolean isNone() {
        return tls.isNone();
    }
}
