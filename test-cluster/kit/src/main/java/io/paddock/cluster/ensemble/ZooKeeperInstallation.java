package io.paddock.cluster.ensemble;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Finds the server in a user's installation of ZooKeeper. Only its jars are used, never its configuration or data. */
public final class ZooKeeperInstallation {
    private static final String SERVER = ServerKind.ZOOKEEPER.mainClass().replace('.', '/') + ".class";

    /** Came with 3.6, like the read transactions and persistent watches that the clients use. */
    private static final String SINCE_3_6 = "org/apache/zookeeper/AddWatchMode.class";

    private ZooKeeperInstallation() {}

    /**
     * Returns the server whose jars are in this directory and its {@code lib}.
     *
     * @throws IOException if they are not those of ZooKeeper 3.6 or later; the message names the directory or jar
     */
    public static ReleasedBuild in(Path directory) throws IOException {
        List<Path> jars = new ArrayList<>(jars(directory));
        jars.addAll(jars(directory.resolve("lib")));
        if (!contain(jars, SERVER)) {
            throw new IOException("found no ZooKeeper in " + directory + "; expected lib/zookeeper-VERSION.jar there");
        }
        if (!contain(jars, SINCE_3_6)) {
            throw new IOException("the ZooKeeper in " + directory + " is too old; the comparison needs 3.6 or later");
        }
        // Without a configuration, both logging libraries use the level DEBUG, which would slow the server down.
        return new ReleasedBuild(
                directory.toString(),
                jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                List.of(
                        "-Dlogback.configurationFile=" + ZooKeeperInstallation.class.getResource("logback.xml"),
                        "-Dlog4j.configuration=" + ZooKeeperInstallation.class.getResource("log4j.properties")));
    }

    private static List<Path> jars(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory.toAbsolutePath())) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }

    private static boolean contain(List<Path> jars, String entry) throws IOException {
        for (Path jar : jars) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                if (zip.getEntry(entry) != null) {
                    return true;
                }
            } catch (IOException e) {
                throw new IOException("cannot read " + jar + ": " + e.getMessage(), e);
            }
        }
        return false;
    }
}
