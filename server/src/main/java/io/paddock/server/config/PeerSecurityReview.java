package io.paddock.server.config;

/** Warns if the Raft port and the peer port are less protected than an operator may believe. */
record PeerSecurityReview(ServerConfig config, SettingSource source) {
    void run() throws ConfigException {
        PeerTlsSettings peers = config.peerTls();
        if (peers.isNone() && source.flag(PeerTlsSettings.UNIFICATION)) {
            warn(
                    PeerTlsSettings.UNIFICATION,
                    "has no effect: TLS between servers needs ssl.quorum.keyStore.location and"
                            + " ssl.quorum.trustStore.location");
        }
        if (config.ensemble().isStandalone()) {
            return;
        }
        if (peers.acceptsBoth() && peers.connectsWithTls()) {
            warn(
                    PeerTlsSettings.UNIFICATION,
                    "lets other servers connect in plain text and without a certificate;"
                            + " remove it when all servers run with sslQuorum=true");
        }
        warnOfAuthentication(peers);
    }

    private void warnOfAuthentication(PeerTlsSettings peers) {
        // TLS without certificates suggests a protection that does not exist, also on one machine.
        boolean isMisleading = !peers.isNone()
                && !needsCertificate(peers)
                && !config.peerAuth().isRequired();
        if ((config.protectsPeerPorts() && !isMisleading) || config.auth().hasPrivatePeerNetwork()) {
            return;
        }
        source.add(Notice.warning("nothing authenticates the servers, so anybody who reaches the Raft port or the peer"
                + " port can change all data; use sslQuorum=true with ssl.quorum.clientAuth=need and without"
                + " portUnification, or quorum.auth.serverRequireSasl=true (docs/secure/setup.md)"));
    }

    private static boolean needsCertificate(PeerTlsSettings peers) {
        return peers.tls().needsCertificate() && !peers.acceptsBoth();
    }

    private void warn(String name, String text) {
        source.warn(source.find(name).orElseThrow(), text);
    }
}
