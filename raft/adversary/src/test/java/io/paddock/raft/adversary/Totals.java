package io.paddock.raft.adversary;

import io.paddock.raft.adversary.Faults.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The sums over all runs of a test. */
record Totals(
        int runs,
        int crashes,
        int leaderChanges,
        int snapshots,
        long entries,
        long simulatedMs,
        int rollbacks,
        int orders,
        int beyondLimits) {

    static final Totals NONE = new Totals(0, 0, 0, 0, 0, 0, 0, 0, 0);

    private static final List<Fault> CRASHES =
            List.of(Fault.KILL, Fault.LOSE_POWER, Fault.LOSE_POWER_WHILE_WRITING, Fault.WIPE);
    private static final double MS_PER_HOUR = 3_600_000;

    /** Reads what {@link #write} has written; returns {@link #NONE} if there is no file. */
    static Totals read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return NONE;
        }
        String[] sums = Files.readString(file).strip().split(" ", 0);
        return new Totals(
                Integer.parseInt(sums[0]),
                Integer.parseInt(sums[1]),
                Integer.parseInt(sums[2]),
                Integer.parseInt(sums[3]),
                Long.parseLong(sums[4]),
                Long.parseLong(sums[5]),
                Integer.parseInt(sums[6]),
                Integer.parseInt(sums[7]),
                Integer.parseInt(sums[8]));
    }

    void write(Path file) throws IOException {
        Files.writeString(
                file,
                String.join(
                        " ",
                        Stream.of(
                                        runs,
                                        crashes,
                                        leaderChanges,
                                        snapshots,
                                        entries,
                                        simulatedMs,
                                        rollbacks,
                                        orders,
                                        beyondLimits)
                                .map(Object::toString)
                                .toList()));
    }

    Totals plus(Run.Result run) {
        return new Totals(
                runs + 1,
                crashes + CRASHES.stream().mapToInt(run::count).sum(),
                leaderChanges + run.terms() - 1,
                snapshots + run.installed(),
                entries + run.acknowledged(),
                simulatedMs + run.simulatedMs(),
                rollbacks + run.count(Run.Ending.ROLLBACK),
                orders + run.count(Run.Ending.RECOVERY_ORDER),
                beyondLimits + run.count(Run.Ending.BEYOND_LIMITS));
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%d runs, %d crashes, %d leader changes, %d snapshots installed, %d entries, %.1f simulated hours;"
                        + " %d runs with a rollback, %d with a recovery order, %d beyond the limits",
                runs,
                crashes,
                leaderChanges,
                snapshots,
                entries,
                simulatedMs / MS_PER_HOUR,
                rollbacks,
                orders,
                beyondLimits);
    }
}
