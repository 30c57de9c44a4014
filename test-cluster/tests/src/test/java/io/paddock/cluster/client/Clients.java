package io.paddock.cluster.client;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.KindsUnderTest;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Finds out which third-party clients this machine has. */
public final class Clients {
    private Clients() {}

    /** The ensembles for tests of clients: three servers of each kind, with TTL znodes enabled. */
    static Stream<EnsembleSettings> ensembles() {
        return KindsUnderTest.all().stream()
                .map(kind -> EnsembleSettings.of(kind, 3)
                        .embedded()
                        .withConfig("minSessionTimeout", "2000")
                        .withConfig("maxSessionTimeout", "20000")
                        .withConfig("extendedTypesEnabled", "true")
                        .withJvmArgument("-Dznode.container.checkIntervalMs=500"));
    }

    /** Skips the tests if a command that checks for the client fails. */
    public static void require(String client, List<String> command) throws InterruptedException {
        assumeTrue(endsWell(command), client + " is missing (tried " + String.join(" ", command) + ")");
    }

    private static boolean endsWell(List<String> command) throws InterruptedException {
        try {
            return new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException noSuchCommand) {
            return false;
        }
    }
}
