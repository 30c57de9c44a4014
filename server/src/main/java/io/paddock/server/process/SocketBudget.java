package io.paddock.server.process;

import com.google.errorprone.annotations.concurrent.GuardedBy;

/**
 * The file descriptors that connections of clients and of HTTP share, so that together they leave enough for log and
 * store. Neither kind can lock out the other. Thread-safe.
 */
public final class SocketBudget {

    /** So many HTTP connections come from the reserve, so that probes and metrics work while clients use all others. */
    static final int HTTP_RESERVED = 16;

    private final int max;
    private final IdleConnections idleHttp = new IdleConnections();

    @GuardedBy("this")
    private int clients;

    @GuardedBy("this")
    private int http;

    /** @param max see {@link ProcessLimits#connectionsMax} */
    public SocketBudget(int max) {
        this.max = max;
    }

    /** Takes a descriptor for a client. Returns false if there is none. */
    public synchronized boolean takeForClient() {
        boolean hasRoom = used() < max;
        clients += hasRoom ? 1 : 0;
        return hasRoom;
    }

    /** Returns what {@link #takeForClient} took. */
    public synchronized void releaseOfClient() {
        clients--;
    }

    /** Takes a descriptor for HTTP, which leaves a quarter to clients. Returns false if there is none. */
    public synchronized boolean takeForHttp() {
        boolean hasRoom = http < HTTP_RESERVED || (used() < max && http < max - max / 4);
        http += hasRoom ? 1 : 0;
        return hasRoom;
    }

    /** Returns the idle connections of all HTTP ports. */
    public IdleConnections idleHttp() {
        return idleHttp;
    }

    /** Returns what {@link #takeForHttp} took. */
    public synchronized void releaseOfHttp() {
        http--;
    }

    @GuardedBy("this")
    private int used() {
        return clients + Math.max(0, http - HTTP_RESERVED);
    }
}
