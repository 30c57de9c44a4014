package io.paddock.cluster.faults;

import io.paddock.cluster.checker.FinalNode;
import io.paddock.cluster.checker.ReplicaChecker;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.cluster.workload.TreeReader;
import io.paddock.shell.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/**
 * Saves a snapshot with Paddock's shell, changes the tree, and restores the snapshot while faults happen. Then every server
 * must have the saved tree. No other client may write meanwhile. Owned by one thread.
 */
final class Restoration {
    private static final int EVERY = 4;
    private static final int TIMEOUT_MS = 40_000;
    private static final int SHOWN_MAX = 5;
    /** The ensemble's own znodes, and the one with which {@link Recovery} tests each server. */
    private static final Set<String> CHANGING = Set.of("zookeeper", "abandoned");

    private final Servers servers;
    private final SoakOptions options;
    private final Path file;

    private Restoration(Servers servers, SoakOptions options, Path file) {
        this.servers = servers;
        this.options = options;
        this.file = file;
    }

    /** Returns whether the round with this seed ends with a restore. */
    static boolean isPartOf(long seed) {
        return seed % EVERY == 1;
    }

    /** Returns the first seed from this one on whose round ends with a restore. */
    static long nextSeed(long seed) {
        return seed + Math.floorMod(1 - seed, EVERY);
    }

    /**
     * Returns a description of each violation.
     *
     * @throws io.paddock.cluster.time.DeadlinePassedException if the restore or a server does not end in time
     */
    static List<String> run(Servers servers, SoakOptions options, long seed)
            throws IOException, InterruptedException, KeeperException {
        Path file = servers.folder().resolve("round-" + seed + ".snapshot");
        return new Restoration(servers, options, file).run(seed);
    }

    private List<String> run(long seed) throws IOException, InterruptedException, KeeperException {
        Set<FinalNode> saved = saveAndChange();
        List<FaultKind> kinds =
                options.faults().stream().filter(kind -> !kind.isExclusive()).toList();
        List<FaultThread> faults = kinds.isEmpty()
                ? List.of()
                : FaultThread.start(Fault.draw(seed, kinds, 1).get(0), servers);
        List<String> problems = new ArrayList<>();
        try {
            shell("restore", "--yes");
        } finally {
            problems.addAll(FaultThread.join(faults));
        }
        if (!problems.isEmpty()) {
            return problems;
        }
        Recovery.await(servers, options);
        servers.problems().forEach(problem -> problems.add(problem.text()));
        for (ServerProcess server : servers.all()) {
            problems.addAll(Undisturbed.run(options.nextStep(), () -> differences(server, saved)));
        }
        ReplicaChecker.awaitEqual(
                servers.all().stream().map(ServerProcess::words).toList(), options.nextStep());
        return problems;
    }

    /** Returns the saved tree, which has an ephemeral in the file that a restore must leave out. */
    private Set<FinalNode> saveAndChange() throws IOException, InterruptedException, KeeperException {
        try (OfficialClient client = OfficialClient.connect(servers.connectString(), TIMEOUT_MS)) {
            ZooKeeper zookeeper = client.zookeeper();
            Set<FinalNode> saved = Undisturbed.run(options.nextStep(), () -> read(zookeeper));
            create(zookeeper, "/ephemeral-", CreateMode.EPHEMERAL_SEQUENTIAL);
            shell("save");
            create(zookeeper, "/later-", CreateMode.PERSISTENT_SEQUENTIAL);
            Undisturbed.run(options.nextStep(), () -> zookeeper.setData("/registers", new byte[1], -1));
            return saved;
        }
    }

    private void create(ZooKeeper zookeeper, String prefix, CreateMode mode)
            throws IOException, InterruptedException, KeeperException {
        Undisturbed.run(options.nextStep(), () -> zookeeper.create(prefix, new byte[0], Ids.OPEN_ACL_UNSAFE, mode));
    }

    private static Set<FinalNode> read(ZooKeeper zookeeper) throws KeeperException, InterruptedException {
        Set<FinalNode> nodes = new HashSet<>();
        for (String name : zookeeper.getChildren("/", false)) {
            if (!CHANGING.contains(name)) {
                nodes.addAll(TreeReader.read(zookeeper, "/" + name));
            }
        }
        return nodes;
    }

    /** Runs {@code snapshot} until it succeeds, because a fault may interrupt it. */
    private void shell(String command, String... options) throws IOException, InterruptedException {
        Path log = file.resolveSibling(file.getFileName() + ".log");
        List<String> words = Stream.concat(
                        Stream.of(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Shell.class.getName(),
                                "--server=" + servers.connectString(),
                                "snapshot",
                                command,
                                file.toString()),
                        Stream.of(options))
                .toList();
        Deadline deadline = this.options.nextStep();
        int status;
        do {
            status = new ProcessBuilder(words)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start()
                    .waitFor();
        } while (status != 0 && !deadline.hasPassed());
        if (status != 0) {
            throw new IllegalStateException("'snapshot " + command + "' exited with status " + status + ", see " + log);
        }
    }

    private List<String> differences(ServerProcess server, Set<FinalNode> saved)
            throws IOException, InterruptedException, KeeperException {
        try (OfficialClient client = OfficialClient.connect(server.connectString(), TIMEOUT_MS)) {
            client.zookeeper().sync("/");
            Set<FinalNode> restored = read(client.zookeeper());
            Set<FinalNode> missing = new HashSet<>(saved);
            missing.removeAll(restored);
            restored.removeAll(saved);
            return Stream.concat(
                            missing.stream().map(node -> "server " + server.id() + " lacks " + node),
                            restored.stream().map(node -> "server " + server.id() + " has " + node))
                    .limit(SHOWN_MAX)
                    .toList();
        }
    }
}
