package io.paddock.server.ensemble.peer;

import io.netty.handler.ssl.NotSslRecordException;
import io.paddock.server.process.Printable;
import java.security.cert.CertificateException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why this server has refused the TLS handshake of another one, which learns no details. Logs at most once a minute,
 * because anybody can connect. Owned by the event loop.
 */
final class TlsRefusals {
    private static final Logger LOG = LoggerFactory.getLogger(TlsRefusals.class);
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private long loggedNanos = System.nanoTime() - PAUSE_NANOS;

    /** Leaves out connections that merely end or time out. */
    void report(String address, Throwable failure) {
        if (failure instanceof NotSslRecordException) {
            warn(address, "it sent plain text; set portUnification=true until all servers have sslQuorum=true");
        } else if (failure.getCause() instanceof CertificateException refused) {
            warn(address, String.valueOf(refused.getMessage()));
        }
    }

    private void warn(String address, String reason) {
        long nowNanos = System.nanoTime();
        if (nowNanos - loggedNanos >= PAUSE_NANOS) {
            loggedNanos = nowNanos;
            LOG.warn(
                    "the TLS handshake of the server at {} failed: {}"
                            + "; check the certificates, and see docs/secure/setup.md#the-files-of-a-server",
                    address,
                    Printable.of(reason));
        }
    }
}
