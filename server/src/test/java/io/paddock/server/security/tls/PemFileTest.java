package io.paddock.server.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.config.KeyStoreSettings;
import io.paddock.server.config.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** PEM files as OpenSSL writes them and as people copy them: each variant differs from the sample in one way. */
class PemFileTest {

    @TempDir
    private Path folder;

    static Stream<String> savings() {
        return SavedText.variants("").keySet().stream();
    }

    static Stream<String> copies() {
        return copied("").keySet().stream();
    }

    private static Map<String, String> copied(String pem) {
        return Map.of(
                "a comment before the data", pem.replace("CERTIFICATE-----\nM", "CERTIFICATE-----\nComment: zk1\n\nM"),
                "in lower case",
                        pem.replace("BEGIN CERTIFICATE", "begin certificate").replace("END C", "end c"),
                "no line ends between the parts", pem.replace("-----\n-----", "----------"),
                "indented", pem.replace("\n", "\n    "),
                "in one line", pem.replace("\n", " "),
                "text around it", "subject=CN\n" + pem + "Bag Attributes: <No Attributes>\n");
    }

    @ParameterizedTest
    @MethodSource("savings")
    void aKeyIsReadHoweverItsFileWasSaved(String saving) throws IOException, GeneralSecurityException {
        checkOwner(SavedText.variants(resource("identity.pem")).get(saving));
    }

    @ParameterizedTest
    @MethodSource("copies")
    void aKeyIsReadDespiteCopyAndPasteChanges(String copy) throws IOException, GeneralSecurityException {
        checkOwner(copied(resource("identity.pem")).get(copy).getBytes(StandardCharsets.UTF_8));
    }

    /** OpenSSL wrote them so before version 3; in one file another certificate comes first. */
    @ParameterizedTest
    @ValueSource(strings = {"traditional-rsa.pem", "traditional-ec.pem"})
    void aKeyIsReadInTheFormOfItsAlgorithm(String name) throws IOException, GeneralSecurityException {
        checkOwner(resource(name).getBytes(StandardCharsets.UTF_8));
    }

    private void checkOwner(byte[] pem) throws IOException, GeneralSecurityException {
        KeyStore store = read(pem);

        assertThat(store.isKeyEntry("key")).isTrue();
        assertThat(((X509Certificate) store.getCertificate("key"))
                        .getSubjectX500Principal()
                        .getName())
                .isEqualTo("CN=zk1.example.org,O=Example");
        assertThat(store.getCertificateChain("key")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "'',it is empty",
        "'0\u0082',it is binary (DER)",
        "hello,it has no part that begins with -----BEGIN CERTIFICATE-----",
        "'-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\n',its key is encrypted in a legacy format",
        "'-----BEGIN CERTIFICATE-----\nMIIB\n',it is incomplete: a line -----BEGIN ...----- has no line -----END ...----- after it",
        "'-----BEGIN CERTIFICATE-----\nMII\n-----END CERTIFICATE-----',its CERTIFICATE is damaged or incomplete; copy the file",
        "'-----BEGIN CERTIFICATE-----\nM%2BI\n-----END CERTIFICATE-----',its CERTIFICATE is damaged or incomplete; copy the",
        "'-----BEGIN CERTIFICATE-----\\nMIIB\\n-----END CERTIFICATE-----',its CERTIFICATE has \\n in place of line ends",
        "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0t,it is encoded in base64 as a whole",
        "'-----BEGIN PKCS7-----\nAA==\n-----END PKCS7-----',expected certificates and a private key but found PKCS7"
    })
    void anInvalidPemFileIsRefusedWithTheReason(String text, String reason) {
        assertThatThrownBy(() -> read(text.getBytes(StandardCharsets.ISO_8859_1)))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(folder.resolve("file.pem") + ": cannot be read as PEM: " + reason);
    }

    @Test
    void aPartWithTheDashesOfAWordProcessorIsNotLeftOut() throws IOException {
        String certificate = resource("identity.pem").replaceAll("(?s).*END PRIVATE KEY-----", "");
        String both = certificate + certificate.replace("-----", "\u2014\u2014-");

        assertThatThrownBy(() -> read(both.getBytes(StandardCharsets.UTF_8))).hasMessageContaining("a word processor");
    }

    @Test
    void aKeyWithTheCertificateOfAnotherIsRefused() throws IOException {
        String key = resource("traditional-rsa.pem").replaceAll("(?s)-----BEGIN CERTIFICATE.*", "");
        String certificate = resource("identity.pem").replaceAll("(?s).*END PRIVATE KEY-----", "");

        assertThatThrownBy(() -> read((key + certificate).getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("the private key matches none of the certificates");
    }

    private KeyStore read(byte[] pem) throws IOException {
        Path file = Files.write(folder.resolve("file.pem"), pem);
        return KeyStoreFile.read(new KeyStoreSettings(file, "secret", Path.of(""), KeyStoreSettings.Type.PEM));
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = PemFileTest.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
