package io.paddock.server.launch;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLookup;
import io.paddock.server.config.EnsembleMember;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Chooses the id of a container's server. The file {@code myid} takes precedence, because the data belongs to that server. */
record ServerIdChoice(Environment environment, List<String> warnings) {
    private static final List<String> VARIABLES = List.of("ZOO_MY_ID", "ZOO_SERVER_ID", "ZOOKEEPER_SERVER_ID");
    private static final String NAMES = "ZOO_MY_ID, ZOO_SERVER_ID or ZOOKEEPER_SERVER_ID";

    int stored(Host host, Path dataDir) throws ConfigException {
        int id = ConfigLookup.myid(host, dataDir).orElseThrow();
        for (String name : givenVariables()) {
            if (!value(name).equals(Integer.toString(id))) {
                warnings.add("this is server " + id + ", not " + value(name) + ", because " + dataDir
                        + "/myid takes precedence over the variable.");
            }
        }
        return id;
    }

    /** A wrong id must not reach the file, where it would override the corrected variable. */
    int ofVariables(ConfigLookup config) throws ConfigException {
        List<String> names = givenVariables();
        if (names.isEmpty() && config.hasPeers() && environment.has("ZOOKEEPER_SERVERS")) {
            throw new ConfigException(
                    "ZOOKEEPER_SERVERS needs ZOOKEEPER_SERVER_ID, the position of this server in that list.");
        }
        // With the default, all servers would have the same id.
        for (String name : environment.names("ZOO(KEEPER)?_(MY_?|SERVER_?|NODE_?)?ID")) {
            if (names.isEmpty() && config.hasPeers() && !value(name).equals("1")) {
                throw new ConfigException(
                        "the image does not understand " + name + ", so this would be server 1. Set " + NAMES + ".");
            }
        }
        String text = names.isEmpty() ? "1" : value(names.get(0));
        for (String name : names) {
            if (!value(name).equals(text)) {
                rejectInEnsemble(
                        config,
                        names.get(0) + " is '" + text + "', but " + name + " is '" + value(name)
                                + "': remove one of them.");
            }
        }
        List<Long> servers = config.serverIds();
        if (!text.matches("[0-9]{1,3}") || Integer.parseInt(text) > EnsembleMember.ID_MAX) {
            rejectInEnsemble(
                    config,
                    "the server's id is '" + text + "': expected a number from 0 to " + EnsembleMember.ID_MAX + " in "
                            + NAMES + ".");
            return 1;
        }
        if (servers.size() > 1 && !servers.contains(Long.valueOf(text))) {
            throw new ConfigException("the server's id is " + text + ", but the servers are "
                    + servers.stream().map(String::valueOf).collect(Collectors.joining(" ")) + ". Set " + NAMES
                    + " to one of them.");
        }
        return Integer.parseInt(text);
    }

    private List<String> givenVariables() throws ConfigException {
        List<String> names = VARIABLES.stream().filter(environment::has).toList();
        return names.isEmpty() && environment.has("SERVER_ID") && ContainerSettings.usesServerCount(environment)
                ? List.of("SERVER_ID")
                : names;
    }

    private String value(String name) {
        return environment.get(name).replaceAll("\\s", "");
    }

    private void rejectInEnsemble(ConfigLookup config, String problem) throws ConfigException {
        if (config.hasPeers()) {
            throw new ConfigException(problem);
        }
        warnings.add(problem);
    }
}
