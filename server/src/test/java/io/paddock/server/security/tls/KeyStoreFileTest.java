package io.paddock.server.security.tls;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.config.KeyStoreSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyStoreFileTest {

    @TempDir
    private Path folder;

    /** The file may be read while it is written, and a server that runs must live on. */
    @ParameterizedTest
    @ValueSource(strings = {"", "A", "AAAAA", "AAAA"})
    void anInvalidKeyStoreIsRefusedWithTheNameOfItsFile(String body) throws IOException {
        Path file = Files.writeString(
                folder.resolve("half.pem"), "-----BEGIN CERTIFICATE-----\n" + body + "\n-----END CERTIFICATE-----\n");
        KeyStoreSettings settings = new KeyStoreSettings(file, "", Path.of(""), KeyStoreSettings.Type.PEM);

        assertThatThrownBy(() -> KeyStoreFile.read(settings))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(file.toString());
    }
}
