package io.paddock.server.security.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts a certificate that one of several trust managers trusts. Unlike one trust store with all their CAs, this keeps
 * the rules of each for revocation and host names. Immutable.
 */
final class AnyOfTrust extends X509ExtendedTrustManager {

    private final List<X509ExtendedTrustManager> managers;

    private interface Check {
        void run(X509ExtendedTrustManager manager) throws CertificateException;
    }

    AnyOfTrust(List<X509ExtendedTrustManager> managers) {
        this.managers = List.copyOf(managers);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        requireAny(manager -> manager.checkClientTrusted(chain, authType));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        requireAny(manager -> manager.checkClientTrusted(chain, authType, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        requireAny(manager -> manager.checkClientTrusted(chain, authType, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        requireAny(manager -> manager.checkServerTrusted(chain, authType));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        requireAny(manager -> manager.checkServerTrusted(chain, authType, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        requireAny(manager -> manager.checkServerTrusted(chain, authType, engine));
    }

    private void requireAny(Check check) throws CertificateException {
        List<CertificateException> refusals = new ArrayList<>();
        for (X509ExtendedTrustManager manager : managers) {
            try {
                check.run(manager);
                return;
            } catch (CertificateException refused) {
                refusals.add(refused);
            }
        }
        CertificateException last = refusals.removeLast();
        refusals.forEach(last::addSuppressed);
        throw last;
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return managers.stream()
                .flatMap(manager -> Stream.of(manager.getAcceptedIssuers()))
                .distinct()
                .toArray(X509Certificate[]::new);
    }
}
