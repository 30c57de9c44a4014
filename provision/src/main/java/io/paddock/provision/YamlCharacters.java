package io.paddock.provision;

import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Provides the whole text to SnakeYAML's scanner at once. SnakeYAML's own reader gets a kilobyte at a time and copies
 * the current line so far, which takes minutes for a value of some megabytes.
 */
final class YamlCharacters extends StreamReader {
    private static final int END = 0;

    private final int[] codePoints;
    private int pointer;
    private int documentStart;
    private int line;
    private int column;

    /** The text must contain only characters that YAML allows. */
    YamlCharacters(String text) {
        super("");
        codePoints = new int[text.codePointCount(0, text.length())];
        // A stream would take several times as long for a large text.
        for (int at = 0, i = 0; i < codePoints.length; i++) {
            codePoints[i] = text.codePointAt(at);
            at += Character.charCount(codePoints[i]);
        }
    }

    @Override
    public Mark getMark() {
        return new Mark("text", pointer, line, column, codePoints, pointer);
    }

    @Override
    public void forward() {
        forward(1);
    }

    @Override
    public void forward(int length) {
        for (int left = length; left > 0 && pointer < codePoints.length; left--) {
            int c = codePoints[pointer++];
            boolean isLineEnd = c == '\n' || c == 0x85 || c == 0x2028 || c == 0x2029 || (c == '\r' && peek() != '\n');
            line += isLineEnd ? 1 : 0;
            column = isLineEnd ? 0 : column + 1;
        }
    }

    @Override
    public int peek() {
        return peek(0);
    }

    @Override
    public int peek(int distance) {
        int at = pointer + distance;
        return at < codePoints.length ? codePoints[at] : END;
    }

    @Override
    public String prefix(int length) {
        return new String(codePoints, pointer, Math.min(length, codePoints.length - pointer));
    }

    /** The scanner requests parts of a single line. */
    @Override
    public String prefixForward(int length) {
        String prefix = prefix(length);
        pointer += length;
        column += length;
        return prefix;
    }

    @Override
    public int getColumn() {
        return column;
    }

    @Override
    public int getLine() {
        return line;
    }

    @Override
    public int getIndex() {
        return pointer;
    }

    @Override
    public int getDocumentIndex() {
        return pointer - documentStart;
    }

    @Override
    public void resetDocumentIndex() {
        documentStart = pointer;
    }
}
