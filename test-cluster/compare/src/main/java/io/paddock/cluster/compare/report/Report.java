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
 * @param loads by the name of each finished scenario; only the measurements of these sections are judged
 */
public record Report(String title, Map<String, String> facts, List<Section> sections, Map<String, MachineLoad> loads) {
    /** Copies the collections. */
    public Report {
        facts = Collections.unmodifiableMap(new LinkedHashMap<>(facts));
        sections = List.copyOf(sections);
        loads = Collections.unmodifiableMap(new LinkedHashMap<>(loads));
    }

    /** Creates the report of scripts or a replay. */
    public Report(String title, Map<String, String> facts, List<Section> sections) {
        this(title, facts, sections, Map.of());
    }

    /** Returns 1 if there is a violation, otherwise 3 if a situation was not reached, otherwise 0. */
    public int exitStatus() {
        return sections.stream()
                .map(Section::verdict)
                .max(Comparator.naturalOrder())
                .map(Verdict::exitStatus)
                .orElse(0);
    }

    /** Returns the highest load of a comparison under faults. */
    Optional<MachineLoad> load() {
        return MachineLoad.peakOf(loads.values());
    }

    /** Returns the largest advantage for each scenario, measurement and system. */
    List<Advantage> advantages() {
        Map<List<String>, Advantage> largest = new LinkedHashMap<>();
        sections.stream()
                .flatMap(this::advantages)
                .forEach(each -> largest.merge(
                        List.of(each.scenario(), each.metric().column(), each.system()),
                        each,
                        (one, other) -> other.gain() > one.gain() ? other : one));
        return List.copyOf(largest.values());
    }

    private Stream<Advantage> advantages(Section section) {
        return Stream.ofNullable(loads.get(section.name())).flatMap(known -> Advantage.of(section, known).stream());
    }

    boolean isBetter(Section section, Side side, String column) {
        return advantages(section)
                .anyMatch(each -> each.system().equals(side.system())
                        && each.metric().column().equals(column)
                        && Long.valueOf(each.own()).equals(side.measurements().get(column)));
    }

    boolean hasLargerMargin(Section section, Side side, String timeout) {
        return advantages(section)
                .anyMatch(each ->
                        each.system().equals(side.system()) && each.timeout().equals(timeout));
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
                .sorted(Comparator.comparing(column -> !loads.isEmpty() && !Metric.isTime(column)))
                .toList();
    }
}
