package io.paddock.server.launch;

import io.paddock.server.process.Launcher;
import java.util.ArrayList;
import java.util.List;

/**
 * How a server appears in {@code jps} and {@code ps}.
 *
 * @param labels system properties that only scripts read, from the command line
 */
record ProcessName(String mainClass, List<String> labels) {
    private static final String LABEL = "-D" + Launcher.PREFIX;
    private static final String MAIN = "io.paddock.server.Main";

    /**
     * Scripts find the server by ZooKeeper's main class, or by that of earlier releases. Up to 0.5.0, {@code
     * zkServer.sh} stops only a process that has the latter between blanks.
     */
    static ProcessName alone(Environment environment) {
        List<String> labels = installation(environment);
        labels.add(LABEL + "replaces=org.apache.zookeeper.server.quorum.QuorumPeerMain " + MAIN);
        return new ProcessName("io.paddock.server.QuorumPeerMain", labels);
    }

    /** The command that stops ZooKeeper at the cutover may, like Kafka's, end every process with ZooKeeper's name. */
    static ProcessName nextToZooKeeper(Environment environment) {
        return new ProcessName(MAIN, installation(environment));
    }

    /** {@code zookeeper-server-stop.sh} finds its servers by these. */
    private static List<String> installation(Environment environment) {
        List<String> labels = new ArrayList<>(List.of(LABEL + "root=" + environment.get("PADDOCK_ROOT")));
        String calledIn = environment.get(Environment.FROM_SCRIPT + "CALLED_IN");
        if (!calledIn.isEmpty()) {
            labels.add(LABEL + "calledIn=" + calledIn);
        }
        return labels;
    }
}
