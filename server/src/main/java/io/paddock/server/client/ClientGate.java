package io.paddock.server.client;

import io.paddock.budget.MemoryBudget;
import io.paddock.server.client.limit.ActiveLimits;
import io.paddock.server.ensemble.lease.ClientLease;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.request.pipeline.GrowthLimit;
import io.paddock.server.request.pipeline.RequestPath;
import io.paddock.server.request.wire.FourLetterCommand;
import io.paddock.server.request.wire.KeeperExtensions;
import io.paddock.server.security.auth.AccessPolicy;
import io.paddock.session.Owner;
import java.util.Optional;

/** The parts of the server that client connections need. Thread-safe. */
public interface ClientGate {

    /** Returns the request path. */
    RequestPath path();

    /** Returns the limits of connections. */
    ConnectionLimits limits();

    /** Returns the limits that operators have set for users and addresses. */
    ActiveLimits activeLimits();

    /** Returns the number for a new connection. */
    Owner nextOwner();

    /** Returns the id for a new session. */
    long nextSessionId();

    /** Returns whether clients are served: there is a leader, and this server has a lease. */
    boolean isServing();

    /** Returns whether this server has just lost its leader and will probably have a new one in a moment. */
    boolean servesSoon();

    /** Returns how long a connecting client waits for this server to apply what the client has seen. */
    int catchUpMs();

    /** Returns the lease of this server. */
    ClientLease lease();

    /**
     * Returns whether only clients that accept a read-only server are served, because the other servers cannot be
     * reached.
     */
    boolean isReadOnly();

    /** Returns which requests this server's settings refuse. */
    RequestRules rules();

    /** Returns which extensions of ClickHouse's Keeper this server offers. */
    KeeperExtensions keeper();

    /** Returns whether ACLs are off. */
    boolean skipsAcl();

    /** Returns how clients can and must authenticate. */
    AccessPolicy access();

    /** Returns what this server keeps for clients that lack a grant. */
    UngrantedClients ungranted();

    /** Returns the throttles. */
    Traffic traffic();

    /**
     * Replies to a four-letter command through {@link ClientConnection#openReply}.
     *
     * @param argument the argument of {@code stmk}
     */
    void answerFourLetterCommand(FourLetterCommand word, long argument, ClientConnection asking);

    /** Returns the limit for the memory that clients make this server hold. */
    MemoryBudget budget();

    /** Returns the limit that rejects new data while disks are nearly full. */
    GrowthLimit growth();

    /** Returns the counters. */
    ServerStatistics statistics();

    /** Returns the log of refused clients. */
    RefusedClients refusals();

    /** Adds an accepted connection, or returns why there are too many. */
    Optional<Refusal> admit(ClientConnection connection);

    /** Removes a connection. */
    void leave(ClientConnection connection);
}
