package io.paddock.cluster.kubernetes;

import io.paddock.cluster.ensemble.ReleasedBuild;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Stands in for the container image: the release archive and the entry point, on the programs of this machine. Immutable. */
final class Image {
    private static final Path CONTAINER = Path.of("..", "..", "dist", "src", "container");
    private static final Duration TRAINING = Duration.ofMinutes(10);

    private final Path folder;
    private final Path home;
    private final String java = System.getProperty("java.home");

    /** Builds the image with the steps of the Containerfile. */
    Image(Path folder) throws IOException, InterruptedException {
        this.folder = Files.createDirectories(folder);
        this.home = ReleasedBuild.unpack(folder);
        Files.createDirectory(folder.resolve("root"));
        Files.writeString(folder.resolve("nsswitch.conf"), "passwd: files\ngroup: files\nhosts: files\n");
        try (InputStream script = Image.class.getResourceAsStream("/kubernetes/container.sh")) {
            Files.copy(script, folder.resolve("container.sh"));
        }
        Path commands = folder.resolve("bin");
        Programs.run(List.of("cp", "-r", CONTAINER.toString(), commands.toString()));
        for (String name : List.of("paddock", "paddock-shell", "zkCli.sh")) {
            Files.createSymbolicLink(commands.resolve(name), Path.of("commands.sh"));
        }
        Path temporary = Files.createDirectory(folder.resolve("tmp"));
        Programs.run(
                command(
                        "build",
                        0,
                        List.of("rw:" + home + ":/opt/paddock", "rw:" + temporary + ":/tmp"),
                        List.of("PADDOCK_HEAP=128m", "bash", "-ec", "cd /opt/paddock; bin/start-server.sh --prepare")),
                TRAINING);
    }

    /** Returns the Helm chart in the release archive. */
    Path chart() {
        return home.resolve("helm").resolve("paddock");
    }

    /** Returns the example in the release archive. */
    Path example() {
        return home.resolve("examples").resolve("kubernetes.yaml");
    }

    /**
     * Returns the command that runs a container.
     *
     * @param mounts each {@code ro:SOURCE:TARGET} or {@code rw:SOURCE:TARGET}
     * @param words the variables as {@code NAME=VALUE}, and then the command
     */
    List<String> command(String hostname, int user, List<String> mounts, List<String> words) {
        List<String> command = new ArrayList<>(List.of("unshare", "--mount", "--uts", "bash"));
        command.addAll(List.of(
                folder.resolve("container.sh").toString(),
                folder.resolve("root").toString(),
                hostname,
                String.valueOf(user),
                "ro:" + home + ":/opt/paddock",
                "ro:" + folder.resolve("bin") + ":/usr/local/bin",
                "ro:" + java + ":" + java,
                "ro:" + folder.resolve("nsswitch.conf") + ":/etc/nsswitch.conf"));
        command.addAll(mounts);
        command.addAll(List.of("--", "JAVA_HOME=" + java));
        command.addAll(words);
        return command;
    }
}
