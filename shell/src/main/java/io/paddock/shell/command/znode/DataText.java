package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** Formats the data of a znode. */
final class DataText {
    private DataText() {}

    /** Returns the data as text if it is valid UTF-8. */
    static Optional<String> text(byte[] data) {
        try {
            return Optional.of(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(data))
                    .toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    /** Adds the data to a JSON object: {@code data} as text, or in base64 with a field that names the encoding. */
    static Json addTo(Json object, byte[] dataOrNull) {
        if (dataOrNull == null) {
            return object.and("data", Json.NULL);
        }
        return text(dataOrNull)
                .map(text -> object.and("data", Json.string(text)))
                .orElseGet(
                        () -> object.and("data", Json.string(Base64.getEncoder().encodeToString(dataOrNull)))
                                .and("encoding", Json.string("base64")));
    }
}
