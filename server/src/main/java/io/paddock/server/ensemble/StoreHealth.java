package io.paddock.server.ensemble;

import java.io.IOException;

/** Knows whether the store of this server is corrupt. Thread-safe. */
public interface StoreHealth {
    /** Returns whether corruption is known. Does not block. */
    boolean isCorrupt();

    /** Reads the whole store, and records any corruption. */
    void verify() throws IOException;
}
