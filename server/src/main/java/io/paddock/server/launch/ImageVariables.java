package io.paddock.server.launch;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLookup;
import io.paddock.server.config.SettingTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The variables of the official, Bitnami's and Confluent's image, from {@code variables.txt}. Not thread-safe. */
final class ImageVariables {
    /** The variables that turn on a protection under another name, by its setting. */
    private static final Map<String, String> SWITCHES = Map.of(
            "sessionRequireClientSASLAuth", "ZOO_ENABLE_AUTH",
            "quorum.auth.serverRequireSasl", "ZOO_ENABLE_QUORUM_AUTH",
            "sslQuorum", "ZOO_TLS_QUORUM_ENABLE");

    private static final String FAMILY = "ZOO(KEEPER)?_";
    private static final String REMEDY =
            " Correct the name (docs/deploy/containers.md), put the setting into ZOO_CFG_EXTRA, or list the variable in PADDOCK_IGNORED_VARIABLES.";
    private static final Pattern SERVER = Pattern.compile("([^\\s=,;]+):[0-9]+:[0-9]+");

    private final Environment environment;
    private final Map<String, Row> rows = new TreeMap<>();

    ImageVariables(Environment environment) {
        this.environment = environment;
        table().lines()
                .filter(line -> line.startsWith("ZOO"))
                .map(line -> (line + " ").split(" ", -1))
                .forEach(columns -> rows.put(columns[0], new Row(columns[0], columns[1], columns[2])));
    }

    static String table() {
        return LauncherTable.resource("variables.txt");
    }

    /** As in Bitnami's image, NAME_FILE names a file with the value of NAME. */
    void readSecretFiles(Host host) throws ConfigException {
        for (String variable : environment.names("\\w+_FILE")) {
            String name = variable.substring(0, variable.lastIndexOf('_'));
            if (rows.containsKey(name) || name.equals("JVMFLAGS")) {
                String file = environment.get(variable);
                String value = host.read(Path.of(file))
                        .orElseThrow(() ->
                                new ConfigException(variable + " is " + file + ", but that file does not exist."));
                environment.set(name, value.replaceFirst("\n+\\z", ""));
                environment.set(variable, "");
            }
        }
    }

    /** Returns the variables that are set and stand for one setting each. */
    List<Row> settings() {
        return rows.values().stream()
                .filter(row -> environment.has(row.name()) && !row.key().matches("[*-]"))
                .toList();
    }

    /** Returns those of the variables that have no effect even in the image. */
    List<String> needless(List<String> names) {
        return known(names).filter(row -> row.key().equals("-")).map(Row::name).toList();
    }

    /** Returns those of the variables that have an effect in the image. */
    List<String> withEffect(List<String> names) {
        return known(names).filter(row -> !row.key().equals("-")).map(Row::name).toList();
    }

    private Stream<Row> known(List<String> names) {
        return rows.values().stream().filter(row -> names.contains(row.name()));
    }

    /**
     * Returns a warning for each unknown variable. The other images ignore them too.
     *
     * @throws ConfigException if one asks for peers or for a protection that the configuration lacks
     */
    List<String> reviewUnknown(ConfigLookup config) throws ConfigException {
        List<String> warnings = new ArrayList<>();
        for (String name : environment.names(FAMILY + ".*")) {
            if (rows.containsKey(name) || name.matches("ZOO_CFG_\\w+")) {
                continue;
            }
            String unknown = "the image does not understand " + name;
            if (name.matches(FAMILY + "PADDOCK_.*")) {
                throw new ConfigException(unknown + ", which may be meant to restrict access." + REMEDY);
            }
            if (!config.hasPeers() && namesPeer(name)) {
                throw new ConfigException(unknown + ". This server would run alone." + REMEDY);
            }
            for (String key : ConfigLookup.protections()) {
                if (asksFor(name, key) && config.lacks(key)) {
                    throw new ConfigException(unknown + ". This server would run without " + key + "." + REMEDY);
                }
            }
            String advice = SettingTable.findInAnySpelling(name.replaceFirst(FAMILY, ""))
                    .filter(row -> !row.isIgnored())
                    .map(row -> " To apply it, put " + row.name() + "=VALUE into ZOO_CFG_EXTRA.")
                    .orElse(REMEDY);
            warnings.add(unknown + ", so it has no effect." + advice);
        }
        return warnings;
    }

    boolean namesPeer(String name) {
        return SERVER.matcher(environment.get(name))
                .results()
                .anyMatch(server -> !server.group(1).matches("localhost|0\\.0\\.0\\.0|127\\.0\\.0\\.1|[-0-9T]+"));
    }

    private boolean asksFor(String name, String key) {
        return environment.get(name).strip().matches("(?i)yes|true|on|1")
                && (ConfigLookup.resembles(
                                name.replaceFirst(FAMILY + "(CFG_)?", "").replace(".", ""), key.replace(".", ""))
                        || (SWITCHES.containsKey(key) && ConfigLookup.resembles(stem(name), stem(SWITCHES.get(key)))));
    }

    /** Returns the same string for ZOO_ENABLE_AUTH and ZOOKEEPER_AUTHENTICATION_ENABLED. */
    private static String stem(String name) {
        String words =
                name.replaceFirst(FAMILY, "").replace("AUTHENTICATION", "AUTH").replace("ENABLED", "ENABLE");
        return Stream.of(words.split("_", -1)).sorted().collect(Collectors.joining());
    }

    /** A line of {@code variables.txt}, which explains the columns. */
    record Row(String name, String key, String condition) {}
}
