package io.paddock.cluster.faults.stall;

import io.paddock.cluster.faults.stall.Stall.Companion;
import io.paddock.cluster.faults.stall.Stall.Length;
import io.paddock.cluster.faults.stall.Stall.Load;
import io.paddock.cluster.faults.stall.Stall.Manner;
import io.paddock.cluster.faults.stall.Stall.Role;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** Some properties of a stall, such as {@code volume:leader:idle}. The seed draws the others. Immutable. */
public final class StallPattern {
    private static final String ANY = "any";

    private static final List<List<? extends Enum<?>>> PROPERTIES = List.of(
            List.of(Role.values()),
            List.of(Manner.values()),
            List.of(Load.values()),
            List.of(Companion.values()),
            List.of(Length.values()));

    private final String text;
    private final Optional<StallKind> kind;
    private final String threads;
    private final List<String> words;

    /** @throws IllegalArgumentException if the text is invalid */
    public StallPattern(String text) {
        List<String> parts = List.of(text.split(":", -1));
        String[] first = parts.get(0).split("=", 2);
        this.text = text;
        this.kind = Arrays.stream(StallKind.values())
                .filter(each -> each.title().equals(first[0]))
                .findFirst();
        this.threads = first.length > 1 ? first[1] : "";
        this.words = parts.subList(1, parts.size());
        if (kind.isEmpty() && !first[0].equals(ANY)) {
            throw new IllegalArgumentException("unknown stall '" + first[0] + "'");
        }
        if (first.length > 1 && kind.filter(StallKind::stopsThreads).isEmpty()) {
            throw new IllegalArgumentException("only thread and pool take a name, not '" + first[0] + "'");
        }
        if (PROPERTIES.stream().filter(values -> given(values).isPresent()).count() != words.size()) {
            throw new IllegalArgumentException("'" + text + "' has an unknown word, or two for one property");
        }
        if (has(Companion.DEATH) && kind.filter(StallKind::stopsNames).isEmpty()) {
            throw new IllegalArgumentException("only a name server goes with death, not '" + first[0] + "'");
        }
    }

    /** Returns the words for each property, for the help text. */
    public static List<String> properties() {
        return PROPERTIES.stream()
                .map(values -> values.stream().map(Stall::word).collect(Collectors.joining(", ")))
                .toList();
    }

    /** Returns whether the ensemble must have an observer. */
    public boolean needsObserver() {
        return has(Role.OBSERVER);
    }

    private boolean has(Enum<?> value) {
        return words.contains(Stall.word(value));
    }

    private <T extends Enum<?>> Optional<T> given(List<T> values) {
        return values.stream().filter(this::has).findFirst();
    }

    /** Draws a stall for an ensemble with this number of observers. */
    public Stall draw(SplittableRandom random, int observers) {
        StallKind drawnKind = kind.orElse(any(StallKind.weighted(), random));
        List<Role> roles = observers > 0
                ? List.of(Role.LEADER, Role.LEADER, Role.FOLLOWER, Role.OBSERVER)
                : List.of(Role.LEADER, Role.LEADER, Role.FOLLOWER);
        List<Manner> manners = drawnKind == StallKind.REFUSED
                ? List.of(Manner.STOP, Manner.STOP, Manner.SLOW, Manner.FLAP, Manner.PULSE, Manner.PULSE, Manner.PULSE)
                : List.of(Manner.STOP, Manner.STOP, Manner.STOP, Manner.SLOW, Manner.FLAP, Manner.PULSE);
        List<Length> lengths = List.of(Length.BRIEF, Length.BRIEF, Length.LONG, Length.LASTING);
        List<Companion> companions =
                List.of(Companion.ALONE, Companion.ALONE, Companion.HANDOVER, Companion.RESTART, Companion.SNAPSHOT);
        Companion companion = givenOrAny(Companion.values(), companions, random);
        return new Stall(
                drawnKind,
                threads,
                givenOrAny(Role.values(), roles, random),
                givenOrAny(Manner.values(), manners, random),
                givenOrAny(Load.values(), List.of(Load.IDLE, Load.IDLE, Load.SMALL, Load.SMALL, Load.LARGE), random),
                companion == Companion.RESTART && drawnKind.stopsNames() ? Companion.DEATH : companion,
                givenOrAny(Length.values(), lengths, random),
                random.nextLong());
    }

    private <T extends Enum<?>> T givenOrAny(T[] values, List<T> usual, SplittableRandom random) {
        return given(List.of(values)).orElse(any(usual, random));
    }

    static <T> T any(List<T> values, SplittableRandom random) {
        return values.get(random.nextInt(values.size()));
    }

    @Override
    public String toString() {
        return text;
    }
}
