package io.paddock.raft.transport;

import io.paddock.ratis.protocol.RaftPeerId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The servers that send their log to this one, with the newest connection of each. Usually this is only the leader.
 * Thread-safe.
 *
 * <p>A server opens another connection only after giving up the previous one, so older connections do not matter.
 */
final class Senders<C> {

    private final Map<RaftPeerId, C> newest = new ConcurrentHashMap<>();

    /** Called for each request, because after a pause this server may read an abandoned connection last. */
    void sentBy(RaftPeerId sender, C connection) {
        if (!connection.equals(newest.get(sender))) {
            newest.put(sender, connection);
        }
    }

    /** Called when a connection has ended. Returns the server whose newest connection it was, if any. */
    Optional<RaftPeerId> ended(C connection) {
        return newest.entrySet().stream()
                .filter(entry -> entry.getValue().equals(connection))
                .map(Map.Entry::getKey)
                .findFirst()
                .filter(sender -> newest.remove(sender, connection));
    }

    boolean isConnected(RaftPeerId sender) {
        return newest.containsKey(sender);
    }

    Optional<C> connectionOf(RaftPeerId sender) {
        return Optional.ofNullable(newest.get(sender));
    }
}
