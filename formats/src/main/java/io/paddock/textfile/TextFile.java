package io.paddock.textfile;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Reads text in UTF-8, or in the UTF-16 that a byte-order mark announces. The methods differ in how they treat invalid
 * UTF-8. Their errors have the place of the cause, but not the text, which may be secret.
 */
public final class TextFile {
    private static final int MARK_BYTES_MAX = 3;
    private static final Mark NO_MARK = new Mark(StandardCharsets.UTF_8, 0);
    private static final String END_IN_DOS = "\u001a";
    private static final String REMEDY = "; save the file as UTF-8";

    private TextFile() {}

    /**
     * The encoding of a text.
     *
     * @param length the bytes of its byte-order mark
     */
    public record Mark(Charset charset, int length) {}

    /** Returns the encoding that the first bytes announce, or UTF-8. */
    public static Mark markOf(byte[] bytes) {
        // Loading the library takes 30 ms of a start, and no mark begins with a byte of ASCII.
        return bytes.length == 0 || bytes[0] >= 0 ? NO_MARK : readMark(bytes);
    }

    private static Mark readMark(byte[] bytes) {
        try (BOMInputStream in = BOMInputStream.builder()
                .setInputStream(new ByteArrayInputStream(bytes))
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get()) {
            return in.hasBOM()
                    ? new Mark(
                            Charset.forName(in.getBOMCharsetName()), in.getBOM().length())
                    : NO_MARK;
        } catch (IOException e) {
            throw new UncheckedIOException("reading an array cannot fail", e);
        }
    }

    /** Reads a file of a server's configuration with {@link #decodeLeniently}. */
    public static String readLeniently(Path file) throws IOException {
        return decodeLeniently(Files.readAllBytes(file));
    }

    /**
     * Decodes a configuration, in which a comment in Latin-1 must do no harm. Treats invalid UTF-8 as Windows-1252,
     * removes the byte-order marks of concatenated files, and replaces a carriage return that ends a line alone.
     */
    public static String decodeLeniently(byte[] bytes) throws InvalidTextException {
        String text = decode(bytes, "windows-1252").replace("\ufeff", "").replaceAll("\r(?!\n)", "\n");
        for (char separator : "\u0085\u2028\u2029".toCharArray()) {
            // After a comment, this character would hide a line that an editor shows.
            if (text.indexOf(separator) >= 0) {
                throw failureAfter(
                        text.substring(0, text.indexOf(separator)),
                        "this line end is one that only some programs know; save the file with LF or CRLF");
            }
        }
        return text;
    }

    /** Decodes properties. Treats invalid UTF-8 as ISO 8859-1, as {@code PropertyResourceBundle} does. */
    public static String decodeProperties(byte[] bytes) throws InvalidTextException {
        return withoutEnd(decode(bytes, StandardCharsets.ISO_8859_1.name()));
    }

    /** Decodes a text that must be valid. */
    public static String decodeStrictly(byte[] bytes) throws InvalidTextException {
        return withoutEnd(decode(bytes, ""));
    }

    /** The argument {@code unlessUtf8} names the encoding of a text that is no UTF-8, or is empty if that is an error. */
    private static String decode(byte[] bytes, String unlessUtf8) throws InvalidTextException {
        Mark mark = markOf(bytes);
        ByteBuffer rest = ByteBuffer.wrap(bytes, mark.length(), bytes.length - mark.length());
        // This quick way replaces invalid bytes with a character that valid text rarely has.
        String text = new String(bytes, mark.length(), bytes.length - mark.length(), mark.charset());
        try {
            if (text.indexOf('\ufffd') >= 0) {
                text = mark.charset().newDecoder().decode(rest).toString();
            }
        } catch (CharacterCodingException e) {
            if (unlessUtf8.isEmpty() || !mark.charset().equals(StandardCharsets.UTF_8)) {
                throw failureAfter(
                        new String(bytes, mark.length(), rest.position() - mark.length(), mark.charset()),
                        "this character is not in the encoding " + mark.charset() + REMEDY);
            }
            text = new String(bytes, mark.length(), bytes.length - mark.length(), Charset.forName(unlessUtf8));
        }
        if (text.lastIndexOf('\0', 1) >= 0) {
            throw failureAfter("", "this is UTF-32, or UTF-16 without a byte-order mark" + REMEDY);
        }
        return text;
    }

    private static String withoutEnd(String text) {
        return text.endsWith(END_IN_DOS) ? text.substring(0, text.length() - 1) : text;
    }

    private static InvalidTextException failureAfter(String before, String cause) {
        String[] lines = before.split("\r\n?|\n", -1);
        return new InvalidTextException(lines.length + ":" + (lines[lines.length - 1].length() + 1) + ": " + cause);
    }

    /** Returns a reader for a stream that may remain open for long. Its lines are available as soon as they arrive. */
    public static BufferedReader reader(InputStream stream) throws IOException {
        byte[] first = new byte[MARK_BYTES_MAX];
        // A single read returns what is available, because a person may have typed only one short line.
        int length = Math.max(0, stream.read(first));
        Mark mark = markOf(Arrays.copyOf(first, length));
        InputStream whole =
                new SequenceInputStream(new ByteArrayInputStream(first, mark.length(), length - mark.length()), stream);
        return new BufferedReader(new InputStreamReader(whole, mark.charset()));
    }
}
