package io.paddock.server.config;

import io.paddock.acl.AclScheme;
import io.paddock.server.config.SettingSource.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Stops the start if a setting for security would have no effect, because an operator who overlooks a warning believes in
 * a protection that does not exist. A setting whose restriction holds anyway is accepted.
 *
 * <p>It also limits the tolerance for spellings that ZooKeeper ignores or reads differently: none may widen access or change
 * a directory.
 */
final class RestrictionReview {
    private static final String ZOOKEEPERS_CLASSES = "org.apache.zookeeper.";
    private static final String ENFORCE = "enforce.auth.enabled";
    private static final String SCHEMES = "enforce.auth.schemes";

    /** Settings that restrict access, each with the value that restricts nothing. */
    private static final Map<String, String> RESTRICTIONS = new TreeMap<>(Map.ofEntries(
            Map.entry("DigestAuthenticationProvider.enabled", "true"),
            Map.entry("admin.forceHttps", "false"),
            Map.entry(AdminServerSettings.CLIENT_AUTH, "false"),
            Map.entry("admin.restore.enabled", "true"),
            Map.entry("admin.snapshot.enabled", "true"),
            Map.entry("audit.enable", "false"),
            Map.entry(ENFORCE, "false"),
            Map.entry(AuthSettings.ACCESS_RULES, ""),
            Map.entry(OperatorSettings.OPERATORS, ""),
            Map.entry("quorum.auth.enableSasl", "false"),
            Map.entry("quorum.auth.learnerRequireSasl", "false"),
            Map.entry("quorum.auth.serverRequireSasl", "false"),
            Map.entry("sessionRequireClientSASLAuth", "false"),
            Map.entry("ssl.crl", "false"),
            Map.entry("ssl.ocsp", "false"),
            Map.entry("ssl.quorum.crl", "false"),
            Map.entry("ssl.quorum.ocsp", "false"),
            Map.entry("sslQuorum", "false")));

    /** Further restrictions, which matter only if the server has the port that they are for. */
    private static final List<String> PORT_RESTRICTIONS = List.of(
            "admin.serverAddress",
            "clientPortAddress",
            "metricsProvider.httpHost",
            "secureClientPortAddress",
            "ssl.ciphersuites",
            "ssl.clientHostnameVerification",
            "ssl.enabledProtocols",
            "ssl.quorum.ciphersuites",
            "ssl.quorum.clientHostnameVerification",
            "ssl.quorum.enabledProtocols",
            "ssl.trustStore.location");

    /** Whatever their value is, a server admits no more clients with these settings than without them. */
    private static final List<String> ONLY_RESTRICTING = List.of(SCHEMES, "ensembleAuthName");

    private final ServerConfig config;
    private final SettingSource source;
    private final Map<String, String> systemProperties;

    RestrictionReview(ServerConfig config, SettingSource source, Map<String, String> systemProperties) {
        this.config = config;
        this.source = source;
        this.systemProperties = systemProperties;
    }

    /** Must run after all other settings were read, to recognise the unknown ones. */
    void run() throws ConfigException {
        if (!source.file().isEmpty()) {
            checkTolerance();
        }
        checkUnsupported();
        checkClasses();
        checkCertificates();
        checkClientHosts("ssl.", config.clientPort().tls());
        checkClientHosts("ssl.quorum.", config.peerTls().tls());
        checkTrust();
        checkLogins();
        checkSpelling();
        checkPrefixes();
    }

    private void checkTolerance() throws ConfigException {
        for (SettingDifference difference : config.effective().differencesFrom(source.zooKeeper())) {
            if (difference.ours().isDefault()) {
                continue;
            }
            if (mayWiden(difference)) {
                throw new ConfigException(difference.refusal("may widen access"));
            }
            if (changesDirectory(difference)) {
                throw new ConfigException(difference.refusal("changes a directory"));
            }
            if (difference.weakensAccess() || difference.definition().locatesData()) {
                // A name in another letter case has its own warning.
                source.find(difference.name())
                        .filter(setting -> setting.key().equals(difference.name()))
                        .ifPresent(setting -> source.add(Notice.warning(difference.warning())));
            }
        }
    }

