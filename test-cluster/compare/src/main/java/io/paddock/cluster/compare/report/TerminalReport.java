package io.paddock.cluster.compare.report;

import io.paddock.cluster.text.TextTable;
import io.paddock.cluster.text.TextTable.Cell;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats a report as its summary, tables, and the reasons for each verdict other than "same". */
final class TerminalReport {
    private TerminalReport() {}

    static String of(Report report) {
        StringBuilder text = new StringBuilder("\n" + report.title() + "\n\n");
        for (Summary.Statement statement : Summary.of(report)) {
            text.append(statement.text()).append('\n');
            statement.details().forEach(detail -> text.append(detail.indent(2)));
            text.append('\n');
        }
        text.append(measurements(report));
        MarginTable margins = new MarginTable(report);
        if (!margins.sections().isEmpty()) {
            text.append("\n" + MarginTable.TITLE + "\n\n" + table(report, margins) + "\n" + MarginTable.LEGEND);
        }
        for (Section section : report.sections()) {
            if (section.verdict() != Verdict.SAME || !section.warnings().isEmpty()) {
                text.append("\n" + section.name() + ": " + section.verdict().title() + "\n");
                section.notesAndWarnings().forEach(note -> text.append(note.indent(2)));
            }
        }
        text.append(Arrays.stream(Verdict.values())
                .filter(verdict -> report.count(verdict) > 0 || verdict == Verdict.VIOLATION)
                .map(verdict -> verdict.title() + ": " + report.count(verdict))
                .collect(Collectors.joining(", ", "\n", "\n")));
        return PlainText.forTerminal(text.toString());
    }

    /** Times and counts together would be too wide for a terminal. */
    private static String measurements(Report report) {
        Map<Boolean, List<String>> byIsTime =
                report.columns().stream().collect(Collectors.partitioningBy(Metric::isTime));
        if (report.load().isEmpty() || byIsTime.containsValue(List.of())) {
            return table(report, report.columns());
        }
        return table(report, byIsTime.get(true)) + "\n" + table(report, byIsTime.get(false))
                + "\n* Better by more than the noise. The verdict is only about guarantees and answers.\n";
    }

    private static String table(Report report, List<String> columns) {
        List<String> upper = new ArrayList<>(List.of("", "", ""));
        List<String> lower = new ArrayList<>(List.of("", "verdict", "system"));
        for (String column : columns) {
            int space = column.indexOf(' ');
            upper.add(column.substring(0, Math.max(space, 0)));
            lower.add(column.substring(space + 1));
        }
        TextTable table = new TextTable(3, false);
        table.heading(upper);
        table.heading(lower);
        for (Section section : report.sections()) {
            List<Cell> start =
                    List.of(Cell.of(section.name()), Cell.of(section.verdict().title()));
            if (section.sides().isEmpty()) {
                table.line(start);
            }
            for (Side side : section.sides()) {
                List<Cell> cells = new ArrayList<>(start);
                cells.add(Cell.of(side.system()));
                columns.forEach(column ->
                        cells.add(Cell.of((report.isBetter(section, side, column) ? "*" : "") + side.cell(column))));
                table.line(cells);
                start = List.of(Cell.of(""), Cell.of(""));
            }
        }
        return table.text();
    }

    private static String table(Report report, MarginTable margins) {
        TextTable table = new TextTable(2, false);
        List<String> heading = new ArrayList<>(List.of("", "system"));
        heading.addAll(margins.columns());
        table.heading(heading);
        for (Section section : margins.sections()) {
            String name = section.name();
            for (Side side : section.sides()) {
                List<String> cells = new ArrayList<>(List.of(name, side.system()));
                for (String timeout : margins.columns()) {
                    cells.add((report.hasLargerMargin(section, side, timeout) ? "*" : "")
                            + MarginTable.cell(side, timeout));
                }
                table.line(cells.stream().map(Cell::of).toList());
                name = "";
            }
        }
        return table.text();
    }
}
