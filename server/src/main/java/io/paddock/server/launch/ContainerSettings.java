package io.paddock.server.launch;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLookup;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.SettingDefinition;
import io.paddock.server.config.SettingTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Translates the images' variables into the lines of {@code zoo.cfg}. Not thread-safe. */
final class ContainerSettings {
    private static final String EXTRA = "ZOO_CFG_EXTRA";
    private static final String COUNT = "SERVER_COUNT";
    private static final String ADDRESS = "[^=,]+:[0-9]+:[0-9]+(?::observer|:participant)?";
    private static final Pattern BITNAMI_SERVER = Pattern.compile("(" + ADDRESS + ")(?:::([0-9]{1,9}))?");

    private final Environment environment;
    private final List<String> warnings;
    /** By their keys in lower case. */
    private final Map<String, Line> lines = new LinkedHashMap<>();

    ContainerSettings(Environment environment, List<String> warnings) {
        this.environment = environment;
        this.warnings = warnings;
    }

    /** Returns the settings that variables give by their own names, which may choose the directories. */
    static String extras(Environment environment) throws ConfigException {
        ContainerSettings extras = new ContainerSettings(environment, new ArrayList<>());
        extras.putExtras();
        return extras.text();
    }

    /** Returns the lines that variables ask for, without those for directories and members. */
    static List<Line> ofVariables(Environment environment, ImageVariables variables) throws ConfigException {
        ContainerSettings settings = new ContainerSettings(environment, new ArrayList<>());
        settings.putSettings(variables);
        settings.putExtras();
        return settings.requested();
    }

    String text() {
        return lines.values().stream().map(line -> line.text() + "\n").collect(Collectors.joining());
    }

    /** Returns the lines that a variable has asked for. */
    List<Line> requested() {
        return lines.values().stream()
                .filter(line -> !line.variable().isEmpty())
                .toList();
    }

    void putVariables(ImageVariables variables, DirectoryChoice directories) throws ConfigException {
        putDirectories(directories);
        putSettings(variables);
        putServers();
        putNumbered("ZOOKEEPER_GROUPS", "group.");
        putNumbered("ZOOKEEPER_WEIGHTS", "weight.");
        putExtras();
        // The choice has considered the extras, and the server must use the directories that the entry point prepares.
        putDirectories(directories);
    }

    private void putSettings(ImageVariables variables) throws ConfigException {
        for (ImageVariables.Row row : variables.settings()) {
            if (row.condition().equals("flag")) {
                putOnce(row, Boolean.toString(environment.isYes(row.name())));
            } else if (row.condition().isEmpty() || environment.isYes(row.condition())) {
                putOnce(row, environment.get(row.name()));
            }
        }
        putSwitches();
    }

    private void putDirectories(DirectoryChoice directories) {
        put("", "dataDir", directories.data().toString());
        if (!directories.log().equals(directories.data())) {
            put("", "dataLogDir", directories.log().toString());
        }
    }

    private void put(String variable, String key, String value) {
        put(new Line(variable, key, key + "=" + value.replace("\\", "\\\\").replaceAll("[\r\n]", " ")));
    }

    private void put(Line line) {
        lines.put(line.key().toLowerCase(Locale.ROOT), line);
    }

    private Optional<Line> line(String key) {
        return Optional.ofNullable(lines.get(key.toLowerCase(Locale.ROOT)));
    }

    private void putOnce(ImageVariables.Row row, String value) throws ConfigException {
        Optional<Line> earlier = line(row.key());
        put(row.name(), row.key(), value);
        if (earlier.isPresent()
                && !earlier.map(Line::text).equals(line(row.key()).map(Line::text))) {
            String problem =
                    row.name() + " and " + earlier.get().variable() + " give " + row.key() + " different values";
            if (SettingTable.find(row.key()).orElseThrow().controlsAccess()) {
                throw new ConfigException(problem + ": remove one of them.");
            }
            warnings.add(problem + ". The server uses " + row.name() + ".");
        }
    }

    private void putSwitches() throws ConfigException {
        if (environment.isYes("ZOO_ENABLE_AUTH")) {
            put("ZOO_ENABLE_AUTH", "sessionRequireClientSASLAuth", "true");
        }
        if (environment.isYes("ZOO_ENABLE_QUORUM_AUTH")) {
            for (String key : List.of("enableSasl", "learnerRequireSasl", "serverRequireSasl")) {
                put("ZOO_ENABLE_QUORUM_AUTH", "quorum.auth." + key, "true");
            }
        }
        if (environment.isYes("ZOO_ENABLE_PROMETHEUS_METRICS")) {
            put(
                    "ZOO_ENABLE_PROMETHEUS_METRICS",
                    "metricsProvider.className",
                    "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider");
        }
        if (environment.isYes("ZOO_TLS_CLIENT_ENABLE")
                && line("secureClientPort").isEmpty()) {
            put("ZOO_TLS_CLIENT_ENABLE", "secureClientPort", "3181");
        }
    }

