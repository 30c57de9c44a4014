package io.paddock.cluster.tls;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;

/** Encodes the ASN.1 values of certificates, revocation lists and OCSP responses. */
final class Der {
    static final int BOOLEAN = 0x01;
    static final int INTEGER = 0x02;
    static final int OCTETS = 0x04;
    static final int ENUMERATED = 0x0a;
    static final int SEQUENCE = 0x30;

    private static final int BITS = 0x03;
    private static final int OBJECT_ID = 0x06;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final String ECDSA_WITH_SHA256 = "2a8648ce3d040302";

    private Der() {}

    /** Encodes a value: its tag, its length and its parts. */
    static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 0x7f) {
            out.write(0x81);
        }
        out.write(length);
        for (byte[] part : parts) {
            out.writeBytes(part);
        }
        return out.toByteArray();
    }

    /** Encodes an object identifier, given its content in hexadecimal digits. */
    static byte[] objectId(String digits) {
        return der(OBJECT_ID, HexFormat.of().parseHex(digits));
    }

    /** Encodes a time as certificates and revocation lists have it until 2049. */
    static byte[] utcTime(Instant time) {
        return time(UTC_TIME, "yyMMddHHmmss'Z'", time);
    }

    /** Encodes a time as OCSP has it. */
    static byte[] generalizedTime(Instant time) {
        return time(GENERALIZED_TIME, "yyyyMMddHHmmss'Z'", time);
    }

    private static byte[] time(int tag, String pattern, Instant time) {
        String digits = DateTimeFormatter.ofPattern(pattern, Locale.ROOT)
                .withZone(ZoneOffset.UTC)
                .format(time);
        return der(tag, digits.getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns the algorithm of {@link #signed}. */
    static byte[] algorithm() {
        return der(SEQUENCE, objectId(ECDSA_WITH_SHA256));
    }

    /** Returns the sequence of a value, the algorithm and the value's signature. */
    static byte[] signed(byte[] value, PrivateKey key) throws GeneralSecurityException {
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(key);
        signature.update(value);
        return der(SEQUENCE, value, algorithm(), der(BITS, new byte[1], signature.sign()));
    }
}
