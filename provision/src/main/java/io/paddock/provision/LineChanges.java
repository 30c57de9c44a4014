package io.paddock.provision;

import com.github.difflib.algorithm.Change;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.algorithm.myers.MyersDiff;
import io.paddock.json.JsonLayout;
import io.paddock.provision.text.TerminalText;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CancellationException;

/** Compares two long values by lines, in bounded time, and shows the changes with the lines around them. */
final class LineChanges {
    private static final int CONTEXT = 3;

    /** Beyond these limits, the search ends and all between the first and the last change counts as replaced. */
    private static final int EDITS_MAX = 1_000;

    private static final long EFFORT_MAX = 3_000_000;
    private static final int SHOWN_LINES_MAX = 2_000;
    private static final int CONTEXT_CHARS = 60;

    /** Indentation multiplies the size of JSON with short or deeply nested values. */
    private static final int INDENTED_CHARS_MAX = 3_000_000;

    /** Comparing so many characters costs as much as moving on to the next line. */
    private static final int CHARS_OF_AN_EFFORT = 16;

    private final Lines before;
    private final Lines after;
    private final BitSet removed = new BitSet();
    private final BitSet added = new BitSet();

    private long effort;

    private LineChanges(String before, String after) {
        this.before = new Lines(before);
        this.after = new Lines(after);
    }

    /** Returns lines that begin with a minus, a plus or a blank, and a blank. JSON on one line is indented first. */
    static List<String> between(String before, String after) {
        if (before.indexOf('\n') >= 0 || after.indexOf('\n') >= 0 || before.isEmpty() || after.isEmpty()) {
            return new LineChanges(before, after).lines();
        }
        String old = indented(before);
        String now = old.indexOf('\n') < 0 ? after : indented(after);
        boolean areJson = old.indexOf('\n') >= 0 && now.indexOf('\n') >= 0;
        return areJson && !old.equals(now) ? new LineChanges(old, now).lines() : withinLine(before, after);
    }

    private static List<String> withinLine(String before, String after) {
        int shorter = Math.min(before.length(), after.length());
        int begin = 0;
        while (begin < shorter && before.charAt(begin) == after.charAt(begin)) {
            begin++;
        }
        int end = 0;
        while (begin + end < shorter
                && before.charAt(before.length() - 1 - end) == after.charAt(after.length() - 1 - end)) {
            end++;
        }
        return List.of("- " + excerpt(before, begin, end), "+ " + excerpt(after, begin, end));
    }

    private static String excerpt(String line, int sameBefore, int sameAfter) {
        int from = atCodePoint(line, Math.max(0, sameBefore - CONTEXT_CHARS));
        int to = atCodePoint(line, line.length() - Math.max(0, sameAfter - CONTEXT_CHARS));
        return (from > 0 ? "..." : "") + TerminalText.of(line.substring(from, to)) + (to < line.length() ? "..." : "");
    }

    private static int atCodePoint(String line, int at) {
        return at < line.length() && Character.isLowSurrogate(line.charAt(at)) ? at - 1 : at;
    }

    /** Puts each element of an object or an array on its own line. Returns any other text as it is. */
    private static String indented(String text) {
        boolean isStructure = text.startsWith("{") || text.startsWith("[");
        return isStructure
                ? JsonLayout.INDENTED.reformat(text, INDENTED_CHARS_MAX).orElse(text)
                : text;
    }

    private List<String> lines() {
        int shorter = Math.min(before.size(), after.size());
        int begin = 0;
        while (begin < shorter && before.get(begin).equals(after.get(begin))) {
            begin++;
        }
        int end = 0;
        while (begin + end < shorter && before.get(before.size() - 1 - end).equals(after.get(after.size() - 1 - end))) {
            end++;
        }
        try {
            List<Change> changes = new MyersDiff<String>(this::isSame)
                    .computeDiff(
                            before.subList(begin, before.size() - end),
                            after.subList(begin, after.size() - end),
                            new Limit());
            for (Change change : changes) {
                removed.set(begin + change.startOriginal, begin + change.endOriginal);
                added.set(begin + change.startRevised, begin + change.endRevised);
            }
        } catch (CancellationException tooLong) {
            removed.set(begin, before.size() - end);
            added.set(begin, after.size() - end);
        }
        return shown();
    }

    private boolean isSame(String one, String other) {
        effort += 1 + (one.length() + other.length()) / CHARS_OF_AN_EFFORT;
        return one.equals(other);
    }

    private List<String> shown() {
        List<String> lines = new ArrayList<>();
        int x = 0;
        int y = 0;
        while ((x < before.size() || y < after.size()) && lines.size() < SHOWN_LINES_MAX) {
            if (removed.get(x)) {
                lines.add("- " + TerminalText.of(before.get(x++)));
            } else if (added.get(y)) {
                lines.add("+ " + TerminalText.of(after.get(y++)));
            } else {
                int same = Math.min(untilChange(removed, x, before.size()), untilChange(added, y, after.size()));
                boolean isLast = x + same == before.size() && y + same == after.size();
                addUnchanged(lines, before.subList(x, x + same), x + y == 0 ? 0 : CONTEXT, isLast ? 0 : CONTEXT);
                x += same;
                y += same;
            }
        }
        int omitted = removed.get(x, before.size()).cardinality()
                + added.get(y, after.size()).cardinality();
        if (omitted > 0) {
            lines.add("  (" + omitted + " more changed lines; --output json prints the whole values)");
        }
        return lines;
    }

    private static int untilChange(BitSet changed, int from, int size) {
        int next = changed.nextSetBit(from);
        return (next < 0 ? size : next) - from;
    }

    private static void addUnchanged(List<String> lines, List<String> same, int first, int last) {
        int hidden = Math.max(0, same.size() - first - last);
        int head = hidden == 0 ? same.size() : first;
        same.subList(0, head).forEach(line -> lines.add("  " + TerminalText.of(line)));
        if (hidden > 0) {
            lines.add("  (" + hidden + " unchanged " + (hidden == 1 ? "line)" : "lines)"));
            same.subList(head + hidden, same.size()).forEach(line -> lines.add("  " + TerminalText.of(line)));
        }
    }

    /** Ends a search that exceeds a limit. */
    private final class Limit implements DiffAlgorithmListener {
        @Override
        public void diffStart() {
            effort = 0;
        }

        @Override
        public void diffStep(int edits, int editsMax) {
            if (edits > EDITS_MAX || effort > EFFORT_MAX) {
                throw new CancellationException();
            }
        }

        @Override
        public void diffEnd() {
            // The search holds nothing that must be released.
        }
    }

    /** The lines of a string, which are cut out only when they are needed. */
    private static final class Lines extends AbstractList<String> {
        private final String text;

        /** Where each line begins, and where one more would. */
        private final int[] starts;

        Lines(String text) {
            this.text = text;
            int count = text.isEmpty() ? 0 : 1;
            for (int at = 0; at < text.length(); at++) {
                count += text.charAt(at) == '\n' ? 1 : 0;
            }
            this.starts = new int[count + 1];
            for (int line = 1; line < count; line++) {
                starts[line] = text.indexOf('\n', starts[line - 1]) + 1;
            }
            starts[count] = text.length() + 1;
        }

        @Override
        public String get(int line) {
            return text.substring(starts[line], starts[line + 1] - 1);
        }

        @Override
        public int size() {
            return starts.length - 1;
        }
    }
}
