package io.paddock.server.ensemble.peer;

import io.paddock.server.ensemble.protocol.ChangeAnswer;
import io.paddock.server.ensemble.protocol.ChangeRequest;
import io.paddock.server.ensemble.protocol.LeaseGrant;
import io.paddock.server.ensemble.protocol.LeaseRequest;
import io.paddock.server.ensemble.protocol.MembershipStatus;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.Responder;
import java.util.Optional;
import java.util.function.Supplier;

/** Processes messages from other servers. Unless stated otherwise, calls are on the event loop and must not block. */
public interface PeerHandler extends Responder, LeaderListener {

    /**
     * Receives a batch. Batches of one connection arrive in the order in which they were sent. The array belongs to
     * this method.
     *
     * @return whether this server is the leader and took the batch; if not, the sender is notified
     */
    boolean onBatch(int server, byte[] batch);

    /** Returns the size of the longest batch that {@link #onBatch} may get. */
    default int batchBytesMax() {
        return Integer.MAX_VALUE;
    }

    /** Receives the sessions that {@code server} has heard from, and returns its lease if this server may grant one. */
    Optional<LeaseGrant> onLeaseRequest(int server, LeaseRequest request);

    /** Returns the status of {@code server} in this server's ensemble. */
    MembershipStatus standing(int server);

    /**
     * Changes the members on request of {@code server}. Runs in its own thread and returns the reply when it is done,
     * which may take long.
     */
    ChangeAnswer onChangeRequest(int server, ChangeRequest request);

    /** This server has had no leader for some seconds. The log names the servers that do not answer. */
    void onWaiting();

    /** Offers the servers that this one waits for while it has no leader, as a clause that is empty otherwise. */
    default void findMissingServersWith(Supplier<String> source) {}

    /** Returns this server's status for another server. Does not block. */
    PeerStatus status();
}
