package io.paddock.server.http.api;

import io.paddock.outcome.ErrorCode;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the headers {@code Content-Type} and {@code Accept}, and the strings that they describe. */
final class MediaTypes {
    private static final int UNSUPPORTED_TYPE = 415;
    private static final Pattern CHARSET = Pattern.compile("(?i);\\s*charset=\"?([^\";\\s]*)");
    private static final Pattern WEIGHT = Pattern.compile("(?i);\\s*q=(\\d(?:\\.\\d*)?|\\.\\d+)");

    private MediaTypes() {}

    /** Returns the type in lower case, without its parameters. */
    static String typeOf(String header) {
        int end = header.indexOf(';');
        return (end < 0 ? header : header.substring(0, end))
                .toLowerCase(Locale.ROOT)
                .strip();
    }

    /** Returns whether {@code Accept} names raw data, and does not prefer JSON. */
    static boolean prefersRaw(String accept) {
        double raw = weight(accept, ApiNames.RAW);
        return raw > 0 && raw >= weight(accept, ApiNames.JSON);
    }

    private static double weight(String accept, String type) {
        return Arrays.stream(accept.split(",", -1))
                .filter(range -> typeOf(range).equals(type))
                .map(WEIGHT::matcher)
                .mapToDouble(weight -> weight.find() ? Double.parseDouble(weight.group(1)) : 1)
                .max()
                .orElse(0);
    }

    /** Returns a body as a string, in the charset of its {@code Content-Type} or else in UTF-8. */
    static String textOf(byte[] body, String contentType) throws Failure {
        Charset charset = charsetOf(contentType);
        return decoded(body, charset).orElseThrow(() -> Failure.badRequest("the body is not valid " + charset.name()));
    }

    private static Charset charsetOf(String contentType) throws Failure {
        Matcher named = CHARSET.matcher(contentType);
        try {
            return named.find() ? Charset.forName(named.group(1)) : StandardCharsets.UTF_8;
        } catch (IllegalArgumentException unknown) {
            throw unsupportedType("the charset in Content-Type is unknown; send UTF-8");
        }
    }

    /** Returns nothing if the bytes are not valid in this charset. */
    static Optional<String> decoded(byte[] bytes, Charset charset) {
        try {
            return Optional.of(
                    charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException invalid) {
            return Optional.empty();
        }
    }

    static Failure unsupportedType(String message) {
        return new Failure(UNSUPPORTED_TYPE, Failure.nameOf(ErrorCode.BAD_ARGUMENTS), message);
    }
}
