package io.paddock.server.security.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;

/**
 * Converts private keys from the formats that OpenSSL wrote before version 3: {@code RSA PRIVATE KEY} (PKCS #1) and
 * {@code EC PRIVATE KEY} (SEC 1). Java supports only PKCS #8, which wraps the same key with the name of its algorithm.
 */
final class TraditionalKey {
    private static final int INTEGER = 0x02;
    private static final int OCTETS = 0x04;
    private static final int SEQUENCE = 0x30;
    /** The tag of the parameters in a SEC 1 key, which name its curve. */
    private static final int PARAMETERS = 0xa0;

    private static final int LONG_FORM = 0x80;
    private static final int BYTE_MAX = 0xff;
    private static final byte[] VERSION = element(INTEGER, new byte[1]);
    private static final byte[] RSA = HexFormat.of().parseHex("300d06092a864886f70d0101010500");
    private static final byte[] ELLIPTIC_CURVE = HexFormat.of().parseHex("06072a8648ce3d0201");

    private TraditionalKey() {}

    static PKCS8EncodedKeySpec ofRsa(byte[] key) {
        return inEnvelope(RSA, key);
    }

    /** @throws IOException if the key does not contain its curve */
    static PKCS8EncodedKeySpec ofEllipticCurve(byte[] key) throws IOException {
        return inEnvelope(element(SEQUENCE, ELLIPTIC_CURVE, curve(key)), key);
    }

    private static PKCS8EncodedKeySpec inEnvelope(byte[] algorithm, byte[] key) {
        return new PKCS8EncodedKeySpec(element(SEQUENCE, VERSION, algorithm, element(OCTETS, key)));
    }

    private static byte[] curve(byte[] key) throws IOException {
        ByteBuffer fields = ByteBuffer.wrap(key);
        enter(fields);
        while (fields.hasRemaining()) {
            int tag = fields.get() & 0xff;
            byte[] content = new byte[length(fields)];
            fields.get(content);
            if (tag == PARAMETERS) {
                return content;
            }
        }
        throw new IOException("the private key does not name its curve");
    }

    private static void enter(ByteBuffer sequence) {
        sequence.get();
        length(sequence);
    }

    private static int length(ByteBuffer in) {
        int first = in.get() & 0xff;
        if (first < LONG_FORM) {
            return first;
        }
        int length = 0;
        for (int i = first - LONG_FORM; i > 0; i--) {
            length = (length << Byte.SIZE) | (in.get() & 0xff);
        }
        return Math.min(Math.max(0, length), in.remaining());
    }

    private static byte[] element(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream element = new ByteArrayOutputStream();
        element.write(tag);
        int length = content.size();
        if (length >= LONG_FORM) {
            // Java accepts only the shortest encoding.
            element.write(LONG_FORM + (length > BYTE_MAX ? 2 : 1));
        }
        if (length > BYTE_MAX) {
            element.write(length >> Byte.SIZE);
        }
        element.write(length);
        element.writeBytes(content.toByteArray());
        return element.toByteArray();
    }
}
