package io.paddock.server.config;

import java.util.List;

/**
 * All settings of one server. Printing it hides secrets.
 *
 * @param clientPort where clients connect
 * @param ensemble the servers and their clock
 * @param sessions bounds of session time-outs
 * @param limits bounds on clients
 * @param connectionThrottle how fast connections are taken
 * @param requestThrottle how many requests are taken
 * @param znodes kinds of znodes and their removal
 * @param requests the way into the log
 * @param storage directories and caches
 * @param backups scheduled backups
 * @param changeFeed the change feed of the HTTP API
 * @param auth identities and access
 * @param operators who may send operator requests
 * @param peerTls TLS between servers
 * @param peerAuth how servers authenticate to each other by SASL
 * @param admin what operators may ask
 * @param periods how often background work runs
 * @param effective the same values by their names, for comparing them with ZooKeeper's
 */
public record ServerConfig(
        ClientPortSettings clientPort,
        EnsembleSettings ensemble,
        SessionSettings sessions,
        LimitSettings limits,
        ConnectionThrottle connectionThrottle,
        RequestThrottle requestThrottle,
        ZnodeSettings znodes,
        RequestSettings requests,
        StorageSettings storage,
        BackupSettings backups,
        ChangeFeedSettings changeFeed,
        AuthSettings auth,
        OperatorSettings operators,
        PeerTlsSettings peerTls,
        PeerAuthSettings peerAuth,
        AdminSettings admin,
        Periods periods,
        EffectiveSettings effective) {

    /** Returns these settings with other {@code server.N} lines. */
    public ServerConfig withMembers(List<EnsembleMember> lines) {
        return new ServerConfig(
                clientPort,
                ensemble.withMembers(lines),
                sessions,
                limits,
                connectionThrottle,
                requestThrottle,
                znodes,
                requests,
                storage,
                backups,
                changeFeed,
                auth,
                operators,
                peerTls,
                peerAuth,
                admin,
                periods,
                effective);
    }

    /** Returns whether the servers authenticate each other, or no other machine reaches the ports between them. */
    public boolean protectsPeerPorts() {
        boolean isOnLoopback = !ensemble.quorumListenOnAllIps()
                && ensemble.members().stream()
                        .allMatch(member -> member.peerAddress().isLoopback());
        return ensemble.isStandalone()
                || (peerTls.tls().needsCertificate() && !peerTls.acceptsBoth())
                || peerAuth.isRequired()
                || isOnLoopback;
    }

    /** Returns false for a setting for TLS, or an address, if this server has no port to which it applies. */
    public boolean isInUse(String setting) {
        if (setting.startsWith("ssl.quorum.")) {
            return !peerTls.isNone()
                    || !admin.server().tls().isNone()
                    || !admin.metrics().tls().isNone();
        }
        return switch (setting) {
            case "admin.serverAddress" -> !admin.server().listen().isNone();
            case "metricsProvider.className", "metricsProvider.httpHost" ->
                !admin.metrics().listen().isNone();
            case "secureClientPortAddress" -> !clientPort.secureListen().isNone();
            default -> !setting.startsWith("ssl.") || !clientPort.tls().isNone();
        };
    }
}
