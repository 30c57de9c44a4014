package io.paddock.server.client;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Recognises clients of other protocols by their first four bytes. */
final class ForeignProtocol {

    private static final int TLS_HANDSHAKE = 0x1603;

    private ForeignProtocol() {}

    /** Returns the name of the protocol, or empty if it may be ZooKeeper's. */
    static Optional<String> of(int first) {
        if (first >>> Short.SIZE == TLS_HANDSHAKE) {
            return Optional.of("TLS");
        }
        String text =
                new String(ByteBuffer.allocate(Integer.BYTES).putInt(first).array(), StandardCharsets.ISO_8859_1);
        if (text.matches("GET |POST|HEAD|PUT |PRI |OPTI")) {
            return Optional.of("HTTP");
        }
        return text.matches("[\\x20-\\x7e]{4}") ? Optional.of("the text '" + text + "'") : Optional.empty();
    }
}
