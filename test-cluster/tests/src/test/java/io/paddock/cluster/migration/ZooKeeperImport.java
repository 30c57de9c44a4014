package io.paddock.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Imports ZooKeeper's files into a server that is not running. */
public final class ZooKeeperImport {
    private ZooKeeperImport() {}

    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }

    public static String run(ServerProcess server, int expectedStatus) throws IOException, InterruptedException {
        Path output = server.config().resolveSibling("import.log");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + server.config().getParent()));
        command.addAll(ServerKind.PADDOCK.quickStartOptions());
        command.addAll(List.of(
                "-cp",
                ServerKind.PADDOCK.classPath(),
                "io.paddock.server.tool.ImportMain",
                server.config().toString()));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        int status = process.waitFor();
        String printed = Files.readString(output);
        assertThat(status).as(printed).isEqualTo(expectedStatus);
        return printed;
    }
}
