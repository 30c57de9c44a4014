package io.paddock.cluster.history;

/** The outcome of a write, as far as its client knows. */
public enum Fate {
    /** The server confirmed the write. */
    ACKNOWLEDGED,
    /** The server refused the write. */
    REFUSED,
    /** The client received no reply. The write took effect once or not at all. */
    UNKNOWN
}
