package io.paddock.server.migration.warmup;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.migration.warmup.ServerStarter.Serving;
import io.paddock.server.storage.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Runs new servers in this process, on free ports of the loopback address, and serves a few requests, so that Java loads
 * their code.
 */
public final class EnsembleWarmUp {

    private EnsembleWarmUp() {}

    /** Sends requests to a local port. */
    public interface Client {
        /** Returns when all are answered. */
        void run(int port) throws IOException;
    }

    /**
     * Returns the failure of the client, if any. That does no harm, and a busy machine may cause it.
     *
     * @param servers 2 for an ensemble, so that a leader and a follower run
     * @throws IOException if a server does not start; the others have stopped then
     */
    public static Optional<IOException> run(Path folder, int servers, ServerStarter starter, Client client)
            throws IOException {
        PrivateFiles.claimFolder(folder);
        ExecutorService threads = Executors.newFixedThreadPool(servers, work -> new Thread(work, "trial"));
        Queue<Serving> serving = new ConcurrentLinkedQueue<>();
        try (ReservedPorts ports = new ReservedPorts()) {
            String members = servers == 1 ? "" : members(servers, ports);
            CompletionService<Boolean> starts = new ExecutorCompletionService<>(threads);
            for (int id = 1; id <= servers; id++) {
                ServerConfig config = configure(folder, id, members);
                Future<?> _ = starts.submit(() -> serving.add(starter.serve(config)));
            }
            for (int started = 0; started < servers; started++) {
                starts.take().get();
            }
            return use(serving, client);
        } catch (ConfigException | ExecutionException | InterruptedException failed) {
            throw new IOException("a trial with empty servers failed: " + failed.getMessage(), failed);
        } finally {
            endStarts(threads);
            serving.forEach(server -> server.stop().run());
        }
    }

    /** A server would wait for ever for the one that has failed. */
    private static void endStarts(ExecutorService threads) {
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(1, TimeUnit.MINUTES)) {
                throw new IllegalStateException("a server of a trial does not stop");
            }
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException("a server of a trial may still run", interrupted);
        }
    }

    private static Optional<IOException> use(Queue<Serving> serving, Client client) {
        try {
            for (Serving server : serving) {
                client.run(server.clientPort());
            }
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(failed);
        }
    }

    private static String members(int servers, ReservedPorts ports) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (int id = 1; id <= servers; id++) {
            lines.append("server." + id + "=127.0.0.1:" + ports.next() + ":" + ports.next() + "\n");
        }
        return lines.toString();
    }

    static ServerConfig configure(Path folder, int id, String lines) throws IOException, ConfigException {
        Path data = Files.createDirectory(folder.resolve("server-" + id));
        Files.writeString(data.resolve("myid"), id + "\n");
        Path file = Files.writeString(
                data.resolve("zoo.cfg"),
                "clientPort=0\nclientPortAddress=127.0.0.1\ninitLimit=10\nsyncLimit=5\n" + lines);
        Properties settings = new Properties();
        settings.setProperty("zookeeper.dataDir", data.toString());
        return ConfigLoader.load(new String[] {file.toString()}, settings).config();
    }
}
