package io.paddock.cluster.compare.report;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The results of one command.
 *
 * @param title the heading
 * @param facts what a reader needs to repeat the run, such as versions and settings, in the order of the map
 * @param sections one for each scenario, script or replay
 */
public record Report(String title, Map<String, String> facts, List<Section> sections) {
    /** Copies the collections. */
    public Report {
        facts = Collections.unmodifiableMap(new LinkedHashMap<>(facts));
        sections = List.copyOf(sections);
    }

    /** Returns 1 if there is a violation, otherwise 3 if a situation was not reached, otherwise 0. */
    public int exitStatus() {
        return sections.stream()
                .map(Section::verdict)
                .max(Comparator.naturalOrder())
                .map(Verdict::exitStatus)
                .orElse(0);
    }

    long count(Verdict verdict) {
        return sections.stream().filter(each -> each.verdict() == verdict).count();
    }

    /** Returns the names of all measurements, in the order of their first use. */
    List<String> columns() {
        return sections.stream()
                .flatMap(section -> section.sides().stream())
                .flatMap(side -> side.measurements().keySet().stream())
                .distinct()
                .toList();
    }
}
