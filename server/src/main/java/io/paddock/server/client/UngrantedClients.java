package io.paddock.server.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.acl.Permission;
import io.paddock.budget.MemoryBudget;
import io.paddock.server.ensemble.protocol.BarSession;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.rules.ClientAccess;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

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
    private final Map<Long, Bar> bars = new LinkedHashMap<>();

    @GuardedBy("this")
    private final Map<Long, Visits> visits = new LinkedHashMap<>();

    @GuardedBy("this")
    private long watchBytes;

    private volatile Consumer<BarSession> announcer = bar -> {};

    private record Bar(BarSession reason, long untilMs) {}

    private record Visits(long firstMs, long lastMs) {}

    UngrantedClients(MemoryBudget budget) {
        this.budget = budget;
    }

    /** Bars a session from this server, for as long as its client needs to try all others. Each resumption would renew the
     * session, and a handshake shows no identity. */
    synchronized void bar(BarSession bar, long nowMs) {
        bars.put(bar.session(), new Bar(bar, nowMs + (long) SERVERS_MAX * (bar.timeoutMs() + GrantCheck.LOGIN_MS)));
        if (bars.size() > SESSIONS_MAX) {
            bars.remove(bars.keySet().iterator().next());
        }
    }

    /** Bars a session from this server, and asks the others to do the same. */
    void barEverywhere(BarSession bar) {
        bar(bar, nowMs());
        announcer.accept(bar);
    }

    /** Sets the function that tells the other servers of a bar. It must not block. */
    public void announceWith(Consumer<BarSession> function) {
        announcer = function;
    }

    /** Returns whether a client may keep an ephemeral. */
    static boolean mayOwn(ClientAccess access, String path) {
        return (access.effectiveOn(path) & (Permission.CREATE | Permission.DELETE)) != 0;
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
        Bar bar = bars.get(session);
        return bar != null && nowMs - bar.untilMs() < 0;
    }

    /** Admits the sessions again whose clients have got back what they lacked. */
    synchronized void review(AccessControl control) {
        long nowMs = nowMs();
        bars.values().removeIf(bar -> nowMs - bar.untilMs() >= 0 || !isLacking(bar.reason(), control));
    }

    private static boolean isLacking(BarSession bar, AccessControl control) {
        ClientAccess access = control.of(bar.identities());
        return control.isLoggedOut(bar.identities())
                || (access.isEnforced() && access.isStranger())
                || (!bar.ephemeral().isEmpty() && !mayOwn(access, bar.ephemeral()));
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
