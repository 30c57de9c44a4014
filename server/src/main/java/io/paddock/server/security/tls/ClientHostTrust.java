package io.paddock.server.security.tls;

import io.paddock.server.config.TlsSettings.ClientHost;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts what another trust manager trusts, but the certificate of the connecting side must also name its host. An engine
 * must have that side's IP address as its peer host. May wait for the DNS. Immutable.
 */
final class ClientHostTrust extends X509ExtendedTrustManager {
    private static final String NO_ADDRESS = "cannot check the host in the certificate: the address is unknown";

    private final X509ExtendedTrustManager chains;
    private final ClientHost rule;
    private final Function<InetAddress, List<String>> knownNames;

    /** @param knownNames returns names that resolve to an address, without waiting */
    ClientHostTrust(X509ExtendedTrustManager chains, ClientHost rule, Function<InetAddress, List<String>> knownNames) {
        this.chains = chains;
        this.rule = rule;
        this.knownNames = knownNames;
    }

    ClientHostTrust knowing(Function<InetAddress, List<String>> names) {
        return new ClientHostTrust(chains, rule, names);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException(NO_ADDRESS);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        chains.checkClientTrusted(chain, authType, socket);
        checkHost(chain[0], socket.getInetAddress());
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        chains.checkClientTrusted(chain, authType, engine);
        if (engine.getPeerHost() == null) {
            // Java would take that for the loopback address.
            throw new CertificateException(NO_ADDRESS);
        }
        try {
            checkHost(chain[0], InetAddress.getByName(engine.getPeerHost()));
        } catch (UnknownHostException e) {
            throw new CertificateException(NO_ADDRESS, e);
        }
    }

    void checkHost(X509Certificate certificate, InetAddress address) throws CertificateException {
        CertifiedHosts hosts = CertifiedHosts.of(certificate);
        if (hosts.hasAddress(address)) {
            return;
        }
        String expected = address.getHostAddress();
        if (rule == ClientHost.ADDRESS_OR_NAME) {
            if (knownNames.apply(address).stream().anyMatch(hosts::hasName)) {
                return;
            }
            // Java returns the address unless the name resolves to it again, so a reverse record alone proves nothing.
            String name = address.getCanonicalHostName();
            boolean hasName = !name.equals(expected);
            if (hasName && hosts.hasName(name)) {
                return;
            }
            expected += hasName ? " or " + name : ", which has no name in the DNS,";
        }
        throw new CertificateException(
                "clientHostnameVerification expects a certificate for " + expected + " but found one for " + hosts);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        chains.checkServerTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        chains.checkServerTrusted(chain, authType, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        chains.checkServerTrusted(chain, authType, engine);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return chains.getAcceptedIssuers();
    }
}
