package io.paddock.server.http.api;

import io.paddock.outcome.ErrorCode;
import io.paddock.server.http.transport.HttpRequest;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the headers {@code Content-Type} and {@code Accept}, and the strings that they describe. */
final class MediaTypes {
    private static final int UNSUPPORTED_TYPE = 415;
    private static final String ACCEPT = "accept";
    private static final Pattern CHARSET = Pattern.compile("(?i);\\s*charset=\"?([^\";\\s]*)");

    private MediaTypes() {}

    /** Returns the type in lower case, without its parameters. */
    static String typeOf(String header) {
        int end = header.indexOf(';');
        return (end < 0 ? header : header.substring(0, end))
                .toLowerCase(Locale.ROOT)
                .strip();
    }

    /** Returns whether {@code Accept} excludes JSON, or names raw data and does not prefer JSON. */
    static boolean prefersRaw(HttpRequest request) {
        double raw = request.weight(ACCEPT, ApiNames.RAW).orElse(0);
        return excludes(request, ApiNames.JSON)
                || (raw > 0 && raw >= request.weight(ACCEPT, ApiNames.JSON).orElse(0));
    }

    /** Returns whether {@code Accept} gives a type the weight 0. A type that it does not mention is not excluded. */
    static boolean excludes(HttpRequest request, String type) {
        return request.headers().containsKey(ACCEPT)
                && request.weight(ACCEPT, type, type.substring(0, type.indexOf('/')) + "/*", "*/*")
                                .orElse(1)
                        == 0;
    }

    /** Returns whether {@code Accept} asks for a type by its name. */
    static boolean asksFor(HttpRequest request, String type) {
        return request.weight(ACCEPT, type).orElse(0) > 0;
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
