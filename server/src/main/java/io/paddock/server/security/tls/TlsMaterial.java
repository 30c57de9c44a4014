package io.paddock.server.security.tls;

import io.paddock.server.config.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Security;
import java.security.cert.CertPathBuilder;
import java.security.cert.Certificate;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXRevocationChecker;
import java.security.cert.PKIXRevocationChecker.Option;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509KeyManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys, certificates and settings for handshakes. Immutable.
 *
 * @param key this server's key
 * @param trust the trusted certificates
 * @param settings the other settings
 */
public record TlsMaterial(X509KeyManager key, X509ExtendedTrustManager trust, TlsSettings settings) {

    private static final Logger LOG = LoggerFactory.getLogger(TlsMaterial.class);
    private static final Certificate[] NO_CHAIN = {};

    /** The property that limits revocation checks to the last certificate of a chain, for the whole JVM. */
    static final String ONLY_END_ENTITIES = "com.sun.security.onlyCheckRevocationOfEECert";

    /**
     * Reads the files.
     *
     * @throws IOException with the file's name if a file cannot be read or has the wrong contents, or if this JVM does
     *     not support a protocol or cipher
     */
    public static TlsMaterial load(TlsSettings settings) throws IOException {
        try {
            check(settings);
            return new TlsMaterial(key(settings), trust(settings), settings);
        } catch (GeneralSecurityException e) {
            throw new IOException("TLS cannot be set up with " + settings + ": " + e.getMessage(), e);
        }
    }

    private static void check(TlsSettings settings) throws IOException, GeneralSecurityException {
        var supported = SSLContext.getDefault().getSupportedSSLParameters();
        checkAll("protocol", settings.protocols(), Arrays.asList(supported.getProtocols()));
        checkAll("cipher suite", settings.ciphers(), Arrays.asList(supported.getCipherSuites()));
    }

    private static void checkAll(String what, List<String> wanted, List<String> supported) throws IOException {
        for (String name : wanted) {
            if (!supported.contains(name)) {
                throw new IOException("expected a TLS " + what + " that this JVM supports, one of " + supported
                        + ", but found " + name);
            }
        }
    }

    /** Returns {@link #trust}, which needs no reverse look-up for these names that are known to resolve to an address. */
    public X509ExtendedTrustManager trustKnowing(Function<InetAddress, List<String>> names) {
        return trust instanceof ClientHostTrust checking ? checking.knowing(names) : trust;
    }

