package io.paddock.cluster.tls;

import static io.paddock.cluster.tls.Der.ENUMERATED;
import static io.paddock.cluster.tls.Der.OCTETS;
import static io.paddock.cluster.tls.Der.SEQUENCE;
import static io.paddock.cluster.tls.Der.der;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;

/**
 * An OCSP responder (RFC 6960). It reports all certificates as good, or all as revoked after {@link #revokeAll}. Safe
 * for all threads.
 */
final class Responder implements HttpHandler {
    /** The JVM argument for a server that asks this responder. A test's process may pause for longer than the default of 2 s. */
    static final String LONG_TIMEOUT = "-Dcom.sun.security.ocsp.timeout=8";

    private static final int GOOD = 0x80;
    /** Also the tag of other values with the explicit tag 1. */
    private static final int REVOKED = 0xa1;

    private static final int RESPONSE = 0xa0;
    private static final String BASIC_RESPONSE = "2b0601050507300101";

    private final Issuer signer;
    private volatile boolean isAllRevoked;

    Responder(Issuer signer) {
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
        byte[] now = Der.generalizedTime(time);
        // Java ignores a revocation that is later than the start of its check.
        byte[] status = isAllRevoked ? der(REVOKED, Der.generalizedTime(time.minusSeconds(60))) : der(GOOD);
        byte[] who = der(0xa1, signer.name().getEncoded());
        byte[] responseData = der(SEQUENCE, who, now, der(SEQUENCE, der(SEQUENCE, certificateId, status, now)));
        byte[] response =
                der(SEQUENCE, Der.objectId(BASIC_RESPONSE), der(OCTETS, Der.signed(responseData, signer.key())));
        return der(SEQUENCE, der(ENUMERATED, new byte[1]), der(RESPONSE, response));
    }
}
