package io.paddock.server.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.budget.MemoryBudget;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The barred sessions and withheld watches of clients that lack a grant. Both have a limit for all clients together. Thread-safe. */
public final class UngrantedClients {
    private static final int SESSIONS_MAX = 10_000;

    /** A client that visits this many servers in turn returns to each within as many timeouts. */
    private static final int VISIT_TIMEOUTS = 5;

    /** A larger ensemble is rare. */
    private static final int SERVERS_MAX = 9;

    /** Withheld watches may take this part of the memory for clients. */
    private static final int WATCHES_IN_BUDGET = 8;

    private final MemoryBudget budget;

    @GuardedBy("this")
    private final Map<Long, Long> barredUntilMs = new LinkedHashMap<>();

    @GuardedBy("this")
    private final Map<Long, Visits> visits = new LinkedHashMap<>();

    @GuardedBy("this")
    private long watchBytes;

    private record Visits(long firstMs, long lastMs) {}

    UngrantedClients(MemoryBudget budget) {
        this.budget = budget;
    }

    /** Bars a session from this server, for as long as its client needs to try all others. Each resumption would renew the
     * session, and a handshake shows no identity. */
    synchronized void bar(long session, int timeoutMs, long nowMs) {
        barredUntilMs.put(session, nowMs + (long) SERVERS_MAX * (timeoutMs + GrantCheck.LOGIN_MS));
        if (barredUntilMs.size() > SESSIONS_MAX) {
            barredUntilMs.remove(barredUntilMs.keySet().iterator().next());
        }
    }

    /**
     * Records that a connection of a session has ended without a grant. Returns whether the session has had none here for
     * its timeout, so that only such resumptions keep it alive.
     */
    synchronized boolean hasLingered(long session, int timeoutMs, long nowMs) {
        Visits earlier = visits.remove(session);
        // After a longer pause, the session has lived through a connection with a grant at another server.
        long firstMs = earlier == null || nowMs - earlier.lastMs() > (long) VISIT_TIMEOUTS * timeoutMs
                ? nowMs
                : earlier.firstMs();
        visits.put(session, new Visits(firstMs, nowMs));
        if (visits.size() > SESSIONS_MAX) {
            visits.remove(visits.keySet().iterator().next());
        }
        return nowMs - firstMs >= timeoutMs;
    }

    /** Returns the time for these methods. */
    static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Records that a session has a grant. */
    synchronized void granted(long session) {
        visits.remove(session);
    }

    synchronized boolean isBarred(long session, long nowMs) {
        return nowMs - barredUntilMs.getOrDefault(session, nowMs) < 0;
    }

    /** Admits all sessions again, because the rules have changed. */
    synchronized void unbarAll() {
        barredUntilMs.clear();
        visits.clear();
    }

    /** Reserves memory for withheld watches. Returns false if there is none. */
    boolean reserve(long bytes) {
        synchronized (this) {
            if (watchBytes + bytes > budget.bytesMax() / WATCHES_IN_BUDGET) {
                return false;
            }
            watchBytes += bytes;
        }
        budget.addLasting(bytes);
        return true;
    }

    void release(long bytes) {
        synchronized (this) {
            watchBytes -= bytes;
        }
        budget.addLasting(-bytes);
    }
}
