package io.paddock.server.client;

import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * The reason why a client's TLS handshake failed.
 *
 * @param refusal the cause
 * @param detail Java's message
 */
record TlsFailure(Refusal refusal, String detail) {

    /** The alerts of clients that do not accept a certificate. */
    private static final List<String> DISTRUST =
            List.of("certificate_unknown", "unknown_ca", "bad_certificate", "certificate_expired");

    /** Returns the failure if {@code thrown} comes from TLS. */
    static Optional<TlsFailure> in(Throwable thrown) {
        Throwable inner = thrown instanceof SSLException || thrown.getCause() == null ? thrown : thrown.getCause();
        if (inner instanceof SSLException failure) {
            String detail = rootMessage(failure);
            return Optional.of(new TlsFailure(refusal(failure, detail), detail));
        }
        return Optional.empty();
    }

    private static Refusal refusal(SSLException failure, String detail) {
        if (failure instanceof NotSslRecordException) {
            return Refusal.TLS_PLAIN_TEXT;
        }
        if (detail.contains("Empty client certificate chain")) {
            return Refusal.TLS_NO_CERTIFICATE;
        }
        if (detail.startsWith("Received fatal alert") && DISTRUST.stream().anyMatch(detail::contains)) {
            return Refusal.TLS_UNTRUSTED_SERVER;
        }
        return failure.getCause() instanceof CertificateException || detail.contains("certification path")
                ? Refusal.TLS_UNTRUSTED_CLIENT
                : Refusal.TLS_FAILED;
    }

    private static String rootMessage(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null && root.getCause().getMessage() != null) {
            root = root.getCause();
        }
        return String.valueOf(root.getMessage());
    }
}
