package io.paddock.cluster.faults.stall;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The result of one stall.
 *
 * @param stall the stall, with the name of the threads that were drawn
 * @param sick the sick server
 * @param pause the longest wait for a write at a sound server
 * @param sickPause the same for a client that began at the sick server
 * @param winners the winners of the elections
 * @param locks what happened to the locks
 * @param violations the broken promises, each after the name of its check
 * @param hasRecovered whether all servers served afterwards
 */
public record StallResult(
        Stall stall,
        int sick,
        Duration pause,
        Duration sickPause,
        List<Integer> winners,
        LockResult locks,
        List<String> violations,
        boolean hasRecovered) {
    /** Copies the lists. */
    public StallResult {
        winners = List.copyOf(winners);
        violations = List.copyOf(violations);
    }

    /** Returns the line that shows the progress. */
    public String line() {
        return String.format(
                Locale.ROOT,
                "%s at server %d: pause %,d ms, for its own client %,d ms, %d elections%s; %s%s",
                stall.title(),
                sick,
                pause.toMillis(),
                sickPause.toMillis(),
                winners.size(),
                winners.isEmpty() ? "" : " won by " + winners,
                locks.text(),
                violations.isEmpty() ? "" : "; VIOLATION " + String.join("; ", violations));
    }

    /** Returns a table of the pauses and the margins of the locks by kind. */
    public static String summary(List<StallResult> results, StallLimits limits) {
        long promisedMs = limits.promisedPause().toMillis();
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                "longest pause at a sound server; the promise is %,d ms%n%-18s %5s %10s %10s %8s %10s %6s %16s%n",
                promisedMs,
                "stall",
                "count",
                "median",
                "worst",
                "too long",
                "elections",
                "locks",
                "smallest margin"));
        results.stream()
                .collect(Collectors.groupingBy(result -> result.stall().kind(), TreeMap::new, Collectors.toList()))
                .forEach((kind, ofKind) -> text.append(row(kind, ofKind, promisedMs)));
        return text.append(locksOf(results).text()).append('\n').toString();
    }

    private static LockResult locksOf(List<StallResult> results) {
        return LockResult.sum(results.stream().map(StallResult::locks).toList());
    }

    private static String row(StallKind kind, List<StallResult> results, long promisedMs) {
        List<Long> pausesMs = results.stream()
                .map(result -> result.pause().toMillis())
                .sorted()
                .toList();
        LockResult locks = locksOf(results);
        return String.format(
                Locale.ROOT,
                "%-18s %5d %,7d ms %,7d ms %8d %10d %6d %16s%n",
                kind.title(),
                results.size(),
                pausesMs.get(pausesMs.size() / 2),
                pausesMs.get(pausesMs.size() - 1),
                pausesMs.stream().filter(ms -> ms > promisedMs).count(),
                results.stream().mapToInt(result -> result.winners().size()).sum(),
                locks.changes().size(),
                locks.closest()
                        .map(closest -> String.format(
                                Locale.ROOT, "%,d ms", closest.margin().toMillis()))
                        .orElse("-"));
    }
}
