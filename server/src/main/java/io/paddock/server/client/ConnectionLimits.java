package io.paddock.server.client;

/**
 * Bounds of one connection and of all.
 *
 * @param frameBytesMax a request's length ({@code jute.maxbuffer})
 * @param connectionsPerAddressMax {@code maxClientCnxns}; 0 for no bound
 * @param connectionsMax {@code maxCnxns}; 0 for no bound
 * @param queuedMax requests of one connection that wait, before it is read no further
 * @param outstandingMax writes of this server on their way, before no connection is read further
 * @param outboxBytesMax what waits to be sent to one client, before it is cut off
 * @param handshakeMs how long a fresh connection may take to send its handshake
 * @param timeoutMsMin least session time-out
 * @param timeoutMsMax largest session time-out
 */
public record ConnectionLimits(
        int frameBytesMax,
        int connectionsPerAddressMax,
        int connectionsMax,
        int queuedMax,
        int outstandingMax,
        int outboxBytesMax,
        int handshakeMs,
        int timeoutMsMin,
        int timeoutMsMax) {

    /** The writes of other clients wait in the log behind those of a connection, and long ones take longer to apply. */
    private static final long QUEUED_BYTES_MAX = 1 << 20;

    /** One program of the HTTP API has a lease for each lock, where a ZooKeeper client has one connection. */
    private static final long LEASES_PER_CONNECTION = 100;

    /** Returns whether a connection with these waiting requests must not be read further. */
    boolean isQueueFull(int requests, long bytes) {
        return requests >= queuedMax || bytes > QUEUED_BYTES_MAX;
    }

    /** Returns the limit that a refusal because of too many connections refers to. */
    int connectionsMax(Refusal refusal) {
        return switch (refusal) {
            case CONNECTIONS_OF_ADDRESS -> connectionsPerAddressMax;
            case LEASES_OF_ADDRESS -> leasesPerAddressMax();
            default -> connectionsMax;
        };
    }

    /** Leaves half of all connections to other addresses, unless {@code maxClientCnxns} itself allows more. */
    private int leasesPerAddressMax() {
        long roomMax = connectionsMax > 0 ? Math.max(connectionsPerAddressMax, connectionsMax / 2) : Integer.MAX_VALUE;
        return (int) Math.min(connectionsPerAddressMax * LEASES_PER_CONNECTION, roomMax);
    }

    /** Returns the session timeout for a client that requests {@code wishedMs}. */
    int timeoutMs(int wishedMs) {
        return Math.max(timeoutMsMin, Math.min(timeoutMsMax, wishedMs));
    }
}
