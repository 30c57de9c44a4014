package io.paddock.cluster.bench.crowd;

/** A message to a client process. A number follows it, and a {@link Census} is the reply. */
enum Order {
    /** Opens the next sessions, up to that number. */
    OPEN,
    /** Lets every session set its watches. */
    WATCH,
    /** Keeps new connections away from the server with that number. */
    AVOID,
    /** Lets every session send a sync, which only a server with a leader answers. */
    SYNC,
    /** Changes nothing. */
    COUNT
}
