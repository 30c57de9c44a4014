package io.paddock.server.client;

import io.paddock.server.client.limit.ActiveLimits;
import io.paddock.server.ensemble.lease.ClientLease;
import io.paddock.server.ensemble.lease.LeaseRule;
import io.paddock.server.ensemble.replica.ConnectedClients;
import io.paddock.server.process.SocketBudget;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** All connections of clients to this server, counted by address. Any thread. */
public final class ConnectionTable implements ConnectedClients {

    private final ConnectionLimits limits;
    private final SocketBudget sockets;
    private final Set<ClientConnection> connections = ConcurrentHashMap.newKeySet();
    private final AtomicInteger count = new AtomicInteger();
    private final Map<String, Integer> byAddress = new ConcurrentHashMap<>();
    private final Map<String, Integer> leasesByAddress = new ConcurrentHashMap<>();
    private volatile ActiveLimits activeLimits = ActiveLimits.NONE;

    /** An empty table that admits as many connections as {@code limits} and {@code sockets} allow. */
    public ConnectionTable(ConnectionLimits limits, SocketBudget sockets) {
        this.sockets = sockets;
        this.limits = limits;
    }

    /** The limits of all connections and of each. */
    public ConnectionLimits limits() {
        return limits;
    }

    /** The limits that operators have set for users and addresses. */
    public ActiveLimits activeLimits() {
        return activeLimits;
    }

    /** Replaces those limits. Disconnects blocked clients, which would otherwise get events until their next request. */
    public void enforce(ActiveLimits active) {
        activeLimits = active;
        for (ClientConnection connection : connections) {
            if (active.paceOf(connection.pipeline().identities())
                    .filter(pace -> pace.limit().isBlock())
                    .isPresent()) {
                connection.sendAway("an operator has blocked the client", false);
            }
        }
    }

    /** Adds a connection, or returns the reason why it is refused. */
    public Optional<Refusal> add(ClientConnection connection) {
        int max = limits.connectionsMax();
        Refusal ofAddress = connection.isLease() ? Refusal.LEASES_OF_ADDRESS : Refusal.CONNECTIONS_OF_ADDRESS;
        int perAddressMax = limits.connectionsMax(ofAddress);
        if ((count.incrementAndGet() > max && max > 0) || !sockets.takeForClient()) {
            count.decrementAndGet();
            return Optional.of(Refusal.CONNECTIONS);
        }
        boolean[] isAdmitted = new boolean[1];
        countsLike(connection).compute(connection.address(), (address, known) -> {
            int before = known == null ? 0 : known;
            isAdmitted[0] = perAddressMax == 0 || before < perAddressMax;
            if (isAdmitted[0]) {
                connections.add(connection);
                return before + 1;
            }
            return known;
        });
        if (!isAdmitted[0]) {
            sockets.releaseOfClient();
            count.decrementAndGet();
            return Optional.of(ofAddress);
        }
        return Optional.empty();
    }

    private Map<String, Integer> countsLike(ClientConnection connection) {
        return connection.isLease() ? leasesByAddress : byAddress;
    }

    /** Removes a connection, if it was added. */
    public void remove(ClientConnection connection) {
        if (connections.remove(connection)) {
            sockets.releaseOfClient();
            count.decrementAndGet();
            countsLike(connection)
                    .computeIfPresent(connection.address(), (address, known) -> known == 1 ? null : known - 1);
        }
    }

    @Override
    public boolean isEmpty() {
        return count.get() == 0;
    }

    /** A live view of all connections. */
    public Collection<ClientConnection> all() {
        return connections;
    }

    /** Returns the connections of a session. There are two for a moment when its client reconnects. */
    public List<ClientConnection> ofSession(long sessionId) {
        return connections.stream()
                .filter(connection -> sessionId != 0 && connection.pipeline().sessionId() == sessionId)
                .toList();
    }

    /** Closes connections that were silent for their session time-out: without a leader, their sessions do not expire. */
    public void closeSilent() {
        long now = System.nanoTime();
        for (ClientConnection connection : connections) {
            long silentMs =
                    TimeUnit.NANOSECONDS.toMillis(now - connection.pipeline().lastHeardNanos());
            if (connection.pipeline().timeoutMs() > 0
                    && silentMs > connection.pipeline().timeoutMs()) {
                connection.closeAfterFlush("the client was silent for " + silentMs + " ms");
            }
        }
    }

    @Override
    public void sendAllAway(String reason) {
        connections.forEach(connection -> connection.sendAway(reason, false));
    }

    /** Closes a random share of the connections with a session, and returns their number. The sessions stay. */
    public int shed(int percentage) {
        // The connections of HTTP callers are inside this process, have no port, and cannot move.
        List<ClientConnection> movable = connections.stream()
                .filter(connection -> connection.pipeline().sessionId() != 0)
                .filter(connection ->
                        connection.remoteAddress() instanceof InetSocketAddress address && address.getPort() != 0)
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(movable);
        int shed = (int) Math.round(movable.size() * (double) percentage / 100);
        movable.subList(0, shed).forEach(connection -> connection.sendAway("an operator sheds connections", false));
        return shed;
    }

    /** Closes the connections from before read-only mode. Readers may connect as soon as it has begun. */
    void sendWritersAway(String reason) {
        connections.forEach(connection -> connection.sendAway(reason, true));
    }

    /** Closes the connections for which the lease has lapsed, except those of read-only mode. */
    void sendAwayLapsed(ClientLease lease) {
        for (ClientConnection connection : connections) {
            int timeoutMs = connection.pipeline().timeoutMs();
            // A handshake that has not asked for its session yet ends by itself.
            if (connection.pipeline().sessionId() != 0
                    && lease.standing(timeoutMs > 0 ? timeoutMs : LeaseRule.ANY_TIMEOUT) == LeaseRule.Standing.LAPSED) {
                connection.endLapsed();
            }
        }
    }
}
