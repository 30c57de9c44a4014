package io.paddock.server.http.api;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * Limits the requests of one kind that run at the same time, and so their memory. One caller gets only a part of the turns,
 * and the other requests of that caller wait behind its own, so it cannot keep another caller waiting. Thread-safe.
 */
final class Turns {
    private final Semaphore all;
    private final int ofCallerMax;

    /** Has only the callers with a request that runs or waits. */
    private final Map<Caller, Share> shares = new ConcurrentHashMap<>();

    /** @param requests the number of the caller's requests that run or wait */
    private record Share(Semaphore turns, int requests) {}

    Turns(int max, int ofCallerMax) {
        this.all = new Semaphore(max, true);
        this.ofCallerMax = ofCallerMax;
    }

    /** Waits for a turn, in the order of arrival. The same caller must {@link #leave} it. */
    void take(Caller caller) throws InterruptedException {
        Share share = shares.compute(
                caller,
                (_, known) -> known == null
                        ? new Share(new Semaphore(ofCallerMax, true), 1)
                        : new Share(known.turns(), known.requests() + 1));
        boolean hasOwn = false;
        try {
            share.turns().acquire();
            hasOwn = true;
            all.acquire();
        } catch (InterruptedException stopping) {
            if (hasOwn) {
                share.turns().release();
            }
            forget(caller);
            throw stopping;
        }
    }

    void leave(Caller caller) {
        all.release();
        shares.get(caller).turns().release();
        forget(caller);
    }

    private void forget(Caller caller) {
        shares.computeIfPresent(
                caller, (_, known) -> known.requests() == 1 ? null : new Share(known.turns(), known.requests() - 1));
    }
}
