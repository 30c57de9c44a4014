package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.compare.report.Metric;
import io.paddock.cluster.compare.report.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/** Sessions of running clients that expired on only one system. That breaks no guarantee, but the logs can explain it. */
final class UnequalExpiry {
    private UnequalExpiry() {}

    /**
     * Returns the section with a warning if more sessions expired on one side, and then copies that side's logs.
     *
     * @param logs for each side, the logs of its running servers in the order of their ids
     * @param directory that of the report
     */
    static Section addTo(Section section, List<List<Path>> logs, Path directory) throws IOException {
        List<Long> counts = section.sides().stream()
                .map(side -> side.measurements().get(Metric.EXPIRED_SESSIONS.column()))
                .filter(Objects::nonNull)
                .toList();
        if (counts.size() != 2 || counts.get(0).equals(counts.get(1))) {
            return section;
        }
        int worse = counts.indexOf(Collections.max(counts));
        String warning = section.sides().get(worse).system() + " expired more sessions of running clients: "
                + counts.get(worse) + " against " + counts.get(1 - worse) + ".";
        List<Path> files = logs.get(worse);
        if (files.isEmpty()) {
            // The run has failed, so a note already names all its files.
            return section.withWarning(warning);
        }
        Path kept = Files.createDirectories(directory.resolve("logs").resolve(section.name()));
        for (int i = 0; i < files.size(); i++) {
            Files.copy(files.get(i), kept.resolve("server-" + (i + 1) + ".log"), StandardCopyOption.REPLACE_EXISTING);
        }
        return section.withWarning(warning + " Its logs are in " + kept);
    }
}
