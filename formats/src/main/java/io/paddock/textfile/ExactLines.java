package io.paddock.textfile;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The lines of a file for an edit that keeps all other bytes. They have the numbers that they have in {@link
 * TextFile#readLeniently}. Only ASCII is certain to be decoded correctly.
 *
 * @param mark the byte-order mark, or nothing
 * @param lines each with its line end
 */
public record ExactLines(Charset charset, String mark, List<String> lines) {

    private static final String MARK = "\ufeff";

    /** Splits the contents of a file. Fails if they are invalid UTF-16 or UTF-32. */
    public static ExactLines of(byte[] bytes) throws InvalidTextException {
        TextEncoding encoding = TextEncoding.of(bytes);
        String text = encoding.charset().decode(encoding.afterMark(bytes)).toString();
        ExactLines unicode = new ExactLines(
                encoding.charset(), encoding.markLength() > 0 ? MARK : "", split(text, "\\n\\u0085\\u2028\\u2029"));
        if (Arrays.equals(unicode.encode(text), bytes)) {
            return unicode;
        }
        if (!encoding.charset().equals(StandardCharsets.UTF_8)) {
            throw new InvalidTextException("the file is not valid " + encoding.charset());
        }
        return new ExactLines(
                StandardCharsets.ISO_8859_1, "", split(new String(bytes, StandardCharsets.ISO_8859_1), "\\n"));
    }

    private static List<String> split(String text, String ends) {
        return Pattern.compile("(?<=[" + ends + "])|(?<=\\r)(?!\\n)")
                .splitAsStream(text)
                .toList();
    }

    /** Returns a text with the encoding and the mark of the file. */
    public byte[] encode(String text) {
        return (mark + text).getBytes(charset);
    }
}
