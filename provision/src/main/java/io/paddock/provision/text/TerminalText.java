package io.paddock.provision.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Makes any text safe for a terminal: characters that a terminal would execute become visible.
 *
 * <p>These are the control characters except for line feed and tab, and the characters that change the direction of text
 * or separate lines. They are written as in JSON strings, so JSON keeps its meaning.
 */
public final class TerminalText {
    private static final HexFormat HEX = HexFormat.of();

    private TerminalText() {}

    /** Returns the text with its control characters escaped. */
    public static String of(String text) {
        StringBuilder shown = new StringBuilder(text.length());
        append(shown, text);
        return shown.toString();
    }

    /** Returns the same for UTF-8. A byte that is not part of a character is written like {@code \x9b}. */
    public static String of(byte[] bytes) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        CharBuffer decoded = CharBuffer.allocate(bytes.length);
        StringBuilder shown = new StringBuilder(bytes.length);
        while (rest.hasRemaining()) {
            boolean isMalformed = decoder.decode(rest, decoded.clear(), true).isError();
            append(shown, decoded.flip());
            if (isMalformed) {
                shown.append("\\x").append(HEX.toHexDigits(rest.get()));
            }
        }
        return shown.toString();
    }

    private static void append(StringBuilder shown, CharSequence text) {
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c == '\r') {
                shown.append("\\r");
            } else if (isControl(c) || changesLayout(c)) {
                shown.append("\\u").append(HEX.toHexDigits(c));
            } else {
                shown.append(c);
            }
        }
    }

    private static boolean isControl(char c) {
        return Character.isISOControl(c) && c != '\n' && c != '\t';
    }

    /** Unicode's property Bidi_Control, and the separators of lines and paragraphs. */
    private static boolean changesLayout(char c) {
        return c == 0x061c
                || c == 0x200e
                || c == 0x200f
                || (c >= 0x2028 && c <= 0x202e)
                || (c >= 0x2066 && c <= 0x2069);
    }
}
