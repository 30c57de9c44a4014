package io.paddock.textfile;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Reads text as editors and shells save it: in UTF-8, or in UTF-16 as Windows tools write it, with or without a
 * byte-order mark. The methods differ in how they treat invalid UTF-8.
 */
public final class TextFile {
    private static final String BYTE_ORDER_MARK = "\ufeff";
    private static final String END_IN_DOS = "\u001a";
    /** Line ends of Unicode, which some editors and web pages use, and those of old Macs. Not all parsers recognise them. */
    private static final Pattern UNUSUAL_LINE_END = Pattern.compile("[\\u0085\\u2028\\u2029]|\\r(?!\\n)");
    /** A superset of Latin-1, which ZooKeeper uses. */
    private static final String WINDOWS = "windows-1252";

    private TextFile() {}

    /**
     * Reads a file of a server's configuration. Treats invalid UTF-8 as Windows-1252, removes all byte-order marks, and
     * replaces line ends that Java's parsers do not recognise.
     */
    public static String readLeniently(Path file) throws IOException {
        return decodeLeniently(Files.readAllBytes(file));
    }

    /** Decodes the contents of a file like {@link #readLeniently}. */
    public static String decodeLeniently(byte[] bytes) {
        String text = decode(bytes, WINDOWS).replace(BYTE_ORDER_MARK, "");
        return UNUSUAL_LINE_END.matcher(text).replaceAll("\n");
    }

    /** Decodes a client's properties file. Treats invalid UTF-8 as ISO 8859-1, as ZooKeeper does. */
    public static String decodeProperties(byte[] bytes) {
        return decode(bytes, StandardCharsets.ISO_8859_1.name());
    }

    private static String decode(byte[] bytes, String unlessUtf8) {
        TextEncoding encoding = TextEncoding.of(bytes);
        if (!encoding.charset().equals(StandardCharsets.UTF_8)) {
            return encoding.charset().decode(encoding.afterMark(bytes)).toString();
        }
        try {
            return encoding.charset()
                    .newDecoder()
                    .decode(encoding.afterMark(bytes))
                    .toString();
        } catch (CharacterCodingException notUtf8) {
            return new String(bytes, Charset.forName(unlessUtf8));
        }
    }

    /**
     * Decodes a text that must be valid.
     *
     * @throws InvalidTextException with the place of the first invalid character, and without the text, which may be secret
     */
    public static String decodeStrictly(byte[] bytes) throws InvalidTextException {
        TextEncoding encoding = TextEncoding.of(bytes);
        ByteBuffer rest = encoding.afterMark(bytes);
        try {
            String text = encoding.charset().newDecoder().decode(rest).toString();
            return text.endsWith(END_IN_DOS) ? text.substring(0, text.length() - 1) : text;
        } catch (CharacterCodingException e) {
            ByteBuffer before = encoding.afterMark(bytes).limit(rest.position());
            String text = encoding.charset().decode(before).toString();
            long line = text.chars().filter(c -> c == '\n').count() + 1;
            int column = text.length() - text.lastIndexOf('\n');
            throw new InvalidTextException(line + ":" + column + ": this character is not in the encoding "
                    + encoding.charset() + "; save the file as UTF-8");
        }
    }

    /** Returns a reader for a stream that may remain open for long. Its lines are available as soon as they arrive. */
    public static BufferedReader reader(InputStream stream) throws IOException {
        byte[] first = new byte[TextEncoding.BYTES_SEEN];
        // A single read returns what is available, because a person may have typed only one line.
        int length = Math.max(0, stream.read(first));
        TextEncoding encoding = TextEncoding.of(Arrays.copyOf(first, length));
        int markLength = encoding.markLength();
        InputStream whole =
                new SequenceInputStream(new ByteArrayInputStream(first, markLength, length - markLength), stream);
        return new BufferedReader(new InputStreamReader(whole, encoding.charset()));
    }
}
