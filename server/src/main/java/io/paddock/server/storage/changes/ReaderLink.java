package io.paddock.server.storage.changes;

/** The connection to a reader. Thread-safe. */
public interface ReaderLink {

    /**
     * Sends bytes from {@code offset} on, which nobody may change, after all earlier ones.
     *
     * @param then runs once they are sent, or the connection has ended; must be quick
     */
    void send(byte[] bytes, int offset, Runnable then);

    /** Closes the connection after everything was sent. */
    void finish();

    /** Closes the connection at once. */
    void abort();
}
