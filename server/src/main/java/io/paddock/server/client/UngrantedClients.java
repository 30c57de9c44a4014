package io.paddock.server.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.budget.MemoryBudget;
import java.util.LinkedHashSet;
import java.util.Set;

/** The barred sessions and withheld watches of clients that lack a grant. Both have a limit for all clients together. Thread-safe. */
public final class UngrantedClients {
    private static final int SESSIONS_MAX = 10_000;

    /** Withheld watches may take this part of the memory for clients. */
    private static final int WATCHES_IN_BUDGET = 8;

    private final MemoryBudget budget;

    @GuardedBy("this")
    private final Set<Long> barred = new LinkedHashSet<>();

    @GuardedBy("this")
    private long watchBytes;

    UngrantedClients(MemoryBudget budget) {
        this.budget = budget;
    }

    /** Bars a session from this server. Each resumption would renew it, and a handshake shows no identity. */
    synchronized void bar(long session) {
        barred.add(session);
        if (barred.size() > SESSIONS_MAX) {
            barred.remove(barred.iterator().next());
        }
    }

    synchronized boolean isBarred(long session) {
        return barred.contains(session);
    }

    /** Admits all sessions again, because the rules have changed. */
    synchronized void unbarAll() {
        barred.clear();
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
