package io.paddock.server.config;

import io.paddock.acl.AclEntry;
import io.paddock.acl.AclScheme;
import io.paddock.server.config.SettingSource.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks the settings together: refuses combinations that cannot work, before clients or other servers notice them, and
 * reports settings that have no effect without another one.
 */
final class ConfigReview {
    private static final int SESSION_TIMEOUT_SENSIBLE_MS = 200;
    private static final String ADMIN_PORT = "admin.serverPort";
    private static final String SCHEMES = "enforce.auth.schemes";
    private static final String SASL_REQUIRED = "sessionRequireClientSASLAuth";

    private final ServerConfig config;
    private final SettingSource source;

    /** A port of this server, and the setting that defines it. */
    private record Port(String setting, HostPort address) {
        /** Returns whether only one of the two ports can be opened. */
        boolean isTakenBy(Port other) {
            boolean isSameHost = address.isAnyHost()
                    || other.address.isAnyHost()
                    || address.host().equalsIgnoreCase(other.address.host());
            return address.port() != 0 && address.port() == other.address.port() && isSameHost;
        }
    }

    ConfigReview(ServerConfig config, SettingSource source) {
        this.config = config;
        this.source = source;
    }

    void run() throws ConfigException {
        checkPorts();
        checkSchemes();
        warnOfAddresses();
        warnOfTimeouts();
        warnOfEncryption();
        warnOfIdentities();
        warnOfLimits();
        warnOfMetrics();
        warnOfBackups();
        warnUnless(
                !config.ensemble().readOnlyModeEnabled() || !config.requests().linearizableReads(),
                "readonlymode.enabled",
                "with paddock.linearizableReads, every read needs a quorum");
    }

    private void checkPorts() throws ConfigException {
        List<Port> open = new ArrayList<>();
        for (Port port : ports()) {
            for (Port other : open) {
                if (port.isTakenBy(other) && other.setting().equals(ADMIN_PORT)) {
                    source.find(port.setting())
                            .or(() -> source.find(ADMIN_PORT))
                            .ifPresent(setting -> source.warn(
                                    setting,
                                    "causes a conflict: metrics and the admin server both use port "
                                            + port.address().port()
                                            + ", so one of them cannot start; set another port"));
                } else if (port.isTakenBy(other)) {
                    throw new ConfigException(place(port) + ": expected a different port from " + place(other)
                            + " but both are " + port.address().port());
                }
            }
            open.add(port);
        }
    }

    private List<Port> ports() {
        List<Port> ports = new ArrayList<>();
        ports.add(new Port("clientPort", config.clientPort().listen()));
        ports.add(new Port("secureClientPort", config.clientPort().secureListen()));
        if (!config.ensemble().isStandalone()) {
            String line = "server." + config.ensemble().serverId();
            config.ensemble().self().ifPresent(self -> {
                ports.add(new Port(line, self.raftAddress()));
                ports.add(new Port(line, self.peerAddress()));
            });
        }
        ports.add(new Port(ADMIN_PORT, config.admin().server().listen()));
        ports.add(new Port("metricsProvider.httpPort", config.admin().metrics().listen()));
        ports.removeIf(port -> port.address().isNone());
        return ports;
    }

    private String place(Port port) {
        return source.find(port.setting())
                .map(setting -> setting.origin() + ": " + setting.key())
                .orElse(port.setting());
    }

    /** If clients cannot authenticate by any of the required schemes, no client could be served. */
    private void checkSchemes() throws ConfigException {
        List<String> schemes = config.auth().enforcedSchemes();
        if (schemes.isEmpty() || schemes.stream().anyMatch(this::canBeProven)) {
            return;
        }
        if (source.flag(SASL_REQUIRED)) {
            throw SettingSource.wrong(
                    source.find(SASL_REQUIRED).orElseThrow(),
                    "no client could log in: expected a JAAS file that names the users"
                            + " (-Djava.security.auth.login.config=FILE), or false,");
        }
        throw SettingSource.wrong(
                source.find(SCHEMES).orElseThrow(),
                "no client could log in: expected a scheme that this server supports");
    }

