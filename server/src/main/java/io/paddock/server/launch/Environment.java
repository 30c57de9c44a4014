package io.paddock.server.launch;

import io.paddock.server.config.ConfigEnvironment;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLookup;
import io.paddock.server.process.JavaCommand;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A changeable copy of the environment. An empty variable counts as unset. Not thread-safe. */
final class Environment {
    /** The variables that Java reads by itself. */
    static final List<String> IMPLICIT_OPTIONS = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /** The prefix of the facts that the script passes, and of the variables that must not affect the launcher's JVM. */
    static final String FROM_SCRIPT = "PADDOCK_LAUNCH_";

    private final Host host;
    private final Map<String, String> values;
    private final Map<String, String> changes = new TreeMap<>();
    private UnaryOperator<String> settingsInFile = key -> "";

    Environment(Map<String, String> variables, Host host) {
        this.host = host;
        values = new TreeMap<>(variables);
        IMPLICIT_OPTIONS.forEach(name -> values.putIfAbsent(name, get(FROM_SCRIPT + name)));
        removeVariablesOfOthers();
    }

    private void removeVariablesOfOthers() {
        for (String name : items("PADDOCK_IGNORED_VARIABLES", ",")) {
            set(name, "");
            set(earlier(name), "");
        }
        for (String name : names("(ZOO(KEEPER)?|(KAFKA_)?JMX)_\\w*")) {
            if (describesService(name, get(name))) {
                set(name, "");
            }
        }
    }

    /**
     * Kubernetes describes each Service in variables, as Docker does for linked containers. A Service called
     * zookeeper-client even sets ZOOKEEPER_CLIENT_PORT, to tcp://10.0.0.1:2181.
     */
    private static boolean describesService(String name, String value) {
        return name.matches(".*(_SERVICE_(HOST|PORT(_.+)?)|_PORT_[0-9]+_(TCP|UDP|SCTP)(_.+)?|_ENV_.*)")
                || (name.endsWith("_PORT") && value.matches("(tcp|udp|sctp)://.*"))
                || (name.endsWith("_NAME") && value.matches("/.*/.*"));
    }

    /** Returns the variable with the value that another one had before an environment file replaced it. */
    static String earlier(String name) {
        return FROM_SCRIPT + "EARLIER_" + name;
    }

    Environment copy() {
        Environment copy = new Environment(values, host);
        copy.settingsInFile = settingsInFile;
        return copy;
    }

    /** Returns the value of the first of these variables that is set, or an empty string. */
    String get(String... names) {
        for (String name : names) {
            if (!values.getOrDefault(name, "").isEmpty()) {
                return values.get(name);
            }
        }
        return "";
    }

    String getOr(String name, String fallback) {
        return has(name) ? get(name) : fallback;
    }

    /** Returns whether one of these variables is set. */
    boolean has(String... names) {
        return !get(names).isEmpty();
    }

    boolean isYes(String name) throws ConfigException {
        return switch (get(name).strip().toLowerCase(Locale.ROOT)) {
            case "yes", "true", "1" -> true;
            case "no", "false", "0", "" -> false;
            default -> throw new ConfigException(name + " is '" + get(name) + "': expected yes or no.");
        };
    }

    /** Returns the variables that are set and whose names match, sorted. */
    List<String> names(String pattern) {
        return values.keySet().stream()
                .filter(Pattern.compile(pattern).asMatchPredicate())
                .filter(this::has)
                .toList();
    }

    /** Splits the values at white space, as ZooKeeper's scripts do. */
    List<String> words(String... names) {
        return Stream.of(names).flatMap(name -> items(name, "").stream()).toList();
    }

    /** Splits a value at white space and at each of these characters. */
    List<String> items(String name, String separators) {
        return Pattern.compile("[\\s" + separators + "]+")
                .splitAsStream(get(name))
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** Takes the server's configuration file, whose settings Kafka's variables must leave alone. */
    void useConfig(String file, String text) throws ConfigException {
        settingsInFile = new ConfigLookup(file, text, new ConfigEnvironment(Map.of(), host, 0))::text;
    }

    /** Returns a setting of that file, or an empty string. */
    String settingInFile(String key) {
        return settingsInFile.apply(key);
    }

    /** Returns the JVM options that the operator has given to the server. */
    List<String> serverOptions() {
        List<String> fromKafka = new KafkaOptions(this).adopted();
        return Stream.concat(fromKafka.stream(), words("SERVER_JVMFLAGS", "JVMFLAGS").stream())
                .toList();
    }

    /** Returns the system properties that the server gets. */
    Map<String, String> systemProperties() {
        // A mistyped word would pass for the main class, and hide the options after it.
        List<String> options = serverOptions().stream()
                .filter(word -> word.startsWith("-D") || JavaCommand.namesFile(word))
                .toList();
        return JavaCommand.parse(options, values, this::textOf).properties();
    }

    /** Replaces each file of options by its content. */
    List<String> expand(List<String> options) {
        return JavaCommand.expand(options, this::textOf);
    }

    /** Returns nothing for an unreadable file, which Java reports. Scripts must stop or query a server without it. */
    String textOf(String file) {
        try {
            return host.read(host.workingDirectory().resolve(file)).orElse("");
        } catch (ConfigException unreadable) {
            return "";
        }
    }

    /** Parses a configuration as a server with this environment would. */
    ConfigLookup lookup(String file, String text, ConfigEnvironment.TextFiles files) throws ConfigException {
        return new ConfigLookup(file, text, new ConfigEnvironment(systemProperties(), files, 0));
    }

    void set(String name, String value) {
        if (!get(name).equals(value)) {
            values.put(name, value);
            changes.put(name, value);
        }
    }

    /** Adds JVM options, which those of the operator override. */
    void addServerOptions(String options) {
        set("SERVER_JVMFLAGS", (options + " " + get("SERVER_JVMFLAGS")).strip());
    }

    /** Returns the variables that {@link #set} has changed, sorted. */
    Map<String, String> changes() {
        return new TreeMap<>(changes);
    }
}
