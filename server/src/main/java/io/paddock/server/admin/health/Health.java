package io.paddock.server.admin.health;

import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The health of the ensemble, as one server sees it.
 *
 * @param spareServers how many more voters may fail while the others keep serving
 * @param summary one or two sentences
 * @param problems the most urgent first
 */
public record Health(boolean isServing, int spareServers, String summary, List<Problem> problems) {
    public Health {
        problems = problems.stream()
                .sorted(Comparator.comparing(Problem::severity))
                .toList();
    }

    /** Returns {@code critical}, {@code warning} or {@code healthy}. */
    public String status() {
        return problems.stream()
                .map(Problem::severity)
                .filter(severity -> severity != Problem.Severity.NOTICE)
                .map(Problem.Severity::word)
                .findFirst()
                .orElse("healthy");
    }

    /** Returns a copy whose first problem is that the ensemble rejects growth. */
    Health rejectingGrowth(String reason) {
        Problem problem = new Problem(
                Problem.Severity.CRITICAL,
                "no-space",
                OptionalInt.empty(),
                "The ensemble rejects writes that add data, because " + reason + ".",
                "Delete znodes, free disk space or enlarge the disks. Writes then resume by themselves.");
        return new Health(
                isServing,
                spareServers,
                summary,
                Stream.concat(Stream.of(problem), problems.stream()).toList());
    }
}
