package io.paddock.server.launch;

import io.paddock.server.config.ConfigEnvironment;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLookup;
import io.paddock.server.config.SettingDefinition;
import io.paddock.server.config.SettingTable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Compares the variables of the images with the configuration of a server that another launcher starts. The entry point of
 * ZooKeeper's image may have written that configuration from them, and then nothing is lost.
 *
 * @param environment a copy, which this review changes
 */
record ImageVariablesReview(Environment environment, Host host, ConfigLookup config) {
    private static final String ONLY_IMAGE = " works only in the image, and this server would ";
    private static final String ANONYMOUS = "ALLOW_ANONYMOUS_LOGIN";
    private static final List<String> SERVERS = List.of("ZOO_SERVERS", "ZOOKEEPER_SERVERS");

    /** Without these settings, a server admits more. */
    private static final String LIMITS = "secureClientPort|enforce\\.auth\\.schemes|ensembleAuthName";

    private static final String TLS_LIMITS = "ssl\\.(quorum\\.)?(ciphersuites|enabledProtocols|trustStore\\.location)";

    /**
     * Returns those of the variables that the images read, and with which the configuration does not agree.
     *
     * @throws ConfigException if one of them restricts access, locates data or names peers
     */
    Set<String> run(List<String> names, Path dataDir) throws ConfigException {
        ImageVariables variables = new ImageVariables(environment);
        Set<String> lost = new TreeSet<>(variables.withEffect(names));
        // A client may have these, and a name or a password turns no restriction on.
        for (String name : environment.names("ZOO(KEEPER)?_\\w*_(USER|PASSWORD)S?_FILE")) {
            if (environment.textOf(environment.get(name)).isEmpty()) {
                environment.set(name, "");
                lost.add(name);
            }
        }
        try {
            variables.readSecretFiles(host);
        } catch (ConfigException unreadable) {
            throw new ConfigException(unreadable.getMessage() + LaunchReview.IGNORE, unreadable);
        }
        List<ContainerSettings.Line> lines = ContainerSettings.ofVariables(environment, variables);
        ConfigLookup wanted =
                lookup(lines.stream().map(ContainerSettings.Line::text).collect(Collectors.joining("\n")), host);
        lines.forEach(line -> lost.remove(line.variable()));
        for (ContainerSettings.Line line : lines) {
            if (isRequired(line, wanted)) {
                throw new ConfigException(line.variable() + ONLY_IMAGE + "run without its " + line.key()
                        + ": add that setting to the configuration file." + LaunchReview.IGNORE);
            }
            if (!config.text(line.key()).equals(wanted.text(line.key()))) {
                lost.add(line.variable());
            }
        }
        requirePeers(variables, wanted);
        requireLogins();
        String id = environment.textOf(dataDir.resolve("myid").toString()).strip();
        lost.removeIf(
                name -> name.endsWith("_ID") && environment.get(name).strip().equals(id));
        return lost;
    }

    private boolean isRequired(ContainerSettings.Line line, ConfigLookup wanted) throws ConfigException {
        try {
            return restrictsOrLocates(line.key(), wanted, config);
        } catch (ConfigException invalid) {
            throw new ConfigException(
                    "cannot compare " + line.variable() + " with the configuration: " + invalid.getMessage() + "."
                            + LaunchReview.IGNORE,
                    invalid);
        }
    }

    /** Parses lines without the server's system properties. */
    static ConfigLookup lookup(String lines, Host host) throws ConfigException {
        return new ConfigLookup("the environment", lines, new ConfigEnvironment(Map.of(), host, 0));
    }

    /** Returns whether a server would admit more clients, or use other data, than with the wanted value of a setting. */
    static boolean restrictsOrLocates(String key, ConfigLookup wanted, ConfigLookup actual) throws ConfigException {
        String value = wanted.text(key);
        if (value.equals(actual.text(key))) {
            return false;
        }
        boolean hasTls = !actual.text("secureClientPort").isEmpty()
                || actual.isOn("client.portUnification")
                || actual.isOn("sslQuorum");
        // A client's environment may name its own trust store.
        boolean isLimit = key.matches(LIMITS) || (hasTls && key.matches(TLS_LIMITS));
        return isOwnRestriction(key)
                || actual.isWeakerThan(wanted, key)
                || actual.enablesMoreThan(wanted, key)
                || SettingTable.find(key).filter(SettingDefinition::locatesData).isPresent()
                || (key.matches(".*Address|.*httpHost") && !isAnyHost(value) && isAnyHost(actual.text(key)))
                || (isLimit && actual.text(key).isEmpty());
    }

    /** Returns whether a name is one of Paddock's own settings that restrict access, or an unknown one that may. */
    static boolean isOwnRestriction(String key) {
        return key.matches("(?i)paddock\\.(?!launcher\\.).*")
                && SettingTable.findInAnySpelling(key)
                        .map(row -> row.name().matches("paddock\\.(accessRules|operators)"))
                        .orElse(true);
    }

    private static boolean isAnyHost(String address) {
        return address.matches("[0.:\\[\\]]*");
    }

    /** Applications have a connect string in a variable of the same name. */
    private void requirePeers(ImageVariables variables, ConfigLookup wanted) throws ConfigException {
        if (config.hasPeers() || !config.serverIds().isEmpty()) {
            return;
        }
        for (String name : List.of("ZOO_SERVERS", "ZOOKEEPER_SERVERS", "ZOO_CFG_EXTRA")) {
            boolean namesPeers = SERVERS.contains(name)
                    ? variables.namesPeer(name) && environment.items(name, ",;").size() > 1
                    : wanted.hasPeers();
            if (namesPeers) {
                throw new ConfigException(name + ONLY_IMAGE + "run alone: add the servers to the configuration file."
                        + LaunchReview.IGNORE);
            }
        }
    }

    private void requireLogins() throws ConfigException {
        boolean needsLogin = config.isOn("sessionRequireClientSASLAuth") || config.isOn("enforce.auth.enabled");
        if (environment.has(ANONYMOUS) && !environment.isYes(ANONYMOUS) && !needsLogin) {
            throw new ConfigException(ANONYMOUS + ONLY_IMAGE + "admit anonymous clients: add"
                    + " sessionRequireClientSASLAuth=true to the configuration file." + LaunchReview.IGNORE);
        }
        if (environment.has("ZOO_SERVER_USERS")
                && environment.isYes("ZOO_ENABLE_AUTH")
                && !environment.systemProperties().containsKey(ContainerLogins.PROPERTY)) {
            throw new ConfigException("ZOO_SERVER_USERS" + ONLY_IMAGE + "have no users: name a JAAS file in"
                    + " SERVER_JVMFLAGS." + LaunchReview.IGNORE);
        }
    }
}
