package io.paddock.cluster.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Adds up the results of all rounds. Owned by one thread. */
final class SoakSummary {
    private final Map<FaultKind, Integer> faults = new EnumMap<>(FaultKind.class);
    private final List<Outage> outages = new ArrayList<>();
    private final List<Duration> recoveries = new ArrayList<>();
    private int leaderChanges;
    private long operations;
    private int rounds;

    /** Adds one round. */
    void add(RoundResult round) {
        rounds++;
        operations += round.operations();
        leaderChanges += round.leaderChanges();
        round.faults().forEach(fault -> faults.merge(fault.kind(), 1, Integer::sum));
        outages.addAll(round.outages());
        recoveries.addAll(round.recoveries());
    }

    /** Returns the line that shows the progress. */
    String progress(Duration time, long seed, RoundResult round) {
        return String.format(
                Locale.ROOT,
                "%d:%02d:%02d  seed %d: %s; so far %,d operations, %d faults, %d power cuts, %d leader changes",
                time.toHours(),
                time.toMinutesPart(),
                time.toSecondsPart(),
                seed,
                round.faults().stream().map(Fault::title).collect(Collectors.joining(", ")),
                operations,
                faultCount(),
                powerCuts(),
                leaderChanges);
    }

    private int powerCuts() {
        return faults.entrySet().stream()
                .filter(entry -> entry.getKey().isPowerCut())
                .mapToInt(Map.Entry::getValue)
                .sum();
    }

    private int faultCount() {
        return faults.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Returns the final report. */
    String report() {
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                "%,d operations in %d rounds, %d faults, %d power cuts, %d leader changes%n%n",
                operations,
                rounds,
                faultCount(),
                powerCuts(),
                leaderChanges));
        text.append("                         longest time without writes, if it was the only fault\n");
        text.append("fault              count   median      worst\n");
        faults.forEach((kind, count) ->
                text.append(row(kind.title(), count, outagesMs(fault -> fault.kind() == kind))));
        List<Long> failoversMs = outagesMs(Fault::killsLeader);
        text.append('\n').append(row("leader killed", failoversMs.size(), failoversMs));
        text.append("\n                         from the end of the faults until every server has accepted a write\n");
        text.append(row(
                "recovery",
                recoveries.size(),
                recoveries.stream().map(Duration::toMillis).toList()));
        return text.toString();
    }

    private List<Long> outagesMs(Predicate<Fault> isWanted) {
        return outages.stream()
                .filter(outage -> isWanted.test(outage.fault()))
                .map(Outage::ms)
                .toList();
    }

    private static String row(String title, int count, List<Long> timesMs) {
        List<Long> sorted = timesMs.stream().sorted().toList();
        String times = sorted.isEmpty()
                ? "       -          -"
                : String.format(
                        Locale.ROOT, "%,5d ms %,7d ms", sorted.get(sorted.size() / 2), sorted.get(sorted.size() - 1));
        return String.format(Locale.ROOT, "%-18s %5d %s%n", title, count, times);
    }
}
