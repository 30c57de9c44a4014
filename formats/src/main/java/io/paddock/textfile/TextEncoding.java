package io.paddock.textfile;

import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * The encoding of a text, detected by its first bytes.
 *
 * @param charset the encoding
 * @param markLength the length of the byte-order mark
 */
record TextEncoding(Charset charset, int markLength) {
    /** The number of bytes that {@link #of} needs. */
    static final int BYTES_SEEN = 4;

    private static final String MARK = "\ufeff";

    /** UTF-32 comes first, because its mark starts with that of UTF-16. */
    private static final List<Charset> MARKED = List.of(
            Charset.forName("UTF-32LE"),
            Charset.forName("UTF-32BE"),
            StandardCharsets.UTF_8,
            StandardCharsets.UTF_16LE,
            StandardCharsets.UTF_16BE);

    /** Detects the encoding. Without a mark, a zero in one of the first two bytes means UTF-16. */
    static TextEncoding of(byte[] text) {
        for (Charset charset : MARKED) {
            byte[] mark = MARK.getBytes(charset);
            int end = Math.min(mark.length, text.length);
            if (Arrays.equals(mark, 0, mark.length, text, 0, end)) {
                return new TextEncoding(charset, mark.length);
            }
        }
        boolean isWide = text.length >= 2 && (text[0] == 0) != (text[1] == 0);
        if (!isWide) {
            return new TextEncoding(StandardCharsets.UTF_8, 0);
        }
        return new TextEncoding(text[1] == 0 ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE, 0);
    }

    /** Returns the bytes after the mark. */
    ByteBuffer afterMark(byte[] text) {
        return ByteBuffer.wrap(text, markLength, text.length - markLength);
    }
}
