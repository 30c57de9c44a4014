package io.paddock.cluster.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.ensemble.ReleasedBuild;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An unpacked release archive, whose scripts a test runs as an operator would.
 *
 * @param home the folder that contains {@code bin}
 */
public record Installation(Path home) {
    private static final Duration TRAINING = Duration.ofMinutes(5);

    /** Unpacks the archive of the current build into {@code folder}, with trained caches, so that starts are quick. */
    public static Installation unpackInto(Path folder) throws IOException, InterruptedException {
        Path trained = trainedOnce();
        succeed(List.of("cp", "-a", trained.toString(), folder.toString()));
        return new Installation(folder.resolve(trained.getFileName()));
    }

    /** A training costs more than most tests, so all JVMs share one for each archive. Returns its installation. */
    private static synchronized Path trainedOnce() throws IOException, InterruptedException {
        Path archive = ReleasedBuild.currentArchive();
        Path folder = Path.of("target", "trained").toAbsolutePath();
        Path stamp = folder.resolve(
                "for-" + Files.getLastModifiedTime(archive).toMillis() + "-" + System.getProperty("java.vm.version"));
        try (FileChannel channel = FileChannel.open(
                        folder.resolveSibling("trained.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = channel.lock()) {
            if (!Files.exists(stamp)) {
                succeed(List.of("rm", "-rf", folder.toString()));
                Path home = ReleasedBuild.unpack(Files.createDirectory(folder));
                assertThat(succeed(new Installation(home).command("bin/start-server.sh", "--prepare")))
                        .doesNotContain("Warning:");
                Files.createSymbolicLink(stamp, home);
            }
        }
        return Files.readSymbolicLink(stamp);
    }

    private static String succeed(List<String> command) throws IOException, InterruptedException {
        ChildCommand.Result result = ChildCommand.run(command, TRAINING);
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }

    /** Returns the directory that {@code test-cluster/programs/machines.sh} fills. */
    static Path partsOfOtherMachines() {
        Path parts = Path.of("target", "machines").toAbsolutePath();
        assertThat(parts.resolve("arm64"))
                .as("run test-cluster/programs/machines.sh")
                .isDirectory();
        return parts;
    }

    /** Returns the commands of the README up to this text. */
    List<String> readmeCommands(String end) throws IOException {
        String readme = Files.readString(home.resolve("README.md"));
        return Pattern.compile("(?m)^(?:    \\$ )?((bin/(shell|start-server)\\.sh|printf) .*)")
                .matcher(readme.substring(0, readme.indexOf(end)))
                .results()
                .map(command -> command.group(1))
                .toList();
    }

    /** Overwrites a third of each class cache, as a failing disk would, and returns their number. */
    int corruptCaches() throws IOException {
        List<Path> caches;
        try (Stream<Path> files = Files.walk(home)) {
            caches = files.filter(file -> file.toString().matches(".*\\.(jsa|aot)"))
                    .toList();
        }
        for (Path cache : caches) {
            FileTime time = Files.getLastModifiedTime(cache);
            byte[] content = Files.readAllBytes(cache);
            Arrays.fill(content, content.length / 3, 2 * content.length / 3, (byte) 0x55);
            Files.delete(cache);
            Files.setLastModifiedTime(Files.write(cache, content), time);
        }
        return caches.size();
    }

    /** Runs one of the scripts, such as {@code bin/shell.sh}, and returns its result. */
    public ChildCommand.Result run(String script, String... arguments) throws IOException, InterruptedException {
        return ChildCommand.run(command(script, arguments));
    }

    private List<String> command(String script, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "PADDOCK_HEAP=128m",
                home.resolve(script).toString()));
        command.addAll(List.of(arguments));
        return command;
    }
}
