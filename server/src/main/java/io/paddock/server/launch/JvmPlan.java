package io.paddock.server.launch;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The JVM options of a server.
 *
 * @param heap the size of the heap, for messages
 * @param defaults Paddock's own options
 * @param given the operator's options, which follow and override them
 * @param reports properties from which the server logs the options that are left out
 * @param variables new values for the variables that Java reads by itself
 * @param takesAotCache whether Java can use Paddock's AOT cache with these options
 * @param classPath the text that follows Paddock's own class path
 * @param isAlone whether the server may take ZooKeeper's name. The command that stops ZooKeeper at a cutover may, like
 *     Kafka's, end every process with that name
 */
record JvmPlan(
        String heap,
        List<String> defaults,
        List<String> given,
        List<String> reports,
        Map<String, String> variables,
        boolean takesAotCache,
        String classPath,
        boolean isAlone) {

    /** Scripts look for this name among the arguments of a process. */
    private static final String ZOOKEEPERS_NAME =
            "-Dpaddock.launcher.replaces=org.apache.zookeeper.server.quorum.QuorumPeerMain";

    /** Adds the properties of a {@link LaunchReview}. */
    JvmPlan withReports(List<String> further) {
        List<String> all = Stream.concat(further.stream(), reports.stream()).toList();
        return new JvmPlan(heap, defaults, given, all, variables, takesAotCache, classPath, isAlone);
    }

    List<String> options() {
        return Stream.concat(defaults.stream(), given.stream()).toList();
    }

    Assignments assignments() {
        return new Assignments()
                .set("HEAP", heap)
                .set("JVM_TAKES_AOT_CACHE", takesAotCache ? "yes" : "")
                .array("JVM_DEFAULTS", defaults)
                .array("JVM_GIVEN", given)
                .array("JVM_REPORTS", reports)
                .set("EXTRA_CLASS_PATH", classPath)
                .set("MAIN_CLASS", isAlone ? "io.paddock.server.QuorumPeerMain" : "io.paddock.server.Main")
                .array("JVM_LABELS", isAlone ? List.of(ZOOKEEPERS_NAME) : List.of())
                .export(variables);
    }
}
