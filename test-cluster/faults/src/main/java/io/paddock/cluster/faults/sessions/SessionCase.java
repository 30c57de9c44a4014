package io.paddock.cluster.faults.sessions;

import io.paddock.cluster.faults.locks.Habit;
import java.util.List;
import java.util.Locale;

/** The things that can happen while clients hold locks. */
public enum SessionCase {
    TREE_CACHE(Strain.LOAD, "a lock holder reads 5,000 uncached znodes at once from a slow disk"),
    PIPELINES(Strain.LOAD, "lock holders have thousands of reads and writes in flight"),
    LONG_LISTINGS(Strain.LOAD, "lock holders list 20,000 children again and again"),
    SLOW_HANDLERS(Strain.LOAD, "lock holders take 3 s for each watch event"),
    READ_FLOOD(Strain.LOAD, "600 clients of one server each have 1,000 reads in flight"),
    BULK_LOAD(Strain.LOAD, "a client writes faster than dataDir can, while the Raft log is fast"),
    STUCK_READER(Strain.LOAD, "a lock holder sends pings, but reads no replies"),
    MASS_DEATH(Strain.LOAD, "500 clients with 20 ephemerals each die at once"),
    SHARED_PAUSE(Strain.PAUSE, "all servers are suspended, three times"),
    NO_QUORUM(Strain.FAULT, "one follower is suspended, and the disks of the others stall"),
    STALLED_DISKS(Strain.FAULT, "all disks stall while a session is due, and then another client dies"),
    MIXED_TICKS(Strain.FAULT, "a follower with three times the tick is cut off"),
    RECURRING_PAUSES(Strain.FAULT, "a client dies at each server, and then each leader is suspended for a moment"),
    RECURRING_STALLS(Strain.FAULT, "the same, but only the leader's disk stalls");

    private final Strain strain;
    private final String meaning;

    /** The disturbances, by the effects that they may have. */
    enum Strain {
        /** It must cause no election, and disconnect no other client. */
        LOAD,
        /** It must cause no election. */
        PAUSE,
        /** It may cause both. */
        FAULT
    }

    SessionCase(Strain strain, String meaning) {
        this.strain = strain;
        this.meaning = meaning;
    }

    /** Returns the name on the command line. */
    public String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the description for the help. */
    public String meaning() {
        return meaning;
    }

    Strain strain() {
        return strain;
    }

    /** Returns whether requests fill the queues of one server, so that its other clients wait too. */
    boolean crowdsServer() {
        return this == READ_FLOOD || this == LONG_LISTINGS;
    }

    /** Returns the habits whose large trees must exist. */
    List<Habit> trees() {
        return switch (this) {
            case TREE_CACHE, STUCK_READER -> List.of(Habit.CACHES_TREE);
            case LONG_LISTINGS -> List.of(Habit.LISTS);
            case BULK_LOAD -> List.of(Habit.LOADS);
            case PIPELINES,
                    SLOW_HANDLERS,
                    READ_FLOOD,
                    MASS_DEATH,
                    SHARED_PAUSE,
                    NO_QUORUM,
                    STALLED_DISKS,
                    MIXED_TICKS,
                    RECURRING_PAUSES,
                    RECURRING_STALLS -> List.of();
        };
    }
}
