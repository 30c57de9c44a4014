package io.paddock.raft.adversary;

import io.paddock.raft.LogPosition;
import io.paddock.server.ensemble.admission.ClusterId;

/** A server's state: its position in the log, its cluster ID, and the checksum of all applied entries. */
record Store(LogPosition position, long clusterId, long checksum) {

    static final Store EMPTY = new Store(LogPosition.START, ClusterId.NONE, 0);

    Store with(long term, long index, Entry entry) {
        return new Store(
                new LogPosition(term, index),
                Math.max(clusterId, entry.clusterId()),
                (checksum ^ entry.number()) * 0x9e3779b97f4a7c15L + index);
    }

    String asText() {
        return position.term() + " " + position.index() + " " + clusterId + " " + checksum;
    }

    static Store parse(String text) {
        String[] parts = text.split(" ", -1);
        return new Store(
                new LogPosition(Long.parseLong(parts[0]), Long.parseLong(parts[1])),
                Long.parseLong(parts[2]),
                Long.parseLong(parts[3]));
    }
}
