package io.paddock.cluster.faults;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.clients.OneRequest;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.time.Duration;

/** The recovery of all servers after faults. */
final class Recovery {
    private Recovery() {}

    /**
     * Waits until all servers have started, and then until each has accepted a write, which must happen soon. Returns how
     * long the writes took.
     *
     * @throws io.paddock.cluster.time.DeadlinePassedException if a server does not recover in time
     */
    static Duration await(Servers servers, SoakOptions options) throws InterruptedException {
        return await(servers, options, "/abandoned");
    }

    /** Does the same with writes to another znode. */
    static Duration await(Servers servers, SoakOptions options, String path) throws InterruptedException {
        for (ServerProcess server : servers.all()) {
            options.nextStep().await("server " + server.id() + " answers ruok", () -> hasStartedOrEnded(server));
            servers.checkRunning(server.id());
        }
        long beginNanos = System.nanoTime();
        Deadline deadline = Deadline.in(Duration.ofSeconds(options.recoverySeconds()));
        for (ServerProcess server : servers.all()) {
            if (server.isAlive()) {
                deadline.await(
                        "server " + server.id() + " accepts a write after the faults",
                        () -> OneRequest.succeeds(server.address(), Requests.setData(1, path, "recovered"), deadline));
            }
        }
        return Duration.ofNanos(System.nanoTime() - beginNanos);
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
