package io.paddock.server.security.tls;

import io.paddock.textfile.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** A PEM file with trusted certificates, or with a private key, which may be encrypted, and its certificates. */
final class PemFile {

    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \\1-----", Pattern.CASE_INSENSITIVE);

    private static final Pattern BEGIN = Pattern.compile("\\p{Pd}\\h*BEGIN ", Pattern.CASE_INSENSITIVE);
    /** A line such as {@code Comment: ...} before the data. */
    private static final Pattern HEADER = Pattern.compile("(?m)^\\h*[\\w-]+:.*$");
    /** The beginning of a PEM file that was encoded in base64 as a whole. */
    private static final String ENCODED_TWICE = "LS0tLS1CRUdJTi";

    private static final Pattern ENCRYPTED_TRADITIONAL = Pattern.compile("BEGIN [A-Z0-9 ]+-+\\s*Proc-Type:");
    private static final int DER_SEQUENCE = 0x30;
    private static final List<String> KEY_ALGORITHMS = List.of("RSA", "EC", "DSA", "Ed25519");
    private static final String KEY_ALIAS = "key";

    private PemFile() {}

    static KeyStore read(Path file, String password) throws IOException, GeneralSecurityException {
        List<X509Certificate> certificates = new ArrayList<>();
        List<PrivateKey> keys = new ArrayList<>();
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        String text = TextFile.readLeniently(file);
        if (ENCRYPTED_TRADITIONAL.matcher(text).find()) {
            throw new IOException(
                    "its key is encrypted in a legacy format; convert it with: openssl pkcs8 -topk8 -in OLD -out NEW");
        }
        List<Part> parts = parts(text);
        for (Part part : parts) {
            byte[] der = part.der();
            switch (part.kind()) {
                case "CERTIFICATE", "X509 CERTIFICATE", "TRUSTED CERTIFICATE" ->
                    certificates.add(certificate(factory, part));
                case "PRIVATE KEY" -> keys.add(key(new PKCS8EncodedKeySpec(der)));
                case "ENCRYPTED PRIVATE KEY" -> keys.add(key(decrypted(der, password)));
                case "RSA PRIVATE KEY" -> keys.add(key(TraditionalKey.ofRsa(der)));
                case "EC PRIVATE KEY" -> keys.add(key(TraditionalKey.ofEllipticCurve(der)));
                case "EC PARAMETERS", "DH PARAMETERS" -> {
                    // The key itself contains its curve, and Java chooses the parameters of the key exchange.
                }
                default -> throw new IOException("expected certificates and a private key but found " + part.kind());
            }
        }
        if (BEGIN.matcher(text).results().count() > parts.size()) {
            throw new IOException("it is incomplete: a line -----BEGIN ...----- has no line -----END ...----- after it,"
                    + " or a word processor has replaced their five hyphens");
        }
        if (parts.isEmpty()) {
            throw new IOException(whyEmpty(Files.readAllBytes(file), text));
        }
        return store(certificates, keys, password);
    }

    /** The contents between two lines of dashes. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Part(String kind, byte[] der) {
        private IOException damaged(Exception cause) {
            return new IOException("its " + kind + " is damaged or incomplete; copy the file again", cause);
        }
    }

    private static List<Part> parts(String text) throws IOException {
        List<Part> parts = new ArrayList<>();
        Matcher blocks = BLOCK.matcher(text);
        while (blocks.find()) {
            String kind = blocks.group(1).toUpperCase(Locale.ROOT);
            String base64 = HEADER.matcher(blocks.group(2)).replaceAll("");
            if (base64.contains("\\")) {
                throw new IOException("its " + kind + " has \\n in place of line ends; write it with printf '%b'");
            }
            try {
                parts.add(new Part(kind, Base64.getMimeDecoder().decode(base64)));
            } catch (IllegalArgumentException e) {
                throw new Part(kind, new byte[0]).damaged(e);
            }
        }
        return parts;
    }

    private static X509Certificate certificate(CertificateFactory factory, Part part) throws IOException {
        try {
            return (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(part.der()));
        } catch (CertificateException e) {
            throw part.damaged(e);
        }
    }

    private static String whyEmpty(byte[] bytes, String text) {
        if (bytes.length == 0) {
            return "it is empty";
        }
        if (bytes[0] == DER_SEQUENCE) {
            return "it is binary (DER); turn a certificate into PEM with: openssl x509 -inform der -in OLD -out NEW";
        }
        return text.strip().startsWith(ENCODED_TWICE)
                ? "it is encoded in base64 as a whole, as in a Kubernetes secret; decode it with: base64 -d OLD > NEW"
                : "it has no part that begins with -----BEGIN CERTIFICATE----- and ends with -----END CERTIFICATE-----";
    }

    private static KeyStore store(List<X509Certificate> certificates, List<PrivateKey> keys, String password)
            throws IOException, GeneralSecurityException {
        if (certificates.isEmpty() || keys.size() > 1) {
            throw new IOException("expected certificates and at most one private key but found " + certificates.size()
                    + " and " + keys.size());
        }
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        if (keys.isEmpty()) {
            for (int i = 0; i < certificates.size(); i++) {
                store.setCertificateEntry("certificate-" + i, certificates.get(i));
            }
        } else {
            PrivateKey key = keys.get(0);
            store.setKeyEntry(KEY_ALIAS, key, password.toCharArray(), KeyChain.of(key, certificates));
        }
        return store;
    }

    private static PKCS8EncodedKeySpec decrypted(byte[] der, String password)
            throws IOException, GeneralSecurityException {
        EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(der);
        // In the newer scheme, PBES2, the parameters contain the name of the algorithm.
        String algorithm =
                info.getAlgName().equals("PBES2") ? String.valueOf(info.getAlgParameters()) : info.getAlgName();
        SecretKeyFactory factory = SecretKeyFactory.getInstance(algorithm);
        Cipher cipher = Cipher.getInstance(algorithm);
        cipher.init(
                Cipher.DECRYPT_MODE,
                factory.generateSecret(new PBEKeySpec(password.toCharArray())),
                info.getAlgParameters());
        return info.getKeySpec(cipher);
    }

    /** The encoding contains the algorithm, but Java's API requires its name. */
    private static PrivateKey key(PKCS8EncodedKeySpec spec) throws GeneralSecurityException {
        for (String algorithm : KEY_ALGORITHMS) {
            Optional<PrivateKey> key = key(spec, algorithm);
            if (key.isPresent()) {
                return key.get();
            }
        }
        throw new InvalidKeySpecException("expected a private key for one of " + KEY_ALGORITHMS);
    }

    private static Optional<PrivateKey> key(PKCS8EncodedKeySpec spec, String algorithm)
            throws GeneralSecurityException {
        try {
            return Optional.of(KeyFactory.getInstance(algorithm).generatePrivate(spec));
        } catch (InvalidKeySpecException other) {
            return Optional.empty();
        }
    }
}
