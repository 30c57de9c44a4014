package io.paddock.cluster.faults;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.clients.OneRequest;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.zookeeper.KeeperException;

/** The recovery of all servers after faults. */
final class Recovery {
    /** The clients create this znode before the faults. */
    private static final String PROBED = "/abandoned";

    private Recovery() {}

    /**
     * Waits until each server has loaded its state. It answers {@code ruok} long
     * before that, and the CPUs determine how long the rest of its start takes, so only a server that hangs exceeds this limit.
     *
     * @throws io.paddock.cluster.time.DeadlinePassedException if a start hangs
     */
    static void awaitStarts(Servers servers, SoakOptions options) throws InterruptedException {
        Deadline deadline = options.nextStep();
        for (ServerProcess server : servers.all()) {
            deadline.await(
                    "server " + server.id() + " completes its start after the faults",
                    () -> !server.isAlive() || hasLoadedState(server));
        }
    }

    private static boolean hasLoadedState(ServerProcess server) {
        try {
            return server.words().digests().containsKey("applied_index");
        } catch (IOException notYet) {
            return false;
        }
    }

    /**
     * Waits until all servers have started, and then until each has accepted a write, which must happen soon. Returns how
     * long the writes took.
     *
     * @throws io.paddock.cluster.time.DeadlinePassedException if a server does not recover in time
     */
    static Duration await(Servers servers, SoakOptions options) throws InterruptedException {
        return await(servers, options, PROBED);
    }

    /** Does the same with writes to another znode. */
    static Duration await(Servers servers, SoakOptions options, String path) throws InterruptedException {
        for (ServerProcess server : servers.all()) {
            options.nextStep().await("server " + server.id() + " answers ruok", () -> hasStartedOrEnded(server));
            servers.checkRunning(server.id());
        }
        long beginNanos = System.nanoTime();
        Deadline deadline = Deadline.in(Duration.ofSeconds(options.recoverySeconds()));
        // All at once, so that no server is charged with the time that the others took to answer.
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<?>> writes = new ArrayList<>();
            for (ServerProcess server : servers.all()) {
                if (server.isAlive()) {
                    writes.add(threads.submit(() -> awaitWrite(server, path, deadline)));
                }
            }
            for (Future<?> write : writes) {
                write.get();
            }
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failed);
        } finally {
            threads.shutdownNow();
        }
        return Duration.ofNanos(System.nanoTime() - beginNanos);
    }

    private static ServerProcess awaitWrite(ServerProcess server, String path, Deadline deadline)
            throws InterruptedException {
        deadline.await(
                "server " + server.id() + " accepts a write after the faults",
                () -> OneRequest.succeeds(server.address(), Requests.setData(1, path, "recovered"), deadline));
        return server;
    }

    /** Describes each server that rejects the writes of {@link #await} only because it has lost their znode. */
    static List<String> losses(List<ServerProcess> servers, Deadline deadline) throws InterruptedException {
        List<String> losses = new ArrayList<>();
        for (ServerProcess server : servers) {
            if (OneRequest.error(server.address(), Requests.setData(1, PROBED, "recovered"), deadline)
                    .equals(OptionalInt.of(KeeperException.Code.NONODE.intValue()))) {
                losses.add("server " + server.id() + " has lost " + PROBED + ", whose creation was acknowledged");
            }
        }
        return losses;
    }

    /** Returns whether the server answers, or its process has ended. */
    static boolean hasStartedOrEnded(ServerProcess server) {
        try {
            return !server.words().answer("ruok").isEmpty();
        } catch (IOException notYet) {
            return !server.isAlive();
        }
    }
}
