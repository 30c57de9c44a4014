package io.paddock.cluster.text;

import java.util.ArrayList;
import java.util.List;

/**
 * Builds a table of text. The first columns contain text and are aligned left, the others contain numbers and are
 * aligned right. Every column is as wide as its widest cell. Owned by one thread.
 */
public final class TextTable {
    private static final String GREEN = "\u001b[32m";
    private static final String RED = "\u001b[31m";
    private static final String BOLD = "\u001b[1m";
    private static final String PLAIN = "\u001b[0m";

    private final int textColumns;
    private final boolean hasColor;
    private final List<List<Cell>> lines = new ArrayList<>();

    /** How a cell looks if the output has colours. */
    public enum Look {
        /** No colour. */
        PLAIN,
        /** A heading. */
        HEADING,
        /** Better than the value that it is compared with. */
        BETTER,
        /** Worse than the value that it is compared with. */
        WORSE
    }

    /** A text and its look. */
    public record Cell(String text, Look look) {
        /** Returns a cell without a colour. */
        public static Cell of(String text) {
            return new Cell(text, Look.PLAIN);
        }
    }

    /**
     * Creates an empty table.
     *
     * @param textColumns the number of columns, from the left, that contain text
     * @param hasColor whether the output has colours
     */
    public TextTable(int textColumns, boolean hasColor) {
        this.textColumns = textColumns;
        this.hasColor = hasColor;
    }

    /** Adds a line of headings. */
    public void heading(List<String> titles) {
        lines.add(titles.stream().map(title -> new Cell(title, Look.HEADING)).toList());
    }

    /** Adds a line. */
    public void line(List<Cell> cells) {
        lines.add(List.copyOf(cells));
    }

    /** Returns the whole table. */
    public String text() {
        List<Integer> widths = widths();
        StringBuilder text = new StringBuilder();
        for (List<Cell> line : lines) {
            StringBuilder shown = new StringBuilder();
            for (int i = 0; i < line.size(); i++) {
                String padding = " ".repeat(widths.get(i) - line.get(i).text().length());
                boolean isText = i < textColumns;
                shown.append(i == 0 ? "" : "  ").append(isText ? "" : padding);
                shown.append(colored(line.get(i))).append(isText ? padding : "");
            }
            text.append(shown.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }

    private List<Integer> widths() {
        List<Integer> widths = new ArrayList<>();
        for (List<Cell> line : lines) {
            for (int i = 0; i < line.size(); i++) {
                int width = line.get(i).text().length();
                if (i == widths.size()) {
                    widths.add(width);
                } else {
                    widths.set(i, Math.max(widths.get(i), width));
                }
            }
        }
        return widths;
    }

    private String colored(Cell cell) {
        if (!hasColor) {
            return cell.text();
        }
        return switch (cell.look()) {
            case PLAIN -> cell.text();
            case HEADING -> BOLD + cell.text() + PLAIN;
            case BETTER -> GREEN + cell.text() + PLAIN;
            case WORSE -> RED + cell.text() + PLAIN;
        };
    }
}
