package io.paddock.cluster.ensemble;

import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Gives one server of an {@link EnsembleSettings#embedded} ensemble a JVM for one run, so that a test pays only for the
 * processes that it kills or pauses. The server's next {@link ServerProcess#start} is embedded again.
 */
public final class ServerJvm {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    private ServerJvm() {}

    /** Starts a process of the current build, without waiting until it serves clients. The server must be down. */
    public static void start(ServerProcess server) throws IOException {
        server.startAsProcess(List.of());
    }

    /** Stops a running server, starts it as a process, and waits until it serves clients. */
    public static void restart(ServerProcess server) throws IOException, InterruptedException {
        server.stop();
        start(server);
        server.awaitServing(Deadline.in(START_TIMEOUT));
    }

    /**
     * Kills the server's process with SIGKILL, and waits until it is gone.
     *
     * @throws IllegalStateException if the server runs in this JVM
     */
    public static void kill9(ServerProcess server) {
        if (server.isAlive()) {
            ProcessHandle.of(server.pid()).ifPresent(ProcessHandle::destroyForcibly);
        }
        server.joinExit();
    }
}
