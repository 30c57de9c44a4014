package io.paddock.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.client.Clients;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the {@link Scenarios} and the {@link DailyCommands}. The kernel ends all their processes and removes their network when they exit. */
@Tag("release")
final class KubernetesTest {
    private static final List<String> ISOLATED =
            List.of("unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc");

    @Test
    void theChartStartsUpgradesHealsGrowsShrinksAndMovesWithoutLosingTheQuorum(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
        run(Scenarios.class, folder, "");
    }

    @Test
    void theServersLeaveASharedCaWithoutLosingTheQuorum(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws Exception {
        run(Scenarios.class, folder, "ca");
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "tls", "certificate", "plain"})
    void theDailyCommandsWorkWithTheseValues(String values, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws Exception {
        run(DailyCommands.class, folder, values);
    }

    private static void run(Class<?> program, Path folder, String argument) throws Exception {
        Clients.require("Kubernetes", List.of(Programs.path("kube-apiserver"), "--version"));
        assumeTrue(ChildCommand.run(isolated("test", "-O", "/")).status() == 0, "only root can run the pods");
        Process scenarios = new ProcessBuilder(isolated(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xmx256m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        program.getName(),
                        folder.toString(),
                        argument))
                .redirectError(folder.resolve("errors").toFile())
                .start();

        try (BufferedReader output = scenarios.inputReader(StandardCharsets.UTF_8)) {
            output.lines().forEach(System.out::println);
            assertThat(scenarios.waitFor())
                    .as("the exit status; files in %s%n%s", folder, Files.readString(folder.resolve("errors")))
                    .isZero();
        } finally {
            scenarios.destroyForcibly();
        }
    }

    private static List<String> isolated(String... command) {
        return Stream.concat(ISOLATED.stream(), Stream.of(command)).toList();
    }
}
