package io.paddock.cluster.bench.servers;

import io.paddock.cluster.bench.load.Ground;

/** One side of a benchmark: a set of servers. Owned by one thread, but a shutdown hook may stop the servers. */
public sealed interface ComparedSystem extends Ground, AutoCloseable permits RunningServers, OwnServers {
    /** Returns the name in tables. */
    String name();

    /**
     * Starts the servers on empty folders and waits until they serve clients. Servers that the benchmark does not own
     * must already run.
     */
    void start();

    /** Stops the servers that {@link #start} started and deletes their files. They may be started again. */
    @Override
    void close();

    /** Returns whether the benchmark starts and stops these servers, so that nobody else needs their data. */
    boolean isOwn();
}
