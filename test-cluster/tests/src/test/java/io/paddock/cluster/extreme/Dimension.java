package io.paddock.cluster.extreme;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A quantity that a round takes to its limit. */
enum Dimension {
    /** The levels of the tree. */
    DEPTH,
    /** The children of a znode. */
    WIDTH,
    /** The length of names. */
    NAME,
    /** The length of data. */
    DATA,
    /** The entries of ACLs. */
    ACL,
    /** The identities of a connection, which replace {@code auth} in ACLs. */
    IDENTITIES,
    /** The parts of a multi. */
    PARTS,
    /** The clients that send without waiting. */
    IN_FLIGHT,
    /** The ephemerals of a session. */
    EPHEMERALS,
    /** The number of containers. */
    CONTAINERS,
    /** The number of TTL znodes. */
    TTL,
    /** The number of quotas. */
    QUOTAS,
    /** The number of watches, and the events for clients that do not read them. */
    WATCHES,
    /** The number of sessions. They leave no memory for a second dimension. */
    SESSIONS;

    /** Returns each dimension alone, and each pair. */
    static List<Set<Dimension>> aloneAndInPairs() {
        List<Set<Dimension>> all = new ArrayList<>();
        for (Dimension one : values()) {
            for (Dimension other : values()) {
                if (one == other || (one.compareTo(other) < 0 && other != SESSIONS)) {
                    all.add(EnumSet.of(one, other));
                }
            }
        }
        return all;
    }

    /** Parses rounds such as {@code DEPTH+QUOTAS,ACL}. */
    static List<Set<Dimension>> parse(String rounds) {
        return Stream.of(rounds.split(","))
                .<Set<Dimension>>map(round -> EnumSet.copyOf(
                        Stream.of(round.split("\\+")).map(Dimension::valueOf).toList()))
                .toList();
    }
}
