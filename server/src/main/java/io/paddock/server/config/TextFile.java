package io.paddock.server.config;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Reads text files that people wrote, in the encodings of common editors and shells: UTF-8, UTF-16 (as written by
 * {@code >} in PowerShell), or Windows-1252, with or without a byte-order mark.
 */
public final class TextFile {
    private static final char BYTE_ORDER_MARK = '\ufeff';
    /** Line ends of Unicode, which some editors and web pages use, and those of old Macs. Not all parsers recognise them. */
    private static final Pattern UNUSUAL_LINE_END = Pattern.compile("[\\u0085\\u2028\\u2029]|\\r(?!\\n)");
    /** A superset of Latin-1, which ZooKeeper uses. Applies to every text that is not valid UTF-8. */
    private static final String WINDOWS = "windows-1252";

    private TextFile() {}

    /**
     * Returns the text without a byte-order mark, and with line ends that Java's parsers recognise.
     *
     * @throws IOException if the file cannot be read
     */
    public static String read(Path file) throws IOException {
        return decode(Files.readAllBytes(file));
    }

    static String decode(byte[] bytes) {
        String text = decodeMarked(bytes).replace(String.valueOf(BYTE_ORDER_MARK), "");
        return UNUSUAL_LINE_END.matcher(text).replaceAll("\n");
    }

    private static String decodeMarked(byte[] bytes) {
        if (startsWith(bytes, 0xff, 0xfe) || isLatin(bytes, 0)) {
            return new String(bytes, StandardCharsets.UTF_16LE);
        }
        if (startsWith(bytes, 0xfe, 0xff) || isLatin(bytes, 1)) {
            return new String(bytes, StandardCharsets.UTF_16BE);
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException other) {
            return new String(bytes, Charset.forName(WINDOWS));
        }
    }

    private static boolean startsWith(byte[] bytes, int first, int second) {
        return bytes.length >= 2 && (bytes[0] & 0xff) == first && (bytes[1] & 0xff) == second;
    }

    /**
     * Returns whether the file starts with a Latin character in UTF-16, whose other byte is zero. No other text
     * contains zeros.
     */
    private static boolean isLatin(byte[] bytes, int low) {
        return bytes.length >= 2 && bytes[low] != 0 && bytes[1 - low] == 0;
    }
}
