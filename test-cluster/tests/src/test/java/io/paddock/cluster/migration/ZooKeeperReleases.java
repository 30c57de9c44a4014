package io.paddock.cluster.migration;

import io.paddock.cluster.client.Clients;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerKind;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Other releases of ZooKeeper than the reference, whose jars zookeeper-releases.sh provides. */
public final class ZooKeeperReleases {
    private static final Path RELEASES = Path.of("target", "zookeeper-releases").toAbsolutePath();

    private ZooKeeperReleases() {}

    /** Returns the release's own jars with the libraries of the current ZooKeeper. */
    public static ReleasedBuild of(String version) throws InterruptedException {
        Path folder = RELEASES.resolve(version);
        Clients.require(
                "ZooKeeper " + version + " (test-cluster/programs/zookeeper-releases.sh)",
                List.of("test", "-d", folder.toString()));
        Stream<String> libraries = Stream.of(ServerKind.ZOOKEEPER.classPath().split(File.pathSeparator, -1))
                .filter(jar -> !Path.of(jar).getFileName().toString().startsWith("zookeeper-"));
        return new ReleasedBuild(
                version,
                Stream.concat(Stream.of(folder + "/*"), libraries).collect(Collectors.joining(File.pathSeparator)),
                List.of("-Dzookeeper.jmx.log4j.disable=true"));
    }
}
