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
        return with(new Problem(
                Problem.Severity.CRITICAL,
                "no-space",
                OptionalInt.empty(),
                "The ensemble rejects writes that add data, because " + reason + ".",
                "Delete znodes, free disk space or enlarge the disks. Writes then resume by themselves."));
    }

    /** Returns a copy that mentions the client limits, if there are any. */
    Health limiting(int limits) {
        return limits == 0
                ? this
                : with(new Problem(
                        Problem.Severity.NOTICE,
                        "limited",
                        OptionalInt.empty(),
                        "Operators slow or block clients with " + Amounts.count(limits, "limit") + ".",
                        "The shell's `limit` lists them, and `limit remove` ends one."));
    }

    private Health with(Problem problem) {
        return new Health(
                isServing,
                spareServers,
                summary,
                Stream.concat(Stream.of(problem), problems.stream()).toList());
    }
}
