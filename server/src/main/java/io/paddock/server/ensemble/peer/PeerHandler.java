package io.paddock.server.ensemble.peer;

import io.paddock.server.ensemble.protocol.ChangeAnswer;
import io.paddock.server.ensemble.protocol.ChangeRequest;
import io.paddock.server.ensemble.protocol.MembershipStatus;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.Responder;
import io.paddock.server.ensemble.protocol.SessionReport;

/** Processes messages from other servers. Unless stated otherwise, calls are on the event loop and must not block. */
public interface PeerHandler extends Responder {

    /**
     * Receives a batch. Batches of one connection arrive in the order in which they were sent. The array belongs to
     * this method.
     *
     * @return whether this server is the leader and took the batch; if not, the sender is notified
     */
    boolean onBatch(int server, byte[] batch);

    /** Receives the sessions that {@code server} has heard from. */
    void onSessionReport(int server, SessionReport report);

    /** The connection to the leader is open. All unapplied batches must be sent again, in order. */
    void onChannelUp(int leader);

    /** The connection to the leader has ended, or there is another leader. It is unknown which batches arrived. */
    void onChannelDown(int leader);

    /** {@code server} refused a batch because it is not the leader. */
    void onNotLeader(int server);

    /** Returns the status of {@code server} in this server's ensemble. */
    MembershipStatus standing(int server);

    /**
     * Changes the members on request of {@code server}. Runs in its own thread and returns the reply when it is done,
     * which may take long.
     */
    ChangeAnswer onChangeRequest(int server, ChangeRequest request);

    /** This server has had no leader for some seconds. The log names the servers that do not answer. */
    void onWaiting();

    /** Returns this server's status for another server. Does not block. */
    PeerStatus status();
}
