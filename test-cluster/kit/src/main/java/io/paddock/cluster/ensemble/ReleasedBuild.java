package io.paddock.cluster.ensemble;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The server of a release, with its own jars.
 *
 * <p>{@link #of} builds an earlier release from the repository's history with Maven, and keeps its jars in the user's
 * cache, under {@code paddock/releases}. Later calls reuse them, also in other processes and checkouts. {@link #unpack}
 * unpacks the release archive of the current build.
 *
 * @param name the commit, or the name of the installation folder
 * @param classPath the server's jar and all its libraries
 * @param jvmArguments arguments that make its servers start faster
 */
public record ReleasedBuild(String name, String classPath, List<String> jvmArguments) {

    /** The commit of release 0.7.0, the only one with which this build's servers can run. */
    public static final String PREVIOUS = "53952c10";

    private static final String ERROR_PRONE = "<arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode</arg>";

    /** A build without arguments for its JVMs. */
    public ReleasedBuild(String name, String classPath) {
        this(name, classPath, List.of());
    }

    /** Returns the server of this commit. Builds it and creates its class archive if necessary. */
    public static ReleasedBuild of(String commit) throws IOException, InterruptedException {
        Path releases = Files.createDirectories(cache().resolve("paddock").resolve("releases"));
        Path home = releases.resolve(commit);
        try (FileChannel channel = FileChannel.open(
                        releases.resolve(commit + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = channel.lock()) {
            if (lock.isValid() && !Files.exists(home)) {
                build(checkout(), commit, home);
            }
        }
        String path = classPath(home);
        return new ReleasedBuild(commit, path, ServerArchives.options(new ReleasedBuild(commit, path)));
    }

    private static Path cache() {
        return Optional.ofNullable(System.getenv("XDG_CACHE_HOME"))
                .map(Path::of)
                .filter(Path::isAbsolute)
                .orElseGet(() -> Path.of(System.getProperty("user.home"), ".cache"));
    }

    /**
     * Unpacks the release archive of the current build into {@code folder}, as an operator would. Returns the
     * installation folder.
     */
    public static Path unpack(Path folder) throws IOException, InterruptedException {
        Path archive = currentArchive();
        run(folder, "tar", "-xzf", archive.toString());
        String name = archive.getFileName().toString();
        return folder.resolve(name.substring(0, name.length() - ".tar.gz".length()));
    }

    /** Returns the release archive of the current build. */
    public static Path currentArchive() throws IOException {
        Path target = checkout().resolve("dist").resolve("target");
        List<Path> archives = List.of();
        if (Files.isDirectory(target)) {
            try (Stream<Path> files = Files.list(target)) {
                archives = files.filter(file -> file.toString().endsWith(".tar.gz"))
                        .toList();
            }
        }
        if (archives.size() != 1) {
            throw new IllegalStateException("expected one archive in " + target + " but found " + archives
                    + "; 'mvn package -DskipTests -pl dist -am' makes it");
        }
        return archives.get(0);
    }

    /** Returns the server of an installation, which has the native libraries in a folder. */
    public static ReleasedBuild installedIn(Path installation) throws IOException {
        Path server = installation.resolve("lib").resolve("server");
        try (Stream<Path> libraries = Files.list(server.resolve("native"))) {
            return new ReleasedBuild(
                    installation.getFileName().toString(),
                    classPath(server),
                    libraries.map(folder -> "-Djava.library.path=" + folder).toList());
        }
    }

    /** Returns the git checkout that contains the working directory. */
    private static Path checkout() {
        Path folder = Path.of("").toAbsolutePath();
        while (!Files.exists(folder.resolve(".git"))) {
            folder = folder.getParent();
            if (folder == null) {
                throw new IllegalStateException(
                        "expected the tests to run in a git checkout, whose history has the earlier releases");
            }
        }
        return folder;
    }

    private static String maven(Path checkout) {
        boolean isInstalled = Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "mvn")));
        return isInstalled ? "mvn" : checkout.resolve("mvnw").toAbsolutePath().toString();
    }

    private static void build(Path checkout, String commit, Path home) throws IOException, InterruptedException {
        Path work = Files.createTempDirectory(home.getParent(), commit + "-");
        try {
            Path archive = work.resolve("sources.tar");
            run(checkout, "git", "archive", "--output=" + archive, commit);
            run(work, "tar", "-xf", archive.toString());
            Files.delete(archive);
            Path pom = work.resolve("pom.xml");
            // The release passed these checks when it was made. Without them, and with the quick JIT compiler alone,
            // the build takes a fifth of the time.
            Files.writeString(pom, Files.readString(pom).replace(ERROR_PRONE, ""));
            Path jvm = work.resolve(".mvn").resolve("jvm.config");
            Files.writeString(jvm, "-XX:TieredStopAtLevel=1 " + Files.readString(jvm));
            run(
                    work,
                    maven(checkout),
                    "-q",
                    "-B",
                    "-Dunchecked",
                    "-DskipTests",
                    "-Dmaven.test.skip=true",
                    "-Dspotless.check.skip=true",
                    "-pl",
                    "server",
                    "-am",
                    "package");
            Files.move(work.resolve("server").resolve("target"), home);
        } finally {
            if (Files.exists(work)) {
                ServerFiles.deleteTree(work);
            }
        }
    }

    private static void run(Path folder, String... command) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).inheritIO();
        int status = builder.start().waitFor();
        if (status != 0) {
            throw new IllegalStateException(
                    String.join(" ", command) + " in " + folder + " exited with status " + status);
        }
    }

    private static String classPath(Path folder) throws IOException {
        try (Stream<Path> jars = Files.list(folder);
                Stream<Path> libraries = Files.list(folder.resolve("lib"))) {
            List<Path> all = Stream.concat(jars.sorted(), libraries.sorted())
                    .filter(file -> file.toString().endsWith(".jar"))
                    .toList();
            return all.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        }
    }
}
