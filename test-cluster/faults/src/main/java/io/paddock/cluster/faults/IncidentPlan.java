package io.paddock.cluster.faults;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The faults of one {@link Incident}.
 *
 * @param loss the data that the victims lose
 * @param resizing when the membership changes
 * @param circumstances the further faults
 */
record IncidentPlan(Loss loss, Resizing resizing, Set<Circumstance> circumstances) {
    /** An old copy is twice as likely, because only then do the servers recover without an operator. */
    private static final List<Loss> OF_DISASTERS =
            List.of(Loss.OLD_COPY, Loss.OLD_COPY, Loss.WIPED_DISK, Loss.LOST_LOG);

    /** The kinds of lost data. */
    enum Loss {
        WIPED_DISK,
        OLD_COPY,
        LOST_STORE,
        LOST_STORE_AND_CHECKPOINTS,
        LOST_LOG,
        CORRUPT_LOG
    }

    /** The ensemble shrinks, and grows to its full size again. */
    enum Resizing {
        /** The membership does not change. */
        SAME_SIZE,
        /** The first victim stays, and the ensemble has grown before the loss. */
        GROWN,
        /** The victim stays, and the ensemble grows after the recovery. */
        SHRUNK,
        /** The victim is removed, and the ensemble grows during the recovery. */
        GROWING
    }

    /** Half of the incidents have each of these. */
    enum Circumstance {
        /** The first victim is server 1, which is always a founder. */
        FOUNDER,
        /** The observers are victims too, and so are as many voters as a full ensemble can spare. */
        SEVERAL,
        /** The ensemble shrinks as far as it can: to one voter, or to two if one of them then loses its data. */
        SMALLEST,
        /** The files list only the voters of the small ensemble. */
        OUTDATED_FILES,
        /** A line names a server of a second ensemble. */
        MISTYPED_LINE,
        /** The recovery begins over slow links. */
        SLOW_LINKS,
        /** The first victim is killed when it has noticed the loss. */
        EARLY_KILL,
        /** The first victim is killed while it catches up. */
        LATE_KILL,
        /** The leader is killed while the victims catch up. */
        LEADER_KILL
    }

    /** Copies the set. */
    IncidentPlan {
        circumstances = Set.copyOf(circumstances);
    }

    /** Draws the plan of a fault that {@link FaultKind#isIncident is an incident}. */
    static IncidentPlan of(Fault fault) {
        SplittableRandom random = new SplittableRandom(fault.choice());
        boolean isDisaster = fault.kind() == FaultKind.DISASTER;
        List<Loss> losses = isDisaster ? OF_DISASTERS : List.of(Loss.values());
        List<Resizing> resizings =
                isDisaster ? List.of(Resizing.SAME_SIZE, Resizing.GROWN) : List.of(Resizing.values());
        Set<Circumstance> circumstances = EnumSet.allOf(Circumstance.class);
        circumstances.removeIf(any -> random.nextBoolean());
        return new IncidentPlan(
                losses.get(random.nextInt(losses.size())),
                resizings.get(random.nextInt(resizings.size())),
                circumstances);
    }

    boolean has(Circumstance circumstance) {
        return circumstances.contains(circumstance);
    }

    /** Returns the words in the progress line. */
    String title() {
        return Stream.<Enum<?>>concat(
                        Stream.of(loss, resizing), circumstances.stream().sorted())
                .map(part -> part.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .collect(Collectors.joining(" "));
    }
}
