package io.paddock.cluster.script;

import io.paddock.cluster.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Encodes bytes and lists as words without spaces. Plain characters stay unchanged, other bytes become {@code %} and
 * two hex digits, null is {@code ~}, and a list is {@code [a,b]}.
 */
public final class Quoting {
    /** The word for null. */
    public static final String NULL = "~";

    private static final String PLAIN = "/_-.:$+*@=";
    private static final HexFormat HEX = HexFormat.of();

    private Quoting() {}

    /** Returns the word for bytes or null. */
    public static String quote(Optional<Bytes> bytes) {
        return bytes.map(Quoting::quote).orElse(NULL);
    }

    /** Returns the word for a text. */
    public static String quote(String text) {
        return quote(Bytes.ofText(text));
    }

    /** Returns the word for an application's path, moved below the root of the run. */
    public static String belowRoot(String path) {
        if (path.equals("/")) {
            return "$";
        }
        return (path.startsWith("/") ? "$" : "") + quote(path).replace("$", "%24");
    }

    static String quote(Bytes bytes) {
        StringBuilder word = new StringBuilder();
        for (byte each : bytes.toArray()) {
            if (isPlain(each)) {
                word.append((char) each);
            } else {
                word.append('%').append(HEX.toHighHexDigit(each)).append(HEX.toLowHexDigit(each));
            }
        }
        return word.toString();
    }

    /** Returns the text that a word represents, decoded as UTF-8; empty for null. */
    public static String unquoted(String word) {
        return unquote(word).map(Bytes::text).orElse("");
    }

    /** Returns the bytes that a word represents; empty for null. */
    public static Optional<Bytes> unquote(String word) {
        if (word.equals(NULL)) {
            return Optional.empty();
        }
        byte[] bytes = word.getBytes(StandardCharsets.UTF_8);
        int length = 0;
        for (int at = 0; at < bytes.length; at++) {
            int value = bytes[at];
            if (value == '%') {
                if (at + 2 >= bytes.length) {
                    throw new IllegalArgumentException("expected two hex digits after %");
                }
                value = (HexFormat.fromHexDigit(bytes[at + 1]) << 4) | HexFormat.fromHexDigit(bytes[at + 2]);
                at += 2;
            }
            bytes[length++] = (byte) value;
        }
        return Optional.of(Bytes.copyOf(Arrays.copyOf(bytes, length)));
    }

    /** Returns the SHA-256 of a word, in hex digits. */
    public static String hash(String word) {
        try {
            return HEX.formatHex(MessageDigest.getInstance("SHA-256").digest(word.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** Formats a list of words that are already quoted. */
    public static String list(List<String> words) {
        return words.stream().collect(Collectors.joining(",", "[", "]"));
    }

    /** Returns the quoted words of a list, or empty if the list is null. */
    public static Optional<List<String>> items(String word) {
        if (word.equals(NULL)) {
            return Optional.empty();
        }
        if (!word.startsWith("[") || !word.endsWith("]")) {
            throw new IllegalArgumentException("expected [a,b,...] or ~ but got " + word);
        }
        String inside = word.substring(1, word.length() - 1);
        return Optional.of(inside.isEmpty() ? List.of() : new ArrayList<>(List.of(inside.split(",", -1))));
    }

    private static boolean isPlain(byte each) {
        return (each >= 'a' && each <= 'z')
                || (each >= 'A' && each <= 'Z')
                || (each >= '0' && each <= '9')
                || (each > 0 && PLAIN.indexOf(each) >= 0);
    }
}