    private boolean canBeProven(String scheme) {
        return switch (scheme) {
            case "digest" -> config.auth().digestEnabled();
            case "x509" -> hasCertificates();
            case "sasl" -> !config.auth().jaasFile().isEmpty();
            case "world" -> false;
            default -> true;
        };
    }

    private boolean hasCertificates() {
        return config.clientPort().tls().clientAuth() != TlsSettings.ClientAuth.NONE;
    }

    /**
     * Warns of addresses that mean another machine on each machine, because the servers would wait for each other
     * forever.
     */
    private void warnOfAddresses() {
        List<EnsembleMember> members = config.ensemble().members();
        boolean isOneMachine =
                members.stream().allMatch(member -> member.peerAddress().isLoopback());
        for (EnsembleMember member : members) {
            HostPort address = member.peerAddress();
            boolean isOwn = member.id() == config.ensemble().serverId();
            if ((address.isLoopback() && !isOneMachine) || (address.isAnyHost() && !isOwn)) {
                source.find("server." + member.id())
                        .ifPresent(line -> source.warn(
                                line,
                                "uses the address " + address.host()
                                        + ", which means a different machine on each server: use the name by which the other"
                                        + " servers reach server " + member.id()));
            }
        }
    }

    private void warnOfTimeouts() {
        int max = config.sessions().timeoutMaxMs();
        if (max < SESSION_TIMEOUT_SENSIBLE_MS) {
            Optional<Setting> cause = source.find("maxSessionTimeout").or(() -> source.find("tickTime"));
            cause.ifPresent(setting -> source.warn(
                    setting,
                    "is in milliseconds: sessions expire after " + max
                            + " ms, before most clients send their next ping"));
        }
    }

    private void warnOfEncryption() {
        boolean isClientTls = !config.clientPort().tls().isNone();
        boolean isOperatorTls = !config.admin().server().tls().isNone()
                || !config.admin().metrics().tls().isNone();
        warnUnless(isClientTls, "ssl.keyStore.location", "no client port uses TLS; set secureClientPort");
        warnUnless(
                isClientTls || isOff("ssl.clientHostnameVerification"),
                "ssl.clientHostnameVerification",
                "no client port uses TLS; set secureClientPort");
        warnUnless(
                !config.peerTls().isNone() || isOff("ssl.quorum.clientHostnameVerification"),
                "ssl.quorum.clientHostnameVerification",
                "the connections between servers do not use TLS; set sslQuorum=true");
        for (String check : List.of("crl", "ocsp")) {
            warnUnless(
                    isClientTls || isOff("ssl." + check),
                    "ssl." + check,
                    "no client port uses TLS; set secureClientPort");
            warnUnless(
                    isOperatorTls || !config.peerTls().isNone() || isOff("ssl.quorum." + check),
                    "ssl.quorum." + check,
                    "the connections between servers do not use TLS; set sslQuorum=true");
        }
        warnUnless(
                isOperatorTls || !config.peerTls().isNone(),
                "ssl.quorum.keyStore.location",
                "the connections between servers do not use TLS; set sslQuorum=true");
    }

    private boolean isOff(String name) {
        return source.text(name, "false").equalsIgnoreCase("false");
    }

    private void warnOfOperators() {
        for (AclEntry operator : config.operators().listed()) {
            boolean canLogIn = switch (operator.scheme()) {
                case AclScheme.SASL -> !config.auth().jaasFile().isEmpty();
                case AclScheme.X509 ->
                    hasCertificates() || config.admin().server().tls().needsCertificate();
                case AclScheme.DIGEST -> config.auth().digestEnabled();
                default -> true;
            };
            if (!canLogIn) {
                source.warn(
                        source.find(OperatorSettings.OPERATORS).orElseThrow(),
                        "lists an identity of the scheme " + operator.scheme()
                                + ", but no client can log in with that scheme");
            }
        }
    }

