package io.paddock.cluster.tls;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Security;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;

/**
 * Creates keys and certificates for a test in a temporary folder. Each owner has a key and a self-signed certificate
 * for 127.0.0.1. Also creates trust stores. Owned by one thread.
 */
public final class Certificates {
    public static final String PASSWORD = "changeit";
    /** By default 10000, which costs servers and tests a tenth of a second whenever they open a key store. */
    private static final String ITERATIONS = "1";

    private static final List<String> ITERATION_COUNTS = List.of(
            "keystore.pkcs12.certPbeIterationCount",
            "keystore.pkcs12.keyPbeIterationCount",
            "keystore.pkcs12.macIterationCount");

    private final Path folder;

    public Certificates(Path folder) {
        this.folder = folder;
        ITERATION_COUNTS.forEach(name -> Security.setProperty(name, ITERATIONS));
    }

    /** Creates a key and a self-signed certificate for 127.0.0.1; {@code owner} is an X.500 name. */
    public void make(String alias, String owner) throws IOException {
        makeSelfSigned(alias, owner, Issuer.forLoopback());
    }

    /** Creates a key and a self-signed certificate for a host name, which may begin with a wildcard. */
    public void makeFor(String alias, String owner, String host) throws IOException {
        makeSelfSigned(alias, owner, Issuer.forHost(host));
    }

    /**
     * Creates a key and a self-signed certificate that does not fit 127.0.0.1. Its name is the one that a reverse DNS lookup
     * of this address returns, which must not count (CVE-2026-24281).
     */
    void makeForAnotherHost(String alias, String owner) throws IOException {
        makeFor(alias, owner, "localhost");
    }

    private void makeSelfSigned(String alias, String owner, byte[] hosts) throws IOException {
        try {
            KeyPair pair = newPair();
            X500Principal name = new X500Principal(owner);
            Issuer self = new Issuer(name, pair.getPrivate());
            saveKey(alias, pair, self.certify(name, pair.getPublic(), List.of(hosts, Issuer.maySign())));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot create the certificate " + alias, e);
        }
    }

    /**
     * Creates a key and a certificate signed by {@code signer}, whose key must exist.
     *
     * @param revocations where to check for revocation: {@link Issuer#responderAt} and {@link Issuer#listAt}
     */
    void makeSigned(String alias, String owner, String signer, byte[]... revocations)
            throws IOException, GeneralSecurityException {
        List<byte[]> extensions = new ArrayList<>(List.of(revocations));
        extensions.add(Issuer.forLoopback());
        KeyPair pair = newPair();
        Certificate signed = issuer(signer).certify(new X500Principal(owner), pair.getPublic(), extensions);
        saveKey(alias, pair, signed, certificate(signer));
    }

    /** Creates a key and a certificate signed by {@code signer} that has an alternative name, but no subject. */
    void makeWithoutSubject(String alias, String signer) throws IOException, GeneralSecurityException {
        KeyPair pair = newPair();
        List<byte[]> extensions = List.of(Issuer.onlyForHost("localhost"));
        Certificate signed = issuer(signer).certify(new X500Principal(""), pair.getPublic(), extensions);
        saveKey(alias, pair, signed, certificate(signer));
    }

    private static KeyPair newPair() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private void saveKey(String alias, KeyPair pair, Certificate... chain)
            throws IOException, GeneralSecurityException {
        KeyStore store = empty("PKCS12");
        store.setKeyEntry(alias, pair.getPrivate(), PASSWORD.toCharArray(), chain);
        save(store, file(alias, "p12"));
    }

    /** Returns the signer's revocation list, which contains the certificate of one owner. */
    byte[] revocations(String signer, String revoked) throws IOException, GeneralSecurityException {
        return issuer(signer).revoke(certificate(revoked));
    }

    /** Returns an OCSP responder for the certificates of a signer. */
    Responder responder(String signer) throws IOException, GeneralSecurityException {
        return new Responder(issuer(signer));
    }

    private Issuer issuer(String alias) throws IOException, GeneralSecurityException {
        PrivateKey key = (PrivateKey) load(file(alias, "p12")).getKey(alias, PASSWORD.toCharArray());
        return new Issuer(certificate(alias).getSubjectX500Principal(), key);
    }

    private X509Certificate certificate(String alias) throws IOException, GeneralSecurityException {
        return (X509Certificate) load(file(alias, "p12")).getCertificate(alias);
    }

    /** Returns the file with the owner's key and certificate, in the format p12, jks or pem; creates it if needed. */
    public Path keys(String alias, String form) throws IOException, GeneralSecurityException {
        Path file = file(alias, form);
        if (!Files.exists(file)) {
            KeyStore source = load(file(alias, "p12"));
            Key key = source.getKey(alias, PASSWORD.toCharArray());
            Certificate certificate = source.getCertificate(alias);
            if (form.equals("pem")) {
                Files.writeString(
                        file, pem("PRIVATE KEY", key.getEncoded()) + pem("CERTIFICATE", certificate.getEncoded()));
            } else {
                KeyStore store = empty("JKS");
                store.setKeyEntry(alias, key, PASSWORD.toCharArray(), new Certificate[] {certificate});
                save(store, file);
            }
        }
        return file;
    }

    /** Creates a trust store with the certificates of these owners, in the format p12, jks or pem. */
    public Path trust(String form, List<String> aliases) throws IOException, GeneralSecurityException {
        Path file = file("trust-" + String.join("-", aliases), form);
        KeyStore store = empty(form.equals("jks") ? "JKS" : "PKCS12");
        StringBuilder text = new StringBuilder();
        for (String alias : aliases) {
            Certificate certificate = certificate(alias);
            store.setCertificateEntry(alias, certificate);
            text.append(pem("CERTIFICATE", certificate.getEncoded()));
        }
        if (form.equals("pem")) {
            Files.writeString(file, text);
        } else {
            save(store, file);
        }
        return file;
    }

    /** Atomically replaces a file by a copy of another one. */
    static void replace(Path file, Path content) throws IOException {
        Path copy = file.resolveSibling(file.getFileName() + ".new");
        Files.copy(content, copy, StandardCopyOption.REPLACE_EXISTING);
        Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /**
     * Returns a context for sockets that present this owner's certificate, or none if the alias is empty, and trust the
     * listed owners.
     */
    public SSLContext context(String alias, List<String> trusted) throws IOException, GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(alias.isEmpty() ? empty("PKCS12") : load(file(alias, "p12")), PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(load(trust("p12", trusted)));
        TrustManager[] managers = trust.getTrustManagers();
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), managers, null);
        return context;
    }

    /** Returns the name in an owner's certificate in the format of x509 ids. */
    String id(String alias) throws IOException, GeneralSecurityException {
        return certificate(alias).getSubjectX500Principal().getName();
    }

    private Path file(String name, String form) {
        return folder.resolve(name + "." + form);
    }

    private static KeyStore load(Path file) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(file)) {
            store.load(in, PASSWORD.toCharArray());
        }
        return store;
    }

    private static KeyStore empty(String type) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        return store;
    }

    private static void save(KeyStore store, Path file) throws IOException, GeneralSecurityException {
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
    }

    private static String pem(String what, byte[] der) {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + what + "-----\n" + body + "\n-----END " + what + "-----\n";
    }
}
