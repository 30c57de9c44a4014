package io.paddock.cluster.compare.report;

import java.util.Comparator;
import java.util.List;

/** The margins of a report as text, with a column for each session timeout. Immutable. */
final class MarginTable {
    static final String TITLE = "Lock margins in ms";
    static final String LEGEND = """
            The time from the holder's Disconnected until the next client has the lock, by session timeout.
            Negative: both had the lock. In parentheses: less than a third of the timeout. Marked: larger by more than the noise.
            """;

    private final List<Section> sections;
    private final List<String> timeouts;

    MarginTable(Report report) {
        sections = report.sections().stream()
                .filter(section -> section.sides().stream()
                        .anyMatch(side -> !side.margins().isEmpty()))
                .toList();
        timeouts = sections.stream()
                .flatMap(section -> section.sides().stream())
                .flatMap(side -> side.margins().stream())
                .sorted(Comparator.comparingInt(Margin::timeoutMs))
                .map(Margin::timeout)
                .distinct()
                .toList();
    }

    /** Returns the sections that have margins. */
    List<Section> sections() {
        return sections;
    }

    List<String> columns() {
        return timeouts;
    }

    /** Returns a dash for a margin that the run did not reach. */
    static String cell(Side side, String timeout) {
        return side.margins().stream()
                .filter(margin -> margin.timeout().equals(timeout))
                .findFirst()
                .map(Margin::cell)
                .orElse("-");
    }
}
