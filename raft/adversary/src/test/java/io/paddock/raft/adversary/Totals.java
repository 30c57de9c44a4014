package io.paddock.raft.adversary;

import io.paddock.raft.adversary.Faults.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The sums over all runs of a search. Owned by one thread. */
final class Totals {

    private static final List<Fault> CRASHES =
            List.of(Fault.KILL, Fault.LOSE_POWER, Fault.LOSE_POWER_WHILE_WRITING, Fault.WIPE);

    private final Map<Sum, Long> sums = new EnumMap<>(Sum.class);

    /** Reads what {@link #write} has written. Without the file, all sums are 0. */
    static Totals read(Path file) throws IOException {
        Totals totals = new Totals();
        if (Files.exists(file)) {
            for (String line : Files.readAllLines(file)) {
                String[] words = line.split(" ", 2);
                totals.add(Sum.valueOf(words[0]), Long.parseLong(words[1]));
            }
        }
        return totals;
    }

    void write(Path file) throws IOException {
        Files.write(
                file, Stream.of(Sum.values()).map(sum -> sum + " " + of(sum)).toList());
    }

    long of(Sum sum) {
        return sums.getOrDefault(sum, 0L);
    }

    void add(Run.Result run) {
        add(Sum.RUNS, 1);
        add(Sum.CRASHES, CRASHES.stream().mapToInt(run::count).sum());
        add(Sum.LEADER_CHANGES, Math.max(0, run.terms() - 1));
        add(Sum.SNAPSHOTS_INSTALLED, run.installed());
        add(Sum.ENTRIES, run.acknowledged());
        add(Sum.EXPIRIES, run.expiries());
        add(Sum.SIMULATED_MS, run.simulatedMs());
        add(Sum.OLD_COPIES_NOTICED, run.revealed());
        add(Sum.RUNS_WITH_DISASTERS, run.plan().hasDisasters() ? 1 : 0);
        add(Sum.RUNS_WITH_ROLLBACK, run.hasRollback() && run.limits().isEmpty() ? 1 : 0);
        add(Sum.RUNS_WITH_ORDER, run.hasOrder() && run.limits().isEmpty() ? 1 : 0);
        add(Sum.RUNS_EXEMPT, run.limits().isEmpty() ? 0 : 1);
    }

    private void add(Sum sum, long more) {
        sums.merge(sum, more, Long::sum);
    }

    @Override
    public String toString() {
        return sums.toString().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** The things that are counted. Rollbacks and orders count only in runs that are not exempt. */
    enum Sum {
        RUNS,
        CRASHES,
        LEADER_CHANGES,
        SNAPSHOTS_INSTALLED,
        ENTRIES,
        /** Those whose margins were checked. */
        EXPIRIES,
        SIMULATED_MS,
        OLD_COPIES_NOTICED,
        RUNS_WITH_DISASTERS,
        RUNS_WITH_ROLLBACK,
        RUNS_WITH_ORDER,
        /** Runs that have reached a {@link Limit}, whether or not a property has failed. */
        RUNS_EXEMPT
    }
}
