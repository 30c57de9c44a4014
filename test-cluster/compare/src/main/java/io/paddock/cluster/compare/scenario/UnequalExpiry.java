package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.compare.report.Metric;
import io.paddock.cluster.compare.report.Section;
import io.paddock.cluster.compare.report.Side;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sessions of running clients that expired on only one system. That breaks no guarantee, but the logs can explain it. */
final class UnequalExpiry {
    private static final String COLUMN = Metric.EXPIRED_SESSIONS.column();

    private UnequalExpiry() {}

    /**
     * Returns the section with a warning for each side on which more sessions expired, and copies that side's logs. Lock
     * holders and other clients count separately, so that one kind cannot hide the other.
     *
     * @param logs for each side, the logs of its running servers in the order of their ids
     * @param directory that of the report
     */
    static Section addTo(Section section, List<List<Path>> logs, Path directory) throws IOException {
        List<Side> sides = section.sides();
        if (sides.size() != 2
                || !sides.stream().allMatch(side -> side.measurements().containsKey(COLUMN))) {
            return section;
        }
        Section result = section;
        for (int i = 0; i < 2; i++) {
            Side side = sides.get(i);
            Side rival = sides.get(1 - i);
            String excess = Stream.concat(
                            excess("lock holders", holders(side), holders(rival)),
                            excess("clients without a lock", others(side), others(rival)))
                    .collect(Collectors.joining(", and of "));
            if (!excess.isEmpty()) {
                // Without logs the run has failed, so a note already names all its files.
                String kept =
                        logs.get(i).isEmpty() ? "" : " Its logs are in " + keep(logs.get(i), directory, section.name());
                result = result.withWarning(side.system() + " expired more sessions of " + excess + "." + kept);
            }
        }
        return result;
    }

    private static Stream<String> excess(String clients, long own, long other) {
        return own > other ? Stream.of(clients + ": " + own + " against " + other) : Stream.empty();
    }

    private static long holders(Side side) {
        return side.margins().stream().filter(margin -> margin.ms().isPresent()).count();
    }

    private static long others(Side side) {
        return side.measurements().getOrDefault(COLUMN, 0L) - holders(side);
    }

    /** Copies into a new directory, because the other side or an earlier run may have kept logs of this scenario. */
    private static Path keep(List<Path> files, Path directory, String scenario) throws IOException {
        Path kept = directory.resolve("logs").resolve(scenario);
        for (int number = 2; Files.exists(kept); number++) {
            kept = kept.resolveSibling(scenario + "." + number);
        }
        Files.createDirectories(kept);
        for (int i = 0; i < files.size(); i++) {
            Files.copy(files.get(i), kept.resolve("server-" + (i + 1) + ".log"));
        }
        return kept;
    }
}
