package io.paddock.cluster.history;

/**
 * The outcome of a write.
 *
 * @param fate what the client knows about the write
 * @param error the error code of the reply, or 0
 * @param path the path of the znode; empty unless the write was acknowledged
 * @param zxid the transaction, or 0 if the reply does not contain it
 * @param version the version of the znode after the write, 0 for a deletion, or -1 unless the write was
 *     acknowledged
 * @param answeredNanos when the reply arrived, by the clock of {@link Attempt#calledNanos}
 */
public record AttemptOutcome(Fate fate, int error, String path, long zxid, int version, long answeredNanos) {
    /** The client has received no reply, and may never receive one. */
    public static final AttemptOutcome UNKNOWN = new AttemptOutcome(Fate.UNKNOWN, 0, "", 0, -1, Long.MAX_VALUE);

    /** Returns the outcome of a write that the server confirms now. */
    public static AttemptOutcome acknowledged(String path, long zxid, int version) {
        return new AttemptOutcome(Fate.ACKNOWLEDGED, 0, path, zxid, version, System.nanoTime());
    }

    /** Returns the outcome of a write that the server refuses now with this error code. */
    public static AttemptOutcome refused(int error) {
        return new AttemptOutcome(Fate.REFUSED, error, "", 0, -1, System.nanoTime());
    }
}
