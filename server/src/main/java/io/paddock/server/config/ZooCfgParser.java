package io.paddock.server.config;

import io.paddock.server.config.SettingSource.Setting;
import io.paddock.server.process.Launcher;
import io.paddock.server.process.StartReport;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Parses a {@code zoo.cfg} and system properties. A pure function: it reads files only through {@link ConfigEnvironment}.
 *
 * <p>As in ZooKeeper, a line in the file takes precedence over a system property. The sample file {@code
 * conf/zoo_sample.cfg} explains the settings.
 */
public final class ZooCfgParser {
    /** A property of Java itself. It is read here to find out whether the server uses SASL. */
    private static final String JAAS_FILE = "java.security.auth.login.config";

    private static final String JAVA_TRUST_STORE = "javax.net.ssl.trustStore";
    private static final String LOOPBACK = "127.0.0.1";
    private static final String DEFAULT_DATA_DIR = "data";

    /** System properties of the start scripts and of Main. */
    private static final List<String> LAUNCHER_PROPERTIES =
            List.of(StartReport.FILE, StartReport.PIPE, "paddock.logFile");

    private final SettingSource source;
    private final ConfigEnvironment environment;
    private final String file;

    private ZooCfgParser(String file, SettingSource source, ConfigEnvironment environment) {
        this.file = file;
        this.source = source;
        this.environment = environment;
    }

    /**
     * Parses a configuration.
     *
     * @param file the name of the file, for messages
     * @param text its contents, with the byte-order mark of UTF-8 if it has one
     * @throws ConfigException with the file, the line and the key of the first invalid setting
     */
    public static ParsedConfig parse(String file, String text, ConfigEnvironment environment) throws ConfigException {
        return of(file, text, environment).parsed();
    }

    static ZooCfgParser of(String file, String text, ConfigEnvironment environment) throws ConfigException {
        List<SettingLines.Line> lines = SettingLines.read(file, text);
        return of(file, text, lines, environment);
    }

    private static ZooCfgParser of(
            String file, String text, List<SettingLines.Line> lines, ConfigEnvironment environment) {
        Map<String, String> properties = environment.systemProperties();
        ZooKeeperSettings zooKeeper = ZooKeeperSettings.of(text, properties, ZooKeeperVersion.REFERENCE);
        SettingSource source = new SettingSource(file, lines, properties, environment.files(), zooKeeper);
        return new ZooCfgParser(file, source, environment);
    }

    /**
     * Returns the configuration without a file: a server on 127.0.0.1:2181 with its data in {@code ./data}, unless
     * system properties differ.
     *
     * @throws ConfigException with the invalid system property
     */
    public static ParsedConfig withoutFile(ConfigEnvironment environment) throws ConfigException {
        return of(environment).parsed();
    }

    static ZooCfgParser of(ConfigEnvironment environment) {
        return of("", "", List.of(), environment);
    }

    ParsedConfig parsed() throws ConfigException {
        Path dataDir = dataDir();
        EnsembleSettings ensemble = new EnsembleReader(source, environment, dataDir).read();
        ClientPortSettings clientPort =
                ClientPortSettings.from(source, environment.files(), clientAddress(ensemble), secureAddress(ensemble));
        if (clientPort.listen().isNone() && clientPort.secureListen().isNone()) {
            throw noClientPort();
        }
        AuthSettings auth = AuthSettings.from(
                source,
                environment.systemProperties().getOrDefault(JAAS_FILE, ""),
                hasJavaTrustStore(clientPort.tls()));
        AdminSettings admin = AdminSettings.from(source, environment);
        ServerConfig config = new ServerConfig(
                clientPort,
                ensemble,
                SessionSettings.from(source, ensemble.tickTimeMs()),
                LimitSettings.from(source, environment.heapBytesMax()),
                ConnectionThrottle.from(source),
                RequestThrottle.from(source),
                ZnodeSettings.from(source),
                RequestSettings.from(source),
                StorageSettings.from(source, dataDir, environment.heapBytesMax()),
                BackupSettings.from(source, dataDir),
                ChangeFeedSettings.from(source),
                auth,
                OperatorSettings.from(source, auth.digestAlgorithm()),
                PeerTlsSettings.from(source, environment.files()),
                PeerAuthSettings.from(source),
                admin,
                Periods.from(environment.systemProperties()),
                effective(auth, admin));
        new ConfigReview(config, source).run();
        new PeerSecurityReview(config, source).run();
        IgnoredSettings.note(source);
        LAUNCHER_PROPERTIES.forEach(source::find);
        source.withPrefix(Launcher.PREFIX);
        new RestrictionReview(config, source, environment.systemProperties()).run();
        new JmxReview(environment.systemProperties()).run();
        return new ParsedConfig(config, source.notices());
    }