    private boolean mayWiden(SettingDifference difference) {
        String name = difference.name();
        boolean isAbsentThere = difference.theirs().text().isEmpty();
        boolean isLoopback = name.matches(".*(Address|httpHost)")
                && new HostPort(difference.ours().text(), 0).isLoopback();
        if (!config.isInUse(name) || isLoopback || (isAbsentThere && ONLY_RESTRICTING.contains(name))) {
            return false;
        }
        return switch (name) {
            // ZooKeeper does not start without any client port, and a port in a server.N line must be the same one.
            case "clientPort" ->
                !isAbsentThere || !config.clientPort().secureListen().isNone();
            case "secureClientPort" ->
                !isAbsentThere || !config.clientPort().listen().isNone();
            case "metricsProvider.className" -> true;
            default -> difference.weakensAccess();
        };
    }

    /** ZooKeeper keeps its log in {@code dataDir} by default, and does not start without that setting. */
    private boolean changesDirectory(SettingDifference difference) {
        if (!List.of("dataDir", "dataLogDir").contains(difference.name())) {
            return false;
        }
        return source.zooKeeper()
                .written(difference.name())
                .or(() -> source.zooKeeper().written("dataDir"))
                .filter(theirs ->
                        !Path.of(theirs).equals(Path.of(difference.ours().text())))
                .isPresent();
    }

    private void checkUnsupported() throws ConfigException {
        // Behind a proxy, all callers would have the proxy's address in ACLs.
        String forwarded = "IPAuthenticationProvider.usexforwardedfor";
        AdminServerSettings admin = config.admin().server();
        if (admin.servesApi() && !admin.listen().isNone()) {
            refuseIf(source.flag(forwarded), forwarded, "the HTTP API does not support it: expected false");
        }
        if (!config.admin().metrics().listen().isNone()) {
            checkMetrics();
        }
    }

    /** Releases of ZooKeeper after 3.9 have these settings. */
    private void checkMetrics() throws ConfigException {
        Optional<Setting> tls = source.withPrefix("metricsProvider.ssl.").values().stream()
                .filter(setting -> !isOneOf(setting, "", "false"))
                .findFirst()
                .or(() -> source.find("metricsProvider.httpsPort").filter(port -> !isOneOf(port, "", "-1")));
        if (tls.isPresent()) {
            throw SettingSource.wrong(
                    tls.get(),
                    "is not supported; admin.needClientAuth protects the metrics: expected this setting to be absent");
        }
    }

    /** An operator's own class may filter connections, or pass the audit log to another system. */
    private void checkClasses() throws ConfigException {
        refuseIf(isForeignClass("serverCnxnFactory"), "serverCnxnFactory", "expected one of ZooKeeper's own classes");
        refuseIf(
                config.admin().audits() && isForeignClass("audit.impl.class"),
                "audit.impl.class",
                "Log4j writes the audit log: expected one of ZooKeeper's own classes");
    }

    private boolean isForeignClass(String name) {
        return !source.text(name, ZOOKEEPERS_CLASSES).contains(ZOOKEEPERS_CLASSES);
    }

    private void checkCertificates() throws ConfigException {
        refuseIf(
                config.clientPort().tls().isNone() && needsCertificate("ssl."),
                "ssl.clientAuth",
                "certificates need TLS: expected secureClientPort to be set as well");
        refuseIf(
                !config.ensemble().isStandalone()
                        && config.peerTls().isNone()
                        && isMissing("sslQuorum")
                        && needsCertificate("ssl.quorum."),
                "ssl.quorum.clientAuth",
                "certificates need TLS: expected sslQuorum to be set as well");
    }

    private void checkClientHosts(String prefix, TlsSettings tls) throws ConfigException {
        String name = prefix + "clientHostnameVerification";
        String cause = prefix + (tls.verifiesHostnames() ? "clientAuth=none" : "hostnameVerification=false");
        refuseIf(
                source.find(name).isPresent() && source.flag(name) && !tls.isNone() && !tls.verifiesClientHost(),
                name,
                "no host name is checked with " + cause + ": expected false");
    }

    /** Without a key, the line only repeats the default. */
    private boolean needsCertificate(String prefix) {
        return source.text(prefix + "clientAuth", "").equalsIgnoreCase("need")
                && !isMissing(prefix + "keyStore.location");
    }

    /**
     * Without a trust store, Java trusts all public authorities, so anybody can get a valid certificate. ZooKeeper 3.9.5
     * gives clients no identity in that case.
     */
    private void checkTrust() throws ConfigException {
        if (!config.auth().trustsAnyCa(config.clientPort().tls())) {
            return;
        }
        String expected = "certificates of every public authority would be trusted: expected"
                + " ssl.trustStore.location to be set as well";
        refuseIf(config.auth().x509SuperUser().isPresent(), "X509AuthenticationProvider.superUser", expected);
        refuseIf(config.auth().enforcedSchemes().contains(AclScheme.X509), SCHEMES, expected);
        refuseIf(
                config.operators().listed().stream()
                        .anyMatch(entry -> entry.scheme().equals(AclScheme.X509)),
                OperatorSettings.OPERATORS,
                expected);
    }

