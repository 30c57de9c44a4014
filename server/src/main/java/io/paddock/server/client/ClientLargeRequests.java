package io.paddock.server.client;

import java.util.concurrent.atomic.AtomicLong;

/** The large requests of a client that are in progress. Thread-safe. */
final class ClientLargeRequests {

    private final LargeRequests all;
    private final AtomicLong bytes = new AtomicLong();

    /** @param all the large requests of all clients */
    ClientLargeRequests(LargeRequests all) {
        this.all = all;
    }

    /** Returns whether a request of this length may be read. A large one is refused before its bytes are stored. */
    boolean hasRoom(int length) {
        if (!all.isLarge(length) || all.hasRoom(length)) {
            return true;
        }
        all.refuse();
        return false;
    }

    /** Adds a request. Returns false if the large requests exceed their limit. */
    boolean admit(int length) {
        if (!all.isLarge(length)) {
            return true;
        }
        if (!all.admit(length)) {
            return false;
        }
        bytes.addAndGet(length);
        return true;
    }

    /** Called when a request was answered. */
    void answered(int length) {
        if (all.isLarge(length)) {
            bytes.addAndGet(-length);
            all.done(length);
        }
    }

    /** Called when no more requests will be answered. */
    void close() {
        all.done(bytes.getAndSet(0));
    }
}
