package io.paddock.server.launch;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLookup;
import java.util.List;

/** Translates Bitnami's variables for users into a JAAS file. */
record ContainerLogins(Environment environment) {
    static final String PROPERTY = "java.security.auth.login.config";

    private static final String CLIENTS = "ZOO_ENABLE_AUTH";
    private static final String PEERS = "ZOO_ENABLE_QUORUM_AUTH";

    /** Returns the text of the file, which is empty if the server needs none. */
    String jaas(List<String> warnings) throws ConfigException {
        boolean hasUsers = environment.has("ZOO_SERVER_USERS", "ZOO_QUORUM_SERVER_USERS");
        // A file in JAVA_TOOL_OPTIONS gives way, as it may be meant for the clients in this container.
        boolean isOverridden =
                environment.expand(environment.words("SERVER_JVMFLAGS", "JVMFLAGS", "_JAVA_OPTIONS")).stream()
                        .anyMatch(option -> option.startsWith("-D" + PROPERTY + "="));
        if (hasUsers ? isOverridden : environment.systemProperties().containsKey(PROPERTY)) {
            if (hasUsers) {
                warnings.add("the file in -D" + PROPERTY + " takes precedence over the variables for users.");
            }
            return "";
        }
        StringBuilder text = new StringBuilder();
        if (environment.isYes(CLIENTS)) {
            text.append(users(CLIENTS, "Server", "ZOO_SERVER_USERS", "ZOO_SERVER_PASSWORDS"));
            if (environment.has("ZOO_CLIENT_USER")) {
                text.append(login("ZOO_CLIENT_USER", "Client", "ZOO_CLIENT_USER", "ZOO_CLIENT_PASSWORD"));
            }
        }
        if (environment.isYes(PEERS)) {
            text.append(users(PEERS, "QuorumServer", "ZOO_QUORUM_SERVER_USERS", "ZOO_QUORUM_SERVER_PASSWORDS"));
            text.append(login(PEERS, "QuorumLearner", "ZOO_QUORUM_LEARNER_USER", "ZOO_QUORUM_LEARNER_PASSWORD"));
        }
        return text.toString();
    }

    /** Fails if the variables show that the operator expects authentication, and nothing requires it. */
    void rejectOpenServer(ConfigLookup config) throws ConfigException {
        if (environment.isYes(CLIENTS)
                || environment.isYes("ALLOW_ANONYMOUS_LOGIN")
                || environment.isYes("ALLOW_EMPTY_PASSWORD")) {
            return;
        }
        if (config.isOn("sessionRequireClientSASLAuth") || config.isOn("enforce.auth.enabled")) {
            return;
        }
        for (String name : List.of("ALLOW_ANONYMOUS_LOGIN", "ALLOW_EMPTY_PASSWORD")) {
            if (environment.has(name)) {
                throw new ConfigException(name + " is " + environment.get(name)
                        + ", but no login is configured. Set ZOO_ENABLE_AUTH=yes, or " + name + "=yes.");
            }
        }
        if (environment.has("ZOO_SERVER_USERS")) {
            throw new ConfigException(
                    "ZOO_SERVER_USERS would have no effect. Set ZOO_ENABLE_AUTH=yes, or ALLOW_ANONYMOUS_LOGIN=yes.");
        }
    }

    private String users(String cause, String section, String usersName, String passwordsName) throws ConfigException {
        requireBoth(cause, usersName, passwordsName);
        List<String> users = environment.items(usersName, ",;");
        List<String> passwords = environment.items(passwordsName, ",;");
        if (users.size() != passwords.size()) {
            throw new ConfigException(usersName + " has " + users.size() + " entries, but " + passwordsName + " has "
                    + passwords.size() + ". Commas, semicolons and blanks separate them.");
        }
        StringBuilder options = new StringBuilder();
        for (int i = 0; i < users.size(); i++) {
            options.append(' ')
                    .append(quoted("user_" + users.get(i)))
                    .append('=')
                    .append(quoted(passwords.get(i)));
        }
        return section(section, options.toString());
    }

    private String login(String cause, String section, String user, String password) throws ConfigException {
        requireBoth(cause, user, password);
        return section(
                section,
                " username=" + quoted(environment.get(user)) + " password=" + quoted(environment.get(password)));
    }

    private void requireBoth(String cause, String one, String other) throws ConfigException {
        if (!environment.has(one) || !environment.has(other)) {
            throw new ConfigException(cause + " needs " + one + " and " + other + ", or nobody could log in.");
        }
    }

    private static String section(String name, String options) {
        return name + " { org.apache.zookeeper.server.auth.DigestLoginModule required" + options + "; };\n";
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
