package io.paddock.cluster.tls;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;

/**
 * An OCSP responder (RFC 6960). It reports all certificates as good, or all as revoked after {@link #revokeAll}. Safe
 * for all threads.
 */
final class Responder implements HttpHandler {
    /** The JVM argument for a server that asks this responder. A test's process may pause for longer than the default of 2 s. */
    static final String LONG_TIMEOUT = "-Dcom.sun.security.ocsp.timeout=8";

    private static final int BITS = 0x03;
    private static final int OCTETS = 0x04;
    private static final int OBJECT_ID = 0x06;
    private static final int ENUMERATED = 0x0a;
    private static final int TIME = 0x18;
    private static final int SEQUENCE = 0x30;
    private static final int GOOD = 0x80;
    /** Also the tag of other values with the explicit tag 1. */
    private static final int REVOKED = 0xa1;

    private static final int RESPONSE = 0xa0;
    private static final byte[] BASIC_RESPONSE = HexFormat.of().parseHex("2b0601050507300101");
    private static final byte[] ECDSA_WITH_SHA256 = HexFormat.of().parseHex("2a8648ce3d040302");
    private static final DateTimeFormatter TIMES =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);

    private final PrivateKey key;
    private final X509Certificate signer;
    private volatile boolean isAllRevoked;

    Responder(PrivateKey key, X509Certificate signer) {
        this.key = key;
        this.signer = signer;
    }

    void revokeAll() {
        isAllRevoked = true;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] answer = answer(certificateId(request(exchange)));
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    /** Java sends short requests by GET and long ones by POST. */
    private static byte[] request(HttpExchange exchange) throws IOException {
        String context = exchange.getHttpContext().getPath() + "/";
        return exchange.getRequestMethod().equals("GET")
                ? Base64.getDecoder().decode(exchange.getRequestURI().getPath().substring(context.length()))
                : exchange.getRequestBody().readAllBytes();
    }

    /**
     * Extracts the certificate's id. In Java's request for one certificate, it follows four nested sequences, each with
     * a length of one byte.
     */
    private static byte[] certificateId(byte[] request) {
        return Arrays.copyOfRange(request, 8, 10 + request[9]);
    }

    private byte[] answer(byte[] certificateId) throws GeneralSecurityException {
        Instant time = Instant.now();
        byte[] now = time(time);
        // Java ignores a revocation that is later than the start of its check.
        byte[] status = isAllRevoked ? der(REVOKED, time(time.minusSeconds(60))) : der(GOOD);
        byte[] who = der(0xa1, signer.getSubjectX500Principal().getEncoded());
        byte[] responseData = der(SEQUENCE, who, now, der(SEQUENCE, der(SEQUENCE, certificateId, status, now)));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(key);
        signature.update(responseData);
        byte[] algorithm = der(SEQUENCE, der(OBJECT_ID, ECDSA_WITH_SHA256));
        byte[] signed = der(SEQUENCE, responseData, algorithm, der(BITS, new byte[1], signature.sign()));
        byte[] response = der(SEQUENCE, der(OBJECT_ID, BASIC_RESPONSE), der(OCTETS, signed));
        return der(SEQUENCE, der(ENUMERATED, new byte[1]), der(RESPONSE, response));
    }

    private static byte[] time(Instant time) {
        return der(TIME, TIMES.format(time).getBytes(StandardCharsets.US_ASCII));
    }

    /** Encodes an ASN.1 value: its tag, its length and its parts. */
    private static byte[] der(int tag, byte[]... parts) {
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
}
