package io.paddock.shell.command;

import io.paddock.shell.output.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/** Rows of text, in columns that are as wide as their contents. */
public final class Table {
    private final String alignments;
    private final List<List<String>> rows = new ArrayList<>();

    /** @param alignments a letter for each column: {@code l} for left, {@code r} for right */
    public Table(String alignments, String... titles) {
        this.alignments = alignments;
        add(titles);
    }

    public void add(String... cells) {
        rows.add(List.of(cells));
    }

    public void print(Output output) {
        int[] widths = IntStream.range(0, alignments.length())
                .map(column -> rows.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElse(0))
                .toArray();
        for (List<String> row : rows) {
            StringJoiner line = new StringJoiner("  ");
            for (int column = 0; column < widths.length; column++) {
                String padding = " ".repeat(widths[column] - row.get(column).length());
                line.add(alignments.charAt(column) == 'r' ? padding + row.get(column) : row.get(column) + padding);
            }
            output.line(line.toString().stripTrailing());
        }
    }
}
