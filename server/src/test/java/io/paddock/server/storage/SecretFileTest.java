package io.paddock.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.process.LogRecorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SecretFileTest {

    @Test
    void aFileThatCannotBeWrittenCausesOnlyAWarning(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("operator-secret");
        Files.createDirectories(file.resolve("obstacle"));

        try (LogRecorder log = LogRecorder.of(SecretFile.class)) {
            new SecretFile(file).replace("password 1");

            assertThat(log.texts()).singleElement().asString().startsWith("cannot write " + file);
        }
    }

    @Test
    void thePasswordChangesAlthoughNoFileCanBeCreated(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("operator-secret");
        new SecretFile(file).replace("password 1");
        Files.createDirectories(directory.resolve("operator-secret.tmp/obstacle"));

        new SecretFile(file).replace("password 2");

        assertThat(file).hasContent("password 2");
    }
}
