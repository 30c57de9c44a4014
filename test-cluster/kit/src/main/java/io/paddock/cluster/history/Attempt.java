package io.paddock.cluster.history;

/**
 * One write that a client requested.
 *
 * @param client the client's number
 * @param number the position among this client's attempts, from 0 and without gaps, in the order of the requests
 * @param kind the kind of write
 * @param path the path of the znode, without the sequence number if the znode is sequential
 * @param value the data to write, unique among writes of a kind except {@link WriteKind#COUNTER}; empty for a
 *     deletion
 * @param expectedVersion the version that the write expects, or -1 for any
 * @param calledNanos when the client sent the request, in {@link System#nanoTime} of this process
 * @param outcome the outcome of the write
 */
public record Attempt(
        int client,
        int number,
        WriteKind kind,
        String path,
        String value,
        int expectedVersion,
        long calledNanos,
        AttemptOutcome outcome) {

    /** Returns a copy with this outcome. */
    Attempt ended(AttemptOutcome end) {
        return new Attempt(client, number, kind, path, value, expectedVersion, calledNanos, end);
    }

    /** Returns whether the server confirmed the write. */
    public boolean isAcknowledged() {
        return outcome.fate() == Fate.ACKNOWLEDGED;
    }

    /** Returns whether the write may have taken effect, as far as the client knows. */
    public boolean mayBeDone() {
        return outcome.fate() != Fate.REFUSED;
    }

    @Override
    public String toString() {
        return "client " + client + " attempt " + number + " (" + kind + " " + path + " value " + value + " expecting "
                + expectedVersion + ": " + outcome + ")";
    }
}
