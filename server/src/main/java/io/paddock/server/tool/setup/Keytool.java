package io.paddock.server.tool.setup;

import io.paddock.raft.DurableFiles;
import io.paddock.server.storage.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Makes keys and certificates with Java's {@code keytool}, because Java has no API that signs a certificate.
 *
 * @param scratch a private directory, in which each run has a key store for a moment
 */
record Keytool(Path scratch) {
    private static final String NEW = "new";
    private static final String SIGNER = "signer";
    private static final String PASSWORD_VARIABLE = "PADDOCK_STORE_PASSWORD";

    /** The store is private and short-lived, so it needs none of the slow key derivation of PKCS12. */
    private static final String STORE_TYPE = "JKS";

    /** Each certificate begins an hour ago, because the clock of a server may be behind this one. */
    private static final List<String> OPTIONS = List.of(
            "-J-XX:TieredStopAtLevel=1",
            "-J-XX:+UseSerialGC",
            "-J-Xmx64m",
            "-J-Duser.language=en",
            "-genkeypair",
            "-keyalg",
            "EC",
            "-groupname",
            "secp256r1",
            "-startdate",
            "-1H");

    /**
     * Returns a new key with its certificate.
     *
     * @param signer nothing for a certificate that signs itself
     * @param extensions the values of keytool's option {@code -ext}
     */
    CertifiedKey generate(String subject, int days, List<String> extensions, Optional<CertifiedKey> signer)
            throws IOException, GeneralSecurityException, InterruptedException {
        String password = UUID.randomUUID().toString();
        Path directory = Files.createTempDirectory(scratch, ".keytool-");
        try {
            Path store = directory.resolve("keys.jks").toAbsolutePath();
            List<String> words = new ArrayList<>(OPTIONS);
            words.addAll(List.of("-alias", NEW, "-dname", subject, "-validity", Integer.toString(days)));
            words.addAll(List.of("-keystore", store.toString(), "-storetype", STORE_TYPE));
            words.addAll(List.of("-storepass:env", PASSWORD_VARIABLE, "-keypass:env", PASSWORD_VARIABLE));
            extensions.forEach(extension -> words.addAll(List.of("-ext", extension)));
            if (signer.isPresent()) {
                PrivateFiles.replace(store, signer.get().keyStore(STORE_TYPE, SIGNER, password), _ -> {});
                words.addAll(List.of("-signer", SIGNER));
            }
            run(words, password);
            return CertifiedKey.in(KeyStore.getInstance(store.toFile(), password.toCharArray()), NEW, password);
        } finally {
            DurableFiles.deleteTree(directory);
        }
    }

    private static void run(List<String> words, String password) throws IOException, InterruptedException {
        Path program = Path.of(System.getProperty("java.home"), "bin", "keytool");
        if (!Files.isExecutable(program)) {
            throw new IOException(program + " is missing: set PADDOCK_JAVA_HOME to a Java that has it");
        }
        ProcessBuilder builder = new ProcessBuilder(program.toString()).redirectErrorStream(true);
        builder.command().addAll(words);
        builder.environment().put(PASSWORD_VARIABLE, password);
        builder.environment().remove("_JAVA_OPTIONS");
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("keytool exited with status " + process.exitValue() + ": " + output.strip());
        }
    }
}
