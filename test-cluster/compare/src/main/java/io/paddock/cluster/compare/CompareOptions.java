package io.paddock.cluster.compare;

import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options of the command {@code bin/compare}. Only Picocli sets them. */
@Command(
        name = "bin/compare",
        description = "Runs the same requests on two sides and compares the replies.",
        footer = {
            "%nSIDE is zookeeper or paddock (starts one server), zookeeper:3 or paddock:3 (starts an ensemble),",
            "or host:port[,host:port...] of running servers.",
            "A script with a difference runs again, and is shrunk if the difference repeats. A script that cannot",
            "finish is reported with its last step, and does not stop the others."
        },
        abbreviateSynopsis = true,
        sortOptions = false,
        separator = " ",
        usageHelpWidth = 120)
final class CompareOptions {
    private static final String DEFAULT = " (${DEFAULT-VALUE})";

    @Option(names = "--seeds", paramLabel = "N", description = "how many scripts to run" + DEFAULT)
    int seeds = 10;

    @Option(names = "--first-seed", paramLabel = "N", description = "the seed of the first script" + DEFAULT)
    long firstSeed = 1;

    @Option(names = "--requests", paramLabel = "N", description = "requests in each script" + DEFAULT)
    int requests = 200;

    @Option(names = "--failovers", paramLabel = "N", description = "kill and restart N servers in each script")
    int failovers;

    @Option(names = "--script", paramLabel = "FILE", description = "run this script instead")
    private String script = "";

    @Option(names = "--shrink", paramLabel = "yes|no", description = "find the smallest script that differs" + DEFAULT)
    private String shrink = "yes";

    @Option(names = "--left", paramLabel = "SIDE", description = "one side" + DEFAULT)
    String left = "zookeeper";

    @Option(names = "--right", paramLabel = "SIDE", description = "the other side" + DEFAULT)
    String right = "paddock";

    @Option(names = "--help", usageHelp = true, description = "print this")
    boolean wantsHelp;

    /** Returns the file with the one script to run. */
    Optional<Path> script() {
        return script.isEmpty() ? Optional.empty() : Optional.of(Path.of(script));
    }

    boolean isShrinking() {
        return shrink.equals("yes");
    }

    /** Whether this process starts both sides as ensembles that survive the loss of one server. */
    boolean allowsFailovers() {
        return left.matches("[^:]*:[3-9]") && right.matches("[^:]*:[3-9]");
    }
}
