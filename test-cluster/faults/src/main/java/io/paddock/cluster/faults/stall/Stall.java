package io.paddock.cluster.faults.stall;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A planned stall.
 *
 * @param kind what it stops
 * @param threads a part of the name of the threads to draw from
 * @param role the role of the sick server
 * @param manner how the stall goes on
 * @param load what the clients do
 * @param companion what else happens during the stall
 * @param length how long it lasts at least
 * @param choice a random number that determines everything else
 */
public record Stall(
        StallKind kind,
        String threads,
        Role role,
        Manner manner,
        Load load,
        Companion companion,
        Length length,
        long choice) {
    /** The roles of a server. */
    public enum Role {
        LEADER,
        FOLLOWER,
        OBSERVER
    }

    /** The ways in which a stall goes on. */
    public enum Manner {
        /** Without a break. */
        STOP,
        /** With several short breaks in each second. */
        SLOW,
        /** With a break every few seconds. */
        FLAP,
        /** For one and a half ticks in every two. */
        PULSE
    }

    /** The work of the clients. */
    public enum Load {
        /** One sound server gets one write. */
        IDLE,
        /** All servers get small writes. */
        SMALL,
        /** One sound server gets large writes too. */
        LARGE
    }

    /** The events that coincide with a stall. */
    public enum Companion {
        /** Nothing else happens. */
        ALONE,
        /** An operator moves the leadership to a sound server. */
        HANDOVER,
        /** A sound server restarts. */
        RESTART,
        /** A server that has fallen behind needs a snapshot. */
        SNAPSHOT,
        /** The sick server is killed. Only for a name server, without which no server can restart. */
        DEATH
    }

    /** The least durations of a stall. */
    public enum Length {
        /** Longer than the promised pause. */
        BRIEF(2.5),
        /** Longer than the shortest session of the test. */
        LONG(5),
        /** Twice as long as the longest session of a lock holder at the sick server. */
        LASTING(10);

        private final double ticks;

        Length(double ticks) {
            this.ticks = ticks;
        }

        double ticks() {
            return ticks;
        }
    }

    /** Returns a constant as the command line spells it. */
    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    Stall withThreads(String name) {
        return new Stall(kind, name, role, manner, load, companion, length, choice);
    }

    /** Returns the {@link StallPattern} that selects such a stall. */
    public String title() {
        return kind.title()
                + (threads.isEmpty() ? "" : "=" + threads)
                + Stream.<Enum<?>>of(role, manner, load, companion, length)
                        .map(constant -> ":" + word(constant))
                        .collect(Collectors.joining());
    }
}
