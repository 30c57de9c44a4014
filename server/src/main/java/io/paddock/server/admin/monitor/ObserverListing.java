package io.paddock.server.admin.monitor;

import io.paddock.server.config.EnsembleMember;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The answer to the command {@code observers}. Raft entries stand for ZooKeeper's packets. Thread-safe. */
final class ObserverListing {
    /** Raft has no single connection to an observer, of which ZooKeeper reports these. */
    private static final List<String> UNMEASURED =
            List.of("established", "queued_packets_size", "packets_received", "requests");

    private final ServerStatus status;
    private volatile Map<Integer, Long> indexesAtReset = Map.of();

    ObserverListing(ServerStatus status) {
        this.status = status;
    }

    void reset() {
        indexesAtReset = status.observerIndexes();
    }

    Map<String, Object> fields() {
        long zxid = status.lastZxid();
        ServerStatus.RaftStatus raft = status.raft();
        Map<Integer, Long> indexes = status.observerIndexes();
        List<Map<String, Object>> observers = new ArrayList<>();
        for (EnsembleMember member : status.members()) {
            Long index = indexes.get(member.id());
            if (index != null) {
                Map<String, Object> observer = new LinkedHashMap<>();
                observer.put("remote_socket_address", member.raftAddress().toString());
                observer.put("sid", member.id());
                observer.put("queued_packets", Math.max(0, raft.logEndIndex() - index));
                observer.put("packets_sent", Math.max(0, index - indexesAtReset.getOrDefault(member.id(), 0L)));
                observer.put("last_zxid", index >= raft.commitIndex() ? zxid : -1);
                UNMEASURED.forEach(name -> observer.put(name, -1));
                observers.add(observer);
            }
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("synced_observers", observers.size());
        fields.put("observers", observers);
        return fields;
    }
}
