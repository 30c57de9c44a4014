package io.paddock.cluster.bench.crowd;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;

/**
 * The state of a number of sessions.
 *
 * @param waiting the live sessions that lack a connection or a reply
 * @param expired the sessions that a server has declared expired
 * @param watches the watches of live sessions that have not fired
 * @param events the watches that have fired so far
 * @param faults the error replies and the events without a watch so far
 * @param reconnects how often a server has resumed a session so far
 */
public record Census(int waiting, int expired, int watches, int events, int faults, int reconnects) {
    static final Census EMPTY = new Census(0, 0, 0, 0, 0, 0);

    Census plus(Census other) {
        return new Census(
                waiting + other.waiting,
                expired + other.expired,
                watches + other.watches,
                events + other.events,
                faults + other.faults,
                reconnects + other.reconnects);
    }

    void writeTo(DataOutputStream out) throws IOException {
        for (int count : List.of(waiting, expired, watches, events, faults, reconnects)) {
            out.writeInt(count);
        }
        out.flush();
    }

    static Census readFrom(DataInputStream in) throws IOException {
        return new Census(in.readInt(), in.readInt(), in.readInt(), in.readInt(), in.readInt(), in.readInt());
    }
}
