package io.paddock.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.process.LogRecorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SecretFileTest {

    private final AtomicInteger passwords = new AtomicInteger();

    private SecretFile secret(Path file) {
        return new SecretFile(file, () -> "password " + passwords.incrementAndGet());
    }

    @Test
    void aFileThatCannotBeWrittenCausesOnlyAWarning(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("operator-secret");
        Files.createDirectories(file.resolve("obstacle"));

        try (LogRecorder log = LogRecorder.of(SecretFile.class)) {
            secret(file).replace();

            assertThat(log.texts()).singleElement().asString().startsWith("cannot write " + file);
        }
    }

    @Test
    void thePasswordChangesAlthoughNoFileCanBeCreated(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("operator-secret");
        secret(file).replace();
        Files.createDirectories(directory.resolve("operator-secret.tmp/obstacle"));

        secret(file).replace();

        assertThat(file).hasContent("password 2");
    }

    @Test
    void aFrozenDiskHoldsOnlyOneThread(@TempDir Path directory) {
        SecretFile secret = secret(directory.resolve("operator-secret"));
        List<Runnable> waiting = new ArrayList<>();

        secret.replaceIn(waiting::add);
        secret.replaceIn(waiting::add);
        waiting.get(0).run();
        secret.replaceIn(waiting::add);

        assertThat(waiting).hasSize(2);
    }
}
