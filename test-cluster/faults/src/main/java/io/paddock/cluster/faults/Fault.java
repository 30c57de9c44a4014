package io.paddock.cluster.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A planned fault.
 *
 * @param kind the kind
 * @param afterMs when it begins, from the start of the wave
 * @param lastingMs how long it lasts
 * @param choice a random number that determines the servers; an even one prefers the leader
 */
record Fault(FaultKind kind, int afterMs, int lastingMs, int choice) {
    private static final int WARM_UP_MS = 300;
    private static final int START_RANGE_MS = 1_500;
    private static final int AT_ONCE_MAX = 4;
    private static final int MEGABIT_BYTES = 125_000;
    private static final int MEGABITS_MAX = 8;

    /** Returns the name in the progress line. */
    String title() {
        if (kind == FaultKind.MOVE) {
            return kind.title() + " (" + Relocation.Plan.of(this).title() + ")";
        }
        return kind.isIncident() ? kind.title() + " (" + IncidentPlan.of(this).title() + ")" : kind.title();
    }

    /** Returns the bandwidth of the links that this fault slows down. */
    int bytesPerSecond() {
        return MEGABIT_BYTES * (1 + choice / 2 % MEGABITS_MAX);
    }

    /** Returns whether this fault kills the leader and no other server. */
    boolean killsLeader() {
        return (kind == FaultKind.KILL || kind == FaultKind.POWER_CUT) && choice % 2 == 0;
    }

    /** Draws the faults of one round: a list for each wave. About half of the waves have a single fault. */
    static List<List<Fault>> draw(long seed, List<FaultKind> kinds, int waves) {
        Random random = new Random(seed);
        // The first numbers of similar seeds are similar.
        random.nextLong();
        List<List<Fault>> drawn = new ArrayList<>();
        while (drawn.size() < waves) {
            drawn.add(drawWave(kinds, random));
        }
        return drawn;
    }

    private static List<Fault> drawWave(List<FaultKind> kinds, Random random) {
        int count = random.nextBoolean() ? 1 : 2 + random.nextInt(AT_ONCE_MAX - 1);
        List<Fault> faults = new ArrayList<>();
        while (faults.size() < count) {
            Fault fault = draw(kinds.get(random.nextInt(kinds.size())), random);
            if (fault.kind.isExclusive()) {
                return new ArrayList<>(List.of(fault));
            }
            faults.add(fault);
        }
        return faults;
    }

    /** Draws one fault. Most are rather short. */
    private static Fault draw(FaultKind kind, Random random) {
        double share = random.nextDouble();
        int lastingMs = kind.shortestMs() + (int) ((kind.longestMs() - kind.shortestMs()) * share * share);
        return new Fault(kind, WARM_UP_MS + random.nextInt(START_RANGE_MS), lastingMs, random.nextInt(1 << 16));
    }
}
