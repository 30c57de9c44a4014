package io.paddock.cluster.bench.servers;

import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Paddock next to running ZooKeepers, started as its users start it: {@code bin/paddock migrate} for each server.
 * Closing it stops Paddock's processes, and must precede the removal of ZooKeeper's folders. Owned by one thread.
 */
public final class MigratingServers implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(15);
    private static final String READY = "Waiting for ZooKeeper to stop";

    private final Path home;
    private final ZooKeeperServers zookeeper;
    private final DaemonFolder folder;
    private final List<Command> switches = new ArrayList<>();

    /**
     * Starts no process yet.
     *
     * @param home Paddock's installation folder, which contains {@code bin}
     */
    public MigratingServers(Path home, ZooKeeperServers zookeeper) throws IOException {
        if (!Files.isExecutable(home.resolve("bin/migrate.sh"))) {
            throw new BenchFailure(home + " lacks bin/migrate.sh");
        }
        this.home = home;
        this.zookeeper = zookeeper;
        this.folder = DaemonFolder.create();
    }

    /** Runs {@code prepare} for all servers at once, and waits until all have caught up. */
    public void prepare() throws IOException, InterruptedException {
        for (int server = 0; server < zookeeper.setup().size(); server++) {
            // The folder finds its processes by the path of this copy in their command lines.
            Files.copy(zookeeper.config(server), config(server));
        }
        for (Command command : launch("prepare")) {
            command.awaitSuccess();
        }
    }

    /** Starts {@code switch} for all servers, and waits until all wait for ZooKeeper to stop. */
    public void requestSwitch() throws IOException, InterruptedException {
        switches.addAll(launch("switch"));
        for (Command command : switches) {
            Deadline.in(TIMEOUT)
                    .await(
                            command.name() + " is ready",
                            () -> !command.process().isAlive()
                                    || command.printed().contains(READY));
            if (!command.process().isAlive()) {
                throw command.failure();
            }
        }
    }

    /** Waits until {@code switch} has reported for each server that it serves. */
    public void awaitSwitch() throws InterruptedException {
        for (Command command : switches) {
            command.awaitSuccess();
        }
    }

    private List<Command> launch(String step) throws IOException {
        List<Command> commands = new ArrayList<>();
        for (int server = 0; server < zookeeper.setup().size(); server++) {
            Path output = folder.path().resolve(step + "-" + (server + 1) + ".log");
            ProcessBuilder builder = new ProcessBuilder(
                            home.resolve("bin/paddock").toString(),
                            "migrate",
                            step,
                            config(server).toString())
                    .directory(home.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.environment().put("PADDOCK_HEAP", zookeeper.setup().heap());
            Process process = builder.start();
            folder.note(process);
            process.getOutputStream().close();
            commands.add(new Command("migrate " + step + " of server " + (server + 1), process, output));
        }
        return commands;
    }

    private Path config(int server) {
        return folder.path().resolve("zoo-" + (server + 1) + ".cfg");
    }

    @Override
    public void close() {
        folder.close();
    }

    /** A step of one server, and the file with its output. */
    private record Command(String name, Process process, Path output) {
        void awaitSuccess() throws InterruptedException {
            if (!process.waitFor(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new BenchFailure(name + " took longer than " + TIMEOUT + ": " + printed());
            }
            if (process.exitValue() != 0) {
                throw failure();
            }
        }

        BenchFailure failure() {
            return new BenchFailure(name + " exited with status " + process.exitValue() + ": " + printed());
        }

        String printed() {
            try {
                return Files.readString(output).strip();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