    private void checkLogins() throws ConfigException {
        refuseIf(
                config.auth().enforcedSchemes().isEmpty() && !isMissing(SCHEMES) && isMissing(ENFORCE),
                SCHEMES,
                "clients need not authenticate: expected " + ENFORCE + " to be set as well");
        refuseIf(
                config.auth().skipsAcl() && !isMissing(OperatorSettings.OPERATORS),
                "skipACL",
                "makes every client a super user, despite " + OperatorSettings.OPERATORS + ": expected 'no'");
    }

    /** An operator who writes {@code false} has switched the restriction off on purpose. */
    private boolean isMissing(String name) {
        return source.text(name, "").isEmpty();
    }

    private void checkSpelling() throws ConfigException {
        for (Setting unknown : source.unknown()) {
            Optional<String> meant = Spelling.closest(unknown.key(), RESTRICTIONS.keySet())
                    .filter(name -> isMissing(name) && !isOneOf(unknown, "", RESTRICTIONS.get(name)));
            Optional<String> restriction = meant.filter(this::wouldProtect)
                    .or(() -> Spelling.closest(unknown.key(), PORT_RESTRICTIONS)
                            .filter(name -> isMissing(name) && config.isInUse(name))
                            .filter(name -> !isOneOf(unknown, "false", HostPort.ANY_HOST)));
            // The messages leave out the value, which may be a secret.
            String problem = unknown.origin() + ": " + unknown.key() + " is not understood";
            if (restriction.isPresent()) {
                throw new ConfigException(
                        problem + ", so it would not restrict access; did you mean " + restriction.get() + "?");
            }
            if (Spelling.begins(unknown.key(), "paddock")) {
                throw new ConfigException(problem + ", and may be meant to restrict access; " + adviceFor(unknown));
            }
            for (SettingDefinition row : SettingTable.all()) {
                if ((row.controlsAccess() || row.locatesData())
                        && Spelling.bare(row.name()).equals(Spelling.bare(unknown.key()))
                        && isMissing(row.name())) {
                    throw new ConfigException(problem + "; did you mean " + row.name() + "?");
                }
            }
        }
    }

    private static String adviceFor(Setting unknown) {
        List<String> names = SettingTable.all().stream()
                .map(SettingDefinition::name)
                .filter(name -> name.startsWith(SettingSource.PADDOCK_PREFIX))
                .toList();
        return Spelling.closest(unknown.key(), names)
                .or(() -> names.stream()
                        .filter(name -> Spelling.begins(unknown.key(), name))
                        .findFirst())
                .map(name -> "did you mean " + name + "?")
                .orElse("remove it, or correct its name (docs/reference/settings.md)");
    }

    private void checkPrefixes() throws ConfigException {
        for (Map.Entry<String, String> restriction : RESTRICTIONS.entrySet()) {
            String name = restriction.getKey();
            if (isMissing(name)
                    && !systemProperties
                            .getOrDefault(name, restriction.getValue())
                            .equalsIgnoreCase(restriction.getValue())) {
                String problem = "-D" + name
                        + " is not understood, so it would not restrict access; did you mean -Dzookeeper." + name + "?";
                if (wouldProtect(name)) {
                    throw new ConfigException(problem);
                }
                source.add(Notice.warning(problem));
            }
        }
    }

    /** Returns whether this server has the connections that a restriction is for. */
    private boolean wouldProtect(String name) {
        if (!config.ensemble().isStandalone()) {
            return true;
        }
        if (name.startsWith("ssl.quorum.")) {
            return !config.admin().server().tls().isNone()
                    || !config.admin().metrics().tls().isNone();
        }
        return !isOnlyForPeers(name);
    }

    /** The settings {@code ssl.quorum.*} also apply to the admin port. */
    static boolean isOnlyForPeers(String name) {
        return name.startsWith("quorum.auth.") || name.equals("sslQuorum");
    }

    private static boolean isOneOf(Setting setting, String one, String other) {
        return setting.plain().equalsIgnoreCase(one) || setting.plain().equalsIgnoreCase(other);
    }

    private void refuseIf(boolean isIneffective, String name, String expected) throws ConfigException {
        if (isIneffective) {
            throw SettingSource.wrong(source.find(name).orElseThrow(), expected);
        }
    }
}
