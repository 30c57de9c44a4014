package io.paddock.provision;

import io.paddock.provision.file.FalseBlanks;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.reader.StreamReader;

/** Rejects characters in YAML that the author cannot have meant, and mostly cannot see. */
final class YamlSlips {
    /** The indentation and a key with its colon, each of which may be missing, and the next character. */
    private static final Pattern BEFORE_VALUE =
            Pattern.compile("^[ -]*+(?:[^\\s\\p{Z}\u200b\u2060\ufeff:'\"#]++:)?(.)", Pattern.DOTALL);

    /** A text in typographic quotes, or its beginning up to a comment or a colon. */
    private static final Pattern TYPOGRAPHIC = Pattern.compile(
            "[\u201c\u201e\u201d][^\u201c\u201d]*[\u201c\u201d]?|[\u2018\u201a][^\u2018\u2019]*[\u2018\u2019]?");

    private YamlSlips() {}

    /** Fails if the text contains a character that YAML does not allow. */
    static void refuseUnprintable(String file, String text) {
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

    /**
     * Refuses false blanks at the ends of a text without quotes and after the colon of a key, and typographic quotes
     * around a text.
     */
    static void refuseSlips(String file, ScalarNode scalar) {
        if (scalar.getScalarStyle() != ScalarStyle.PLAIN || isVisibleAscii(scalar.getValue())) {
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

    /** Fails if a character that looks like a blank explains the parser's error, which may be in the line after it. */
    static void refuseFalseBlankNear(String file, String text, Mark error) {
        List<String> lines = text.lines().limit(error.getLine() + 1L).toList();
        for (int at = Math.max(0, lines.size() - 2); at < lines.size(); at++) {
            OptionalInt found = falseBlankBeforeValue(lines.get(at));
            if (found.isPresent()) {
                throw SourceNode.failure(
                        file + ":" + (at + 1) + ":" + (lines.get(at).indexOf(found.getAsInt()) + 1),
                        "not YAML: found " + FalseBlanks.advice(found.getAsInt()));
            }
        }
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

    /** Each slip needs another character, and the patterns are slow for a large source. */
    private static boolean isVisibleAscii(String text) {
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c < ' ' || c > '~') {
                return false;
            }
        }
        return true;
    }
}