    private void warnOfIdentities() {
        warnOfOperators();
        AuthSettings auth = config.auth();
        warnUnless(
                !auth.enforcedSchemes().isEmpty(),
                SCHEMES,
                "clients need not authenticate; set enforce.auth.enabled=true");
        if (auth.enforcedSchemes().contains(AclScheme.DIGEST) && auth.digestEnabled()) {
            source.warn(
                    source.find(SCHEMES).orElseThrow(),
                    "lists digest, which admits any user name with any password; only ACLs then protect znodes."
                            + " To keep strangers out, list only sasl or x509");
        }
        warnUnless(
                hasCertificates(),
                "X509AuthenticationProvider.superUser",
                "no client presents a certificate; set secureClientPort, and ssl.clientAuth=need or want");
        warnUnless(
                auth.digestEnabled(),
                "DigestAuthenticationProvider.superDigest",
                "DigestAuthenticationProvider.enabled is false");
        warnUnless(
                auth.providedSchemes().contains("ensemble"),
                "ensembleAuthName",
                "no provider checks the name; set"
                        + " authProvider.1=org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider");
        for (String name : List.of("superUser", "letAnySaslUserDoX", "SASLAuthenticationProvider.superPassword")) {
            warnUnless(
                    !auth.jaasFile().isEmpty(),
                    name,
                    "no client can authenticate by SASL; name the users in a JAAS file and set"
                            + " -Djava.security.auth.login.config");
        }
    }

    private void warnOfLimits() {
        warnUnless(
                config.limits().largeRequestThresholdBytes() >= 0,
                "largeRequestMaxBytes",
                "no request counts as large; set largeRequestThreshold");
        LimitSettings limits = config.limits();
        if (limits.largeRequestThresholdBytes() > limits.largeRequestBytesMax()) {
            warn("largeRequestMaxBytes", "is less than largeRequestThreshold, so every large request is refused");
        }
        if (config.clientPort().outboxBytesMax() < limits.frameBytesMax()) {
            warn(
                    "paddock.outboxBytesMax",
                    "is less than jute.maxbuffer, so clients that read large znodes are disconnected");
        }
        if (config.connectionThrottle().isEnabled()
                && config.connectionThrottle().fillCount() == 0) {
            warn(
                    "connection_throttle_fill_count",
                    "is 0, so no client can connect once connection_throttle_tokens are used up");
        }
        warnUnless(
                config.requestThrottle().isEnabled(),
                "request_throttle_stall_time",
                "requests are not throttled; set request_throttle_max_requests");
        for (String name : List.of("fill_time", "fill_count", "freeze_time", "drop_increase", "drop_decrease")) {
            warnUnless(
                    config.connectionThrottle().isEnabled(),
                    "connection_throttle_" + name,
                    "no connection is throttled; set connection_throttle_tokens");
        }
    }

    private void warnOfMetrics() {
        for (String name : List.of("metricsProvider.httpPort", "metricsProvider.httpHost")) {
            boolean isUsual = source.text(name, "").equals(name.endsWith("Port") ? "7000" : HostPort.ANY_HOST);
            warnUnless(
                    isUsual || !config.admin().metrics().listen().isNone(),
                    name,
                    "metrics have no port; set metricsProvider.className=" + MetricsSettings.PROMETHEUS);
        }
    }

    /** An explicit interval of 0 means that the operator has switched backups off. */
    private void warnOfBackups() {
        boolean isUsual = config.backups().isScheduled()
                || source.find(BackupSettings.INTERVAL).isPresent();
        for (String name : List.of("paddock.backupDir", "paddock.backupsKept")) {
            warnUnless(isUsual, name, "no backup is scheduled; set " + BackupSettings.INTERVAL + ", for example to 24");
        }
    }

    private void warn(String name, String text) {
        source.find(name).ifPresent(setting -> source.warn(setting, text));
    }

    /** Reports the setting as ineffective if it is set but not used. */
    private void warnUnless(boolean isUsed, String name, String reason) {
        if (!isUsed) {
            source.find(name)
                    .filter(setting -> !setting.value().isEmpty())
                    .ifPresent(setting -> source.warn(setting, "has no effect: " + reason));
        }
    }
}
