package io.paddock.cluster.compare.report;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The results of one command.
 *
 * @param title the heading
 * @param facts what a reader needs to repeat the run, such as versions and settings, in the order of the map
 * @param sections one for each scenario, script or replay
 * @param load present for a comparison under faults, the only kind whose measurements are judged
 */
public record Report(String title, Map<String, String> facts, List<Section> sections, Optional<MachineLoad> load) {
    /** Copies the collections. */
    public Report {
        facts = Collections.unmodifiableMap(new LinkedHashMap<>(facts));
        sections = List.copyOf(sections);
    }

    /** Creates the report of scripts or a replay. */
    public Report(String title, Map<String, String> facts, List<Section> sections) {
        this(title, facts, sections, Optional.empty());
    }

    /** Returns 1 if there is a violation, otherwise 3 if a situation was not reached, otherwise 0. */
    public int exitStatus() {
        return sections.stream()
                .map(Section::verdict)
                .max(Comparator.naturalOrder())
                .map(Verdict::exitStatus)
                .orElse(0);
    }

    List<Advantage> advantages() {
        return sections.stream().flatMap(this::advantages).toList();
    }

    private Stream<Advantage> advantages(Section section) {
        return load.stream().flatMap(known -> Advantage.of(section, known).stream());
    }

    boolean isBetter(Section section, Side side, String column) {
        return advantages(section)
                .anyMatch(each -> each.system().equals(side.system())
                        && each.metric().column().equals(column)
                        && Long.valueOf(each.own()).equals(side.measurements().get(column)));
    }

    long count(Verdict verdict) {
        return sections.stream().filter(each -> each.verdict() == verdict).count();
    }

    /** Returns the names of all measurements, times first, and otherwise in the order of their first use. */
    List<String> columns() {
        return sections.stream()
                .flatMap(section -> section.sides().stream())
                .flatMap(side -> side.measurements().keySet().stream())
                .distinct()
                .sorted(Comparator.comparing(column -> load.isPresent() && !Metric.isTime(column)))
                .toList();
    }
}
