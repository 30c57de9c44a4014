package io.paddock.cluster.ensemble;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives each embedded server a process after all, so that a test needs none of the server's classes.
 * {@code .ci/judge.py} compiles this file against the kit of an earlier release, so it may use only what that has.
 */
public final class ProcessEmbedding implements Embedding {
    @Override
    public Process start(Path config, Path log, List<String> jvmArguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dlog4j2.level=INFO",
                "-Djava.io.tmpdir=" + log.getParent()));
        command.addAll(ServerKind.PADDOCK.quickStartOptions());
        command.addAll(jvmArguments);
        command.addAll(
                List.of("-cp", ServerKind.PADDOCK.classPath(), ServerKind.PADDOCK.mainClass(), config.toString()));
        try {
            return new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