    /** Returns the reason if a server with these settings would refuse this server's certificate for {@code host}. */
    public Optional<String> mismatchWith(String host) throws IOException {
        try {
            return settings.verifiesHostnames() ? HandshakeCheck.mismatch(key, settings, host) : Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    "cannot check the certificate in " + settings.keyStore().file(), e);
        }
    }

    /** Fails if two servers with these files could not connect to each other now, whatever their host names. */
    public void requireMutualTrust() throws IOException {
        try {
            HandshakeCheck.betweenPeers(key, chainTrust(settings), settings);
        } catch (SSLException | GeneralSecurityException e) {
            throw new IOException(
                    "a server that trusts " + settings.trustStore().file() + " would reject the certificate in "
                            + settings.keyStore().file() + " (" + e.getMessage()
                            + "): renew it, or add its CA to all trust stores",
                    e);
        }
    }

    private static X509KeyManager key(TlsSettings settings) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStoreFile.read(settings.keyStore());
        if (Collections.list(store.aliases()).stream().noneMatch(alias -> isKey(store, alias))) {
            throw new IOException(settings.keyStore().file() + ": expected a private key but found none");
        }
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, settings.keyStore().password().toCharArray());
        X509KeyManager key = Arrays.stream(factory.getKeyManagers())
                .filter(X509KeyManager.class::isInstance)
                .map(X509KeyManager.class::cast)
                .findFirst()
                .orElseThrow(() -> new IOException("this JVM has no key manager for X.509"));
        try {
            HandshakeCheck.run(key, settings);
        } catch (SSLException e) {
            throw new IOException(
                    "no client could connect with the key in "
                            + settings.keyStore().file() + ", the TLS protocols "
                            + settings.protocols() + " and the cipher suites "
                            + (settings.ciphers().isEmpty() ? "of this JVM" : settings.ciphers()) + ": "
                            + e.getMessage() + ". Remove the settings enabledProtocols and ciphersuites, or choose"
                            + " suites for that protocol and key",
                    e);
        }
        warnOfPeriods(store, settings.keyStore().file());
        return key;
    }

    private static void warnOfPeriods(KeyStore store, Path file) throws GeneralSecurityException {
        for (String alias : Collections.list(store.aliases())) {
            for (Certificate certificate : Objects.requireNonNullElse(store.getCertificateChain(alias), NO_CHAIN)) {
                X509Certificate issued = (X509Certificate) certificate;
                try {
                    issued.checkValidity();
                } catch (CertificateExpiredException | CertificateNotYetValidException e) {
                    LOG.warn(
                            "clients and servers will refuse the certificate of {} in {}, which is valid from {} to {}:"
                                    + " replace it, or correct the clock",
                            issued.getSubjectX500Principal(),
                            file,
                            issued.getNotBefore().toInstant(),
                            issued.getNotAfter().toInstant());
                }
            }
        }
    }

    private static boolean isKey(KeyStore store, String alias) {
        try {
            return store.isKeyEntry(alias);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("could not create a key store in memory", e);
        }
    }

    private static X509ExtendedTrustManager trust(TlsSettings settings) throws IOException, GeneralSecurityException {
        if (!settings.acceptedLike().isEmpty()) {
            List<X509ExtendedTrustManager> managers = new ArrayList<>();
            for (TlsSettings other : settings.acceptedLike()) {
                managers.add(trust(other));
            }
            return new AnyOfTrust(managers);
        }
        X509ExtendedTrustManager strict = chainTrust(settings);
        if (settings.verifiesClientHost()) {
            return new ClientHostTrust(strict, settings.clientHost(), address -> List.of());
        }
        return settings.verifiesHostnames() ? strict : new AnyHostTrust(strict);
    }

    /** Without a file, uses the certificates that this JVM trusts. */
    private static X509ExtendedTrustManager chainTrust(TlsSettings settings)
            throws IOException, GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(settings.trustStore().isNone() ? null : KeyStoreFile.read(settings.trustStore()));
        X509ExtendedTrustManager strict = manager(factory);
        X509Certificate[] issuers = strict.getAcceptedIssuers();
        if (issuers.length == 0 && !settings.trustStore().isNone()) {
            Path file = settings.trustStore().file();
            throw new IOException(
                    file + " holds no certificate that Java trusts, which is typical of files from `openssl pkcs12"
                            + " -export -nokeys`: use the PEM file of the certificates instead, or create the store with:"
                            + " keytool -importcert -noprompt -alias ca -file CA.pem -storetype PKCS12 -keystore "
                            + file.getFileName());
        }
        if (issuers.length > 0) {
            factory.init(new CertPathTrustManagerParameters(parameters(issuers, settings.revocation())));
            strict = manager(factory);
        }
        return strict;
    }

    private static X509ExtendedTrustManager manager(TrustManagerFactory factory) throws IOException {
        return Arrays.stream(factory.getTrustManagers())
                .filter(X509ExtendedTrustManager.class::isInstance)
                .map(X509ExtendedTrustManager.class::cast)
                .findFirst()
                .orElseThrow(() -> new IOException("this JVM has no trust manager for X.509"));
    }

    /** Determines whether to check certificates for revocation, regardless of com.sun.net.ssl.checkRevocation. */
    private static PKIXBuilderParameters parameters(X509Certificate[] issuers, TlsSettings.Revocation revocation)
            throws GeneralSecurityException {
        Set<TrustAnchor> anchors = new HashSet<>();
        for (X509Certificate issuer : issuers) {
            anchors.add(new TrustAnchor(issuer, null));
        }
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(anchors, new X509CertSelector());
        if (revocation == TlsSettings.Revocation.UNASKED) {
            parameters.setRevocationEnabled(false);
        } else {
            PKIXRevocationChecker checker =
                    (PKIXRevocationChecker) CertPathBuilder.getInstance("PKIX").getRevocationChecker();
            checker.setOptions(options(revocation));
            parameters.addCertPathChecker(checker);
        }
        return parameters;
    }

    /** Determines how to check them. Java uses its own property only without these options. */
    static Set<Option> options(TlsSettings.Revocation revocation) {
        Set<Option> options = EnumSet.noneOf(Option.class);
        if (revocation == TlsSettings.Revocation.LISTS) {
            options.addAll(List.of(Option.PREFER_CRLS, Option.NO_FALLBACK));
        }
        if (Boolean.parseBoolean(Security.getProperty(ONLY_END_ENTITIES))) {
            options.add(Option.ONLY_END_ENTITY);
        }
        return options;
    }
}
