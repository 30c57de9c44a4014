package io.paddock.raft.adversary;

import io.paddock.raft.LogPosition;

/**
 * A server's state: its position in the log, the number of applied entries, and their checksum.
 */
record Store(LogPosition position, long count, long checksum) {

    static final Store EMPTY = new Store(LogPosition.START, 0, 0);

    Store with(long term, long index, int number) {
        return new Store(new LogPosition(term, index), count + 1, (checksum ^ number) * 0x9e3779b97f4a7c15L + index);
    }

    String asText() {
        return position.term() + " " + position.index() + " " + count + " " + checksum;
    }

    static Store parse(String text) {
        String[] parts = text.split(" ", -1);
        return new Store(
                new LogPosition(Long.parseLong(parts[0]), Long.parseLong(parts[1])),
                Long.parseLong(parts[2]),
                Long.parseLong(parts[3]));
    }
}