    /** If the property is empty, or its file is missing or unreadable, Java silently trusts all public CAs. */
    private boolean hasJavaTrustStore(TlsSettings tls) throws ConfigException {
        String store = environment.systemProperties().getOrDefault(JAVA_TRUST_STORE, "");
        boolean isUsed = tls.clientAuth() != TlsSettings.ClientAuth.NONE
                && tls.trustStore().isNone();
        // NONE stands for a store that is no file, such as a hardware token.
        if (isUsed
                && !store.isEmpty()
                && !store.equals("NONE")
                && environment.files().read(Path.of(store)).isEmpty()) {
            throw SettingSource.wrong(
                    new Setting(JAVA_TRUST_STORE, store, "-D" + JAVA_TRUST_STORE),
                    "certificates of every public authority would be trusted: expected the name of a file that exists");
        }
        return !store.isEmpty();
    }

    private EffectiveSettings effective(AuthSettings auth, AdminSettings admin) {
        return source.effective(
                Map.of(
                        "skipACL",
                        auth.skipsAcl() ? "yes" : "no",
                        ZooKeeperSettings.ADMIN_SERVER,
                        String.valueOf(!admin.server().listen().isNone()),
                        ZooKeeperSettings.WHITELIST,
                        String.join(",", admin.fourLetterWords())),
                environment.systemProperties());
    }

    private ConfigException noClientPort() {
        return new ConfigException(
                file + ": no client port is set: set clientPort, secureClientPort, or a client port in this"
                        + " server's server.N line");
    }

    SettingSource source() {
        return source;
    }

    private boolean hasFile() {
        return !file.isEmpty();
    }

    /** Returns only the data directory, even if other settings are invalid. */
    Path dataDir() throws ConfigException {
        return hasFile() ? source.path(source.required("dataDir")) : source.path("dataDir", Path.of(DEFAULT_DATA_DIR));
    }

    /** Returns only the folders that the server writes to, even if other settings are invalid. */
    List<Path> folders() throws ConfigException {
        Path dataDir = dataDir();
        return Stream.of(dataDir, source.path("dataLogDir", dataDir), source.path("paddock.backupDir", dataDir))
                .distinct()
                .toList();
    }

    /** Returns only the address for four-letter commands, even if other settings are invalid. */
    ProbeAddress probeAddress() throws ConfigException {
        HostPort plain = ClientPortSettings.address(source, "clientPort", "clientPortAddress");
        HostPort secure = ClientPortSettings.address(source, "secureClientPort", "secureClientPortAddress");
        try {
            EnsembleSettings ensemble = new EnsembleReader(source, environment, dataDir()).read();
            plain = clientAddress(ensemble);
            secure = secureAddress(ensemble);
        } catch (ConfigException withoutOwnLine) {
            // Monitoring often runs as a user who cannot read myid.
            if (plain.isNone() && secure.isNone()) {
                throw withoutOwnLine;
            }
        }
        if (plain.isNone() && secure.isNone()) {
            throw noClientPort();
        }
        return plain.isNone() ? new ProbeAddress(secure, true) : new ProbeAddress(plain, false);
    }

    /** Returns the client address in this server's {@code server.N} line, or the one of clientPort. */
    private HostPort clientAddress(EnsembleSettings ensemble) throws ConfigException {
        HostPort fromKeys = hasFile()
                ? ClientPortSettings.address(source, "clientPort", "clientPortAddress")
                : new HostPort(
                        source.text("clientPortAddress", LOOPBACK),
                        source.number("clientPort", ClientPortSettings.CLIENT_PORT));
        HostPort fromLine = ensemble.self().map(EnsembleMember::clientAddress).orElse(HostPort.NONE);
        return agreed("clientPort", fromKeys, fromLine, ensemble);
    }

    private HostPort secureAddress(EnsembleSettings ensemble) throws ConfigException {
        HostPort fromKeys = ClientPortSettings.address(source, "secureClientPort", "secureClientPortAddress");
        HostPort fromLine =
                ensemble.self().map(EnsembleMember::secureClientAddress).orElse(HostPort.NONE);
        return agreed("secureClientPort", fromKeys, fromLine, ensemble);
    }

    private HostPort agreed(String portKey, HostPort fromKeys, HostPort fromLine, EnsembleSettings ensemble)
            throws ConfigException {
        if (fromLine.isNone()) {
            return fromKeys;
        }
        Optional<Setting> port = source.find(portKey);
        if (port.isPresent() && fromKeys.port() != fromLine.port()) {
            throw SettingSource.wrong(
                    port.get(), "expected " + fromLine.port() + ", as in server." + ensemble.serverId() + ",");
        }
        Optional<Setting> host = source.find(portKey + "Address");
        if (host.isPresent() && !fromKeys.isAnyHost() && !fromKeys.resolve().equals(fromLine.resolve())) {
            throw SettingSource.wrong(
                    host.get(), "expected " + fromLine.host() + ", as in server." + ensemble.serverId() + ",");
        }
        return fromLine;
    }
}