    private void putServers() throws ConfigException {
        if (usesServerCount(environment)) {
            putDebeziumServers();
            return;
        }
        if (environment.has("ZOO_SERVERS") && environment.has("ZOOKEEPER_SERVERS")) {
            if (environment.items("ZOOKEEPER_SERVERS", ",;").size() > 1) {
                throw new ConfigException("ZOO_SERVERS and ZOOKEEPER_SERVERS are both set: remove one of them.");
            }
            warnings.add("ZOO_SERVERS takes precedence over ZOOKEEPER_SERVERS.");
            environment.set("ZOOKEEPER_SERVERS", "");
        }
        String name = environment.has("ZOO_SERVERS") ? "ZOO_SERVERS" : "ZOOKEEPER_SERVERS";
        List<String> servers = environment.items(name, ",;");
        if (environment.get(name).contains("=")) {
            putLines(name);
        } else if (servers.size() == 1
                && !BITNAMI_SERVER.matcher(servers.get(0)).matches()) {
            warnings.add("this server runs standalone, because " + name + " contains only '" + servers.get(0) + "'.");
        } else if (name.equals("ZOO_SERVERS")) {
            putBitnamiServers(servers);
        } else {
            putConfluentServers();
        }
    }

    /** Debezium's variables have common names, so they count only if no other variable lists the servers. */
    static boolean usesServerCount(Environment environment) throws ConfigException {
        return environment.has(COUNT)
                && !environment.has("ZOO_SERVERS", "ZOOKEEPER_SERVERS")
                && extras(environment)
                        .lines()
                        .noneMatch(line -> line.matches("(?i).*\\b(server\\.[0-9]|dynamicConfigFile).*"));
    }

    private void putDebeziumServers() throws ConfigException {
        String text = environment.get(COUNT).strip();
        if (!text.matches("[1-9][0-9]{0,2}") || Integer.parseInt(text) > EnsembleMember.ID_MAX) {
            throw new ConfigException(
                    COUNT + " is '" + text + "': expected the number of servers." + LaunchReview.IGNORE);
        }
        int count = Integer.parseInt(text);
        if (count == 1) {
            return;
        }
        for (int id = 1; id <= count; id++) {
            put(COUNT, "server." + id, "zookeeper-" + id + ":2888:3888");
        }
        // A server's own name may be that of a service in front of it.
        if (line("quorumListenOnAllIPs").isEmpty()) {
            put("", "quorumListenOnAllIPs", "true");
        }
    }

    private void putBitnamiServers(List<String> servers) throws ConfigException {
        String port = environment.getOr("ZOO_PORT_NUMBER", environment.getOr("ZOOKEEPER_CLIENT_PORT", "2181"));
        int id = 0;
        for (String server : servers) {
            Matcher parts = BITNAMI_SERVER.matcher(server);
            if (!parts.matches()) {
                throw new ConfigException("ZOO_SERVERS contains '" + server
                        + "': expected server.ID=HOST:PORT:PORT;PORT, HOST:PORT:PORT or HOST:PORT:PORT::ID.");
            }
            id = parts.group(2) == null ? id + 1 : Integer.parseInt(parts.group(2));
            if (line("server." + id).isPresent()) {
                throw new ConfigException("ZOO_SERVERS contains two servers with the id " + id + ".");
            }
            // As in Bitnami's image, the only server runs standalone, whatever its address is.
            if (servers.size() > 1) {
                put("ZOO_SERVERS", "server." + id, parts.group(1) + ";" + port);
            }
        }
    }

    private void putConfluentServers() throws ConfigException {
        List<String> servers = environment.items("ZOOKEEPER_SERVERS", ";");
        for (int i = 0; i < servers.size(); i++) {
            if (!servers.get(i).matches(ADDRESS)) {
                throw new ConfigException("ZOOKEEPER_SERVERS contains '" + servers.get(i)
                        + "': expected HOST:PORT:PORT for each server, with semicolons in between.");
            }
            put("ZOOKEEPER_SERVERS", "server." + (i + 1), servers.get(i));
        }
    }

    /** The variable has the values for the numbers from 1 on, with semicolons in between. */
    private void putNumbered(String variable, String prefix) throws ConfigException {
        List<String> values = environment.items(variable, ";");
        for (int i = 0; i < values.size(); i++) {
            put(variable, prefix + (i + 1), values.get(i));
        }
    }

