package io.paddock.server.config;

/**
 * The HTTP server for operators, {@code admin.*}. It runs if {@code admin.enableServer}, its address or the HTTP
 * API is set.
 * ZooKeeper 3.9.5 always runs one, on port 8080.
 *
 * @param listen its address, or {@link HostPort#NONE}
 * @param commandPath {@code admin.commandURL}: the common prefix of its paths
 * @param idleTimeoutMs {@code admin.idleTimeout}: how long a client may take to send a request, and may pause while
 *     reading the reply; 0 or less for no limit
 * @param encryption whether it uses TLS
 * @param tls the settings for TLS, with the keys for connections between servers, or {@link TlsSettings#NONE}
 * @param servesApi {@code paddock.httpApi}: whether programs can use the HTTP API on this port
 * @param servesConsole {@code paddock.console}: whether this port also serves the web console, which needs the HTTP API
 * @param snapshotIntervalMs {@code admin.rateLimiterIntervalInMS}: the pause after the command {@code snapshot}
 * @param restoreIntervalMs the same for {@code restore}
 */
public record AdminServerSettings(
        HostPort listen,
        String commandPath,
        int idleTimeoutMs,
        Encryption encryption,
        TlsSettings tls,
        boolean servesApi,
        boolean servesConsole,
        int snapshotIntervalMs,
        int restoreIntervalMs) {

    /** Whether connections use TLS. */
    public enum Encryption {
        /** Never. */
        NONE,
        /** The client chooses: {@code admin.portUnification}. */
        CHOSEN,
        /** Always: {@code admin.forceHttps}. */
        ALWAYS
    }

    static final String CLIENT_AUTH = "admin.needClientAuth";

    private static final String ENABLE = "admin.enableServer";
    private static final String COMMAND_PATH = "admin.commandURL";
    private static final String API = "paddock.httpApi";
    private static final String CONSOLE = "paddock.console";
    private static final String PORT = "admin.serverPort";
    private static final String ADDRESS = "admin.serverAddress";
    private static final String FORCE_HTTPS = "admin.forceHttps";
    private static final String UNIFICATION = "admin.portUnification";
    private static final String INTERVAL = "admin.rateLimiterIntervalInMS";

    /** For snapshots, ZooKeeper 3.9.5 reads the default as microseconds, so backup jobs may depend on a short pause. */
    private static final int SNAPSHOT_INTERVAL_MS = 300;

    static AdminServerSettings from(SettingSource source, ConfigEnvironment.TextFiles files) throws ConfigException {
        boolean isPlaced =
                !source.text(PORT, "").isEmpty() || !source.text(ADDRESS, "").isEmpty();
        boolean servesApi = source.flag(API);
        boolean isWanted = source.flag(ENABLE, isPlaced || servesApi);
        if (servesApi && !isWanted) {
            source.warn(source.find(API).orElseThrow(), "has no effect: " + ENABLE + " is false");
        }
        HostPort place = new HostPort(source.text(ADDRESS), source.number(PORT));
        Encryption encryption = encryption(source);
        String asksForKeys = encryption == Encryption.ALWAYS ? FORCE_HTTPS : UNIFICATION;
        boolean needsClientAuth = source.flag(CLIENT_AUTH);
        if (isWanted && needsClientAuth && encryption == Encryption.NONE) {
            throw SettingSource.wrong(
                    source.find(CLIENT_AUTH).orElseThrow(),
                    "certificates need TLS: expected " + FORCE_HTTPS + "=true to be set as well");
        }
        return new AdminServerSettings(
                isWanted ? place : HostPort.NONE,
                commandPath(source),
                source.number("admin.idleTimeout"),
                encryption,
                isWanted && encryption != Encryption.NONE
                        ? TlsSettings.ofOperators(source, files, asksForKeys, needsClientAuth)
                        : TlsSettings.NONE,
                servesApi,
                source.flag(CONSOLE) && servesApi,
                source.find(INTERVAL).isPresent() ? source.number(INTERVAL) : SNAPSHOT_INTERVAL_MS,
                source.number(INTERVAL));
    }

    private static Encryption encryption(SettingSource source) throws ConfigException {
        boolean isForced = source.flag(FORCE_HTTPS);
        boolean isChosen = source.flag(UNIFICATION);
        if (isForced) {
            return Encryption.ALWAYS;
        }
        return isChosen ? Encryption.CHOSEN : Encryption.NONE;
    }

    private static String commandPath(SettingSource source) {
        String path = source.text(COMMAND_PATH);
        if (!path.startsWith("/") || path.endsWith("/")) {
            String inner = path.replaceAll("^/+|/+$", "");
            String usable = inner.isEmpty() ? SettingTable.get(COMMAND_PATH).defaultValue() : "/" + inner;
            source.warn(
                    source.find(COMMAND_PATH).orElseThrow(),
                    "must begin with / and not end with /; the server uses " + usable);
            return usable;
        }
        return path;
    }
}
