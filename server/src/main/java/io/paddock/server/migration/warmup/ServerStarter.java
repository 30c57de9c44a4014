package io.paddock.server.migration.warmup;

import io.paddock.server.config.ServerConfig;
import java.io.IOException;

/** Starts servers in this process. */
public interface ServerStarter {

    /** Starts one server and waits until it serves. */
    Serving serve(ServerConfig config) throws IOException, InterruptedException;

    /** A server that serves until {@code stop} is run. */
    record Serving(int clientPort, Runnable stop) {}
}
