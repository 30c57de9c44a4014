package io.paddock.server.migration;

import java.util.Comparator;

/** An attempt of one server to make the others adopt a state. */
record Ballot(long number, int server) implements Comparable<Ballot> {

    /** Precedes every attempt. */
    static final Ballot NONE = new Ballot(0, -1);

    @Override
    public int compareTo(Ballot other) {
        return Comparator.comparingLong(Ballot::number)
                .thenComparingInt(Ballot::server)
                .compare(this, other);
    }
}
