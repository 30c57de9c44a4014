package io.paddock.cluster.faults.check;

import io.paddock.cluster.history.Fate;
import java.util.List;

/**
 * One request of a client on one or more registers. A request on several registers is one transaction, or one atomic
 * read.
 *
 * @param client the client's number
 * @param kind the kind of request
 * @param expectedVersion the version that a write expects, or -1 for any
 * @param calledNanos when the client sent the request, or the {@code sync} before it
 * @param answeredNanos when the reply arrived; {@link Long#MAX_VALUE} without a reply
 * @param fate the outcome of the request
 * @param seen the registers
 */
public record RegisterOperation(
        int client, Kind kind, int expectedVersion, long calledNanos, long answeredNanos, Fate fate, List<Seen> seen) {
    /** Copies the list. */
    public RegisterOperation {
        seen = List.copyOf(seen);
    }

    /** The kinds of requests. */
    public enum Kind {
        /** Changes registers. */
        WRITE,
        /** Reads registers. It may return an older state than another client has seen. */
        READ,
        /** Reads registers after a {@code sync}, so it must return every write that was acknowledged before. */
        SYNCED_READ
    }

    /** Returns the same request as one that must show all acknowledged writes, unless it is a write. */
    public RegisterOperation asSynced() {
        Kind synced = kind == Kind.WRITE ? Kind.WRITE : Kind.SYNCED_READ;
        return new RegisterOperation(client, synced, expectedVersion, calledNanos, answeredNanos, fate, seen);
    }

    /** Returns the same request as one that may show an older state, unless it is a write. */
    public RegisterOperation asUnsynced() {
        Kind plain = kind == Kind.WRITE ? Kind.WRITE : Kind.READ;
        return new RegisterOperation(client, plain, expectedVersion, calledNanos, answeredNanos, fate, seen);
    }

    /** Returns whether the request succeeded. */
    public boolean isAcknowledged() {
        return fate == Fate.ACKNOWLEDGED;
    }

    /** Returns the highest zxid in the reply. */
    long newestZxid() {
        return seen.stream().mapToLong(Seen::zxid).max().orElse(0);
    }
}
