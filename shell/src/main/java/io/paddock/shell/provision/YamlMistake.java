package io.paddock.shell.provision;

import io.paddock.shell.file.FalseBlanks;
import io.paddock.shell.outcome.ShellFailure;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.reader.StreamReader;

/** Explains errors in YAML, in particular characters that look like a blank. */
final class YamlMistake {
    /** The indentation and a key with its colon, each of which may be missing, and the next character. */
    private static final Pattern BEFORE_VALUE =
            Pattern.compile("^[ -]*+(?:[^\\s\\p{Z}\u200b\u2060\ufeff:'\"#]++:)?(.)", Pattern.DOTALL);

    /** A text in typographic quotes, or its beginning up to a comment or a colon. */
    private static final Pattern TYPOGRAPHIC = Pattern.compile(
            "[\u201c\u201e\u201d][^\u201c\u201d]*[\u201c\u201d]?|[\u2018\u201a][^\u2018\u2019]*[\u2018\u2019]?");

    private final String file;
    private final String text;

    YamlMistake(String file, String text) {
        this.file = file;
        this.text = text;
    }

    /** Fails if the text contains a character that YAML does not allow. */
    void refuseUnprintable() {
        int line = 1;
        int lineStart = 0;
        int at = 0;
        while (at < text.length()) {
            int c = text.codePointAt(at);
            if (c == '\n') {
                line++;
                lineStart = at + 1;
            } else if ((c < ' ' || c > '~') && !StreamReader.isPrintable(c)) {
                throw SourceNode.failure(
                        file + ":" + line + ":" + (at - lineStart + 1),
                        String.format(
                                Locale.ROOT, "not YAML: U+%04X is a control character; give such data as $base64", c));
            }
            at += Character.charCount(c);
        }
    }

    /** Returns the parser's error, or a false blank near that position if it explains the error. */
    ShellFailure explain(MarkedYAMLException e) {
        Mark mark = e.getProblemMark();
        if (mark != null) {
            List<String> lines = text.lines().limit(mark.getLine() + 1L).toList();
            // If a value continues on the next line, the parser reports the error there.
            for (int line = lines.size() - 1; line >= Math.max(0, lines.size() - 2); line--) {
                refuseFalseBlank(lines.get(line), line);
            }
        }
        if (text.startsWith("```")) {
            return SourceNode.failure(file + ":1:1", "not YAML: found a Markdown code fence; remove its lines");
        }
        String context = e.getContext() == null ? "" : e.getContext() + ", ";
        return SourceNode.failure(YamlSource.where(file, mark), "not YAML: " + context + e.getProblem());
    }

    /**
     * Refuses false blanks at the ends of a text without quotes and after the colon of a key, and typographic quotes
     * around a text.
     */
    static void refuseSlips(String file, ScalarNode scalar) {
        if (scalar.getScalarStyle() != ScalarStyle.PLAIN) {
            return;
        }
        String where = YamlSource.where(file, scalar.getStartMark());
        FalseBlanks.atEdgeOf(scalar.getValue()).ifPresent(c -> {
            throw SourceNode.failure(
                    where,
                    "this text begins or ends with " + FalseBlanks.advice(c)
                            + ", or put the text in quotes if the character belongs to it");
        });
        if (TYPOGRAPHIC.matcher(scalar.getValue()).matches()) {
            throw SourceNode.failure(
                    where,
                    "the quote " + scalar.getValue().charAt(0)
                            + " is a typographic one; type \" or ', or put them around the text if it belongs to it");
        }
        if (isFirstInLine(scalar.getStartMark())) {
            falseBlankBeforeValue(scalar.getValue()).ifPresent(c -> {
                throw SourceNode.failure(where, "the colon is followed by " + FalseBlanks.advice(c));
            });
        }
    }

    private void refuseFalseBlank(String line, int number) {
        falseBlankBeforeValue(line).ifPresent(c -> {
            throw SourceNode.failure(
                    file + ":" + (number + 1) + ":" + (line.indexOf(c) + 1),
                    "not YAML: found " + FalseBlanks.advice(c));
        });
    }

    private static OptionalInt falseBlankBeforeValue(String line) {
        Matcher before = BEFORE_VALUE.matcher(line);
        boolean isFalse = before.find() && FalseBlanks.contains(before.group(1).charAt(0));
        return isFalse ? OptionalInt.of(before.group(1).charAt(0)) : OptionalInt.empty();
    }

    private static boolean isFirstInLine(Mark mark) {
        int[] text = mark.getBuffer();
        int at = mark.getPointer() - 1;
        while (at >= 0 && (text[at] == ' ' || text[at] == '-')) {
            at--;
        }
        return at < 0 || text[at] == '\n' || text[at] == '\r';
    }
}
