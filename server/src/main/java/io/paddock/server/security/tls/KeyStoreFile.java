package io.paddock.server.security.tls;

import io.paddock.server.config.KeyStoreSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;

/** Reads a file with keys or certificates in any supported format. */
public final class KeyStoreFile {

    private KeyStoreFile() {}

    /** Returns the contents of the file. Its keys are protected by the password of the file. */
    public static KeyStore read(KeyStoreSettings settings) throws IOException {
        try {
            return settings.type().equals(KeyStoreSettings.Type.PEM)
                    ? PemFile.read(settings.file(), settings.password())
                    : ofProvider(settings);
        } catch (NoSuchFileException e) {
            throw new IOException(settings.file() + ": no such file", e);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            // Java's decoders throw the last of these for a file that is damaged or incomplete.
            throw new IOException(
                    settings.file() + ": cannot be read as " + settings.type() + ": " + e.getMessage(), e);
        }
    }

    private static KeyStore ofProvider(KeyStoreSettings settings) throws IOException, GeneralSecurityException {
        KeyStore store;
        try {
            store = KeyStore.getInstance(settings.type().name());
        } catch (KeyStoreException unknown) {
            throw new IOException(
                    "no security provider knows this type; add the provider's jar to CLASSPATH, and its class to the"
                            + " file in -Djava.security.properties",
                    unknown);
        }
        try (InputStream in = Files.newInputStream(settings.file())) {
            store.load(in, settings.password().toCharArray());
        }
        return store;
    }
}