    /** The variable has lines with blanks in between. They are written as they are. */
    private void putLines(String variable) throws ConfigException {
        for (String text : environment.words(variable)) {
            String written = text.split("[=:]", 2)[0];
            String key = written.replaceFirst("^zookeeper\\.", "");
            if (key.isEmpty()) {
                throw new ConfigException(variable + " contains '" + text + "': expected KEY=VALUE without blanks.");
            }
            Optional<Line> replaced = line(key).filter(earlier -> !earlier.key().equals(written));
            if (replaced.isPresent()) {
                String usual = replaced.get().key();
                String problem = written + " in " + variable + " replaces " + usual
                        + ", although ZooKeeper ignores that spelling.";
                if (SettingTable.find(usual)
                        .filter(SettingDefinition::controlsAccess)
                        .isPresent()) {
                    throw new ConfigException(problem + " That may widen access: remove it, or write " + usual + ".");
                }
                warnings.add(problem);
            }
            put(new Line(variable, key, text));
        }
    }

    /** These override the other variables. */
    private void putExtras() throws ConfigException {
        for (String name : environment.names("ZOO_CFG_\\w+")) {
            if (name.equals(EXTRA)) {
                putLines(name);
            } else {
                put(name, name.substring("ZOO_CFG_".length()).replace('_', '.'), environment.get(name));
            }
        }
    }

    /**
     * @param config the lines so far, parsed with the system properties
     * @param mayHaveBeenTlsOnly whether the server has data, and no record of a port without TLS
     */
    void putDefaults(ConfigLookup config, int serverId, Path dataDir, boolean mayHaveBeenTlsOnly)
            throws ConfigException {
        Map<String, String> defaults = new LinkedHashMap<>();
        boolean hasServers = config.hasPeers() || !config.serverIds().isEmpty();
        if (!hasServers && config.text("standaloneEnabled").equalsIgnoreCase("false")) {
            // The official image's default for ZOO_SERVERS.
            defaults.put("server." + serverId, "localhost:2888:3888");
        }
        // A server may name its client port in its own line: server.1=host:2888:3888;2181
        if (!config.text("server." + serverId).contains(";") && !isOnlyTls(hasServers, mayHaveBeenTlsOnly)) {
            defaults.put("clientPort", environment.getOr("ZOO_PORT", "2181"));
        }
        boolean isBitnami =
                environment.has("ZOO_SERVER_ID", "ZOO_ENABLE_AUTH", "ALLOW_ANONYMOUS_LOGIN", "ALLOW_EMPTY_PASSWORD");
        if (isBitnami || dataDir.equals(DirectoryChoice.BITNAMI)) {
            defaults.put("4lw.commands.whitelist", "srvr,mntr");
        }
        // The admin server answers without authentication.
        if (environment.isYes("ZOO_ENABLE_AUTH")) {
            defaults.put("admin.serverAddress", "127.0.0.1");
        }
        boolean hasLongLimits = isBitnami || environment.has("ZOOKEEPER_SERVERS");
        defaults.put("tickTime", environment.has("ZOOKEEPER_CLIENT_PORT") ? "3000" : "2000");
        defaults.put("initLimit", hasLongLimits ? "10" : "5");
        defaults.put("syncLimit", hasLongLimits ? "5" : "2");
        defaults.put("maxClientCnxns", "60");
        defaults.put("admin.enableServer", "true");
        defaults.forEach((key, value) -> {
            // A line would override a system property.
            if (line(key).isEmpty() && config.text(key).isEmpty()) {
                put("", key, value);
            }
        });
    }

    /** Bitnami's image always opens the plain port, the official one without ZOO_SERVERS, and Confluent's on request. */
    private boolean isOnlyTls(boolean hasServers, boolean mayHaveBeenTlsOnly) throws ConfigException {
        Optional<Line> secure = line("secureClientPort");
        if (secure.isEmpty() || environment.isYes("ZOO_TLS_CLIENT_ENABLE")) {
            return false;
        }
        if (hasServers
                || environment.has("ZOOKEEPER_SECURE_CLIENT_PORT")
                || secure.get().text().endsWith("=" + environment.getOr("ZOO_PORT", "2181"))) {
            return true;
        }
        if (line("clientPort").isEmpty() && !environment.has("ZOO_PORT")) {
            // Release 0.3.0 closes the port with these variables, and an upgrade must not admit more clients.
            if (mayHaveBeenTlsOnly) {
                warnings.add(
                        "port 2181 is closed, because this server's data may be only for clients with TLS. To open it,"
                                + " set ZOO_PORT=2181. To keep it closed, set the secure port in ZOOKEEPER_SECURE_CLIENT_PORT.");
                return true;
            }
            warnings.add(
                    "port 2181 accepts clients without TLS, as in the official image. To close it, set the secure port in"
                            + " ZOOKEEPER_SECURE_CLIENT_PORT. To keep it, set ZOO_PORT=2181.");
        }
        return false;
    }

    /** A line of the file, and the variable that it comes from, which is empty for a default. */
    record Line(String variable, String key, String text) {}
}
