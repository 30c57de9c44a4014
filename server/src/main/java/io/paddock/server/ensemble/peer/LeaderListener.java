package io.paddock.server.ensemble.peer;

import io.paddock.server.ensemble.protocol.LeaseGrant;

/** Receives the events of a connection to the leader. Calls are on the event loop and must not block. */
public interface LeaderListener {

    /** The connection to the leader is open. All unapplied batches must be sent again, in order. */
    void onChannelUp(int leader);

    /** The connection to the leader has ended, or there is another leader. It is unknown which batches arrived. */
    void onChannelDown(int leader);

    /** {@code server} refused a batch because it is not the leader. */
    void onNotLeader(int server);

    /** Receives a lease from the leader. */
    void onLease(LeaseGrant grant);
}
