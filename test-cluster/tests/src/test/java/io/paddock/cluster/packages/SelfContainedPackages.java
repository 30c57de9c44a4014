package io.paddock.cluster.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Builds the packages that contain their own Java. That needs a JDK 25 on the machine. */
public final class SelfContainedPackages {
    private static final Path DIST =
            Path.of("..", "..", "dist").toAbsolutePath().normalize();

    private SelfContainedPackages() {}

    /** Builds the directory that the image copies. */
    public static void buildDirectory() throws IOException, InterruptedException {
        build("--directory-only");
    }

    /** Builds the archive and the Debian package. */
    static void buildInto(Path directory) throws IOException, InterruptedException {
        build("--output=" + directory);
    }

    private static void build(String option) throws IOException, InterruptedException {
        List<String> command =
                List.of(DIST.resolve("src/self-contained/build.sh").toString(), option);
        ChildCommand.Result result = ChildCommand.run(command, Duration.ofMinutes(30));
        assertThat(result.status()).as(result.output()).isZero();
    }

    /** Returns the JDK 25 that the build takes its runtime from. */
    static Path jdk() throws IOException {
        List<Path> candidates = new ArrayList<>();
        Stream.of("PADDOCK_RUNTIME_JDK", "JAVA_HOME")
                .flatMap(name -> Stream.ofNullable(System.getenv(name)))
                .forEach(home -> candidates.add(Path.of(home)));
        try (Stream<Path> installed = Files.list(Path.of("/usr/lib/jvm"))) {
            installed.sorted().forEach(candidates::add);
        }
        for (Path home : candidates) {
            Path release = home.resolve("release");
            if (Files.exists(release) && Files.readString(release).contains("JAVA_VERSION=\"25")) {
                return home;
            }
        }
        throw new IllegalStateException("expected a JDK 25 among " + candidates);
    }

    /** Returns the only file with this ending. */
    static Path find(Path directory, String ending) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> found =
                    files.filter(file -> file.toString().endsWith(ending)).toList();
            assertThat(found).hasSize(1);
            return found.get(0);
        }
    }
}
