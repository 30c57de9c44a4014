package io.paddock.cluster.compare.report;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The results of one system in a section of a report.
 *
 * @param system its name
 * @param measurements numbers by the heading of their column, such as "lost writes", in the order of the map
 * @param timeline what happened when; may be empty
 * @param margins one for each lock that the scenario observed; may be empty
 */
public record Side(String system, Map<String, Long> measurements, List<Mark> timeline, List<Margin> margins) {
    /** Copies the collections. */
    public Side {
        measurements = Collections.unmodifiableMap(new LinkedHashMap<>(measurements));
        timeline = List.copyOf(timeline);
        margins = List.copyOf(margins);
    }

    /** Creates a side without a timeline or margins. */
    public Side(String system, Map<String, Long> measurements) {
        this(system, measurements, List.of(), List.of());
    }

    /** Returns a measurement for a table, or a dash if this side lacks it. */
    String cell(String column) {
        return measurements.containsKey(column) ? String.format(Locale.ROOT, "%,d", measurements.get(column)) : "-";
    }
}
