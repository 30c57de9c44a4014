package io.paddock.server.ensemble.replica;

/** The clients that are connected to this server. Any thread. */
public interface ConnectedClients {

    /** Whether no client is connected. */
    boolean isEmpty();

    /** Asks all clients to connect to another server. */
    void sendAllAway(String reason);
}
