package io.paddock.server.tool.setup;

import io.paddock.server.config.KeyStoreSettings;
import io.paddock.server.security.tls.KeyStoreFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Collections;

/** A private key with its certificate, and their forms as files. */
record CertifiedKey(PrivateKey key, X509Certificate certificate) {
    private static final int PEM_LINE_LENGTH = 64;

    /** Reads a PEM file with both. */
    static CertifiedKey read(Path file) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStoreFile.read(new KeyStoreSettings(file, "", Path.of(""), KeyStoreSettings.Type.PEM));
        for (String alias : Collections.list(store.aliases())) {
            if (store.isKeyEntry(alias)) {
                return in(store, alias, "");
            }
        }
        throw new IOException(file + " has no private key");
    }

    static CertifiedKey in(KeyStore store, String alias, String password) throws GeneralSecurityException {
        return new CertifiedKey((PrivateKey) store.getKey(alias, password.toCharArray()), (X509Certificate)
                store.getCertificate(alias));
    }

    String keyPem() {
        return pem("PRIVATE KEY", key.getEncoded());
    }

    String certificatePem() throws GeneralSecurityException {
        return pem("CERTIFICATE", certificate.getEncoded());
    }

    /** Returns both in one file, as Paddock and ZooKeeper's Java client read them. */
    String pem() throws GeneralSecurityException {
        return keyPem() + certificatePem();
    }

    private static String pem(String kind, byte[] content) {
        String lines = Base64.getMimeEncoder(PEM_LINE_LENGTH, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(content);
        return "-----BEGIN " + kind + "-----\n" + lines + "\n-----END " + kind + "-----\n";
    }

    /** Returns both as a key store of the type PKCS12 or JKS. */
    byte[] keyStore(String type, String alias, String password) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setKeyEntry(alias, key, password.toCharArray(), new Certificate[] {certificate});
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.store(bytes, password.toCharArray());
        return bytes.toByteArray();
    }

    LocalDate lastDay() {
        return LocalDate.ofInstant(certificate.getNotAfter().toInstant(), ZoneOffset.UTC);
    }

    /** Leaves out the key. */
    @Override
    public String toString() {
        return certificate.getSubjectX500Principal().getName();
    }
}
