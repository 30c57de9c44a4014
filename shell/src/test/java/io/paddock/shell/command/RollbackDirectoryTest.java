package io.paddock.shell.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The place and the lifetime of rollback files that the user has not named. */
class RollbackDirectoryTest {
    private static final Instant NOW = Instant.parse("2027-01-06T00:00:00Z");

    @ParameterizedTest
    @CsvSource({"24, 100", "4, 181"})
    void aFileStaysWhileItIsYoungOrAmongTheNewest(int hoursApart, int kept, @TempDir Path state) throws IOException {
        RollbackDirectory directory = new RollbackDirectory(Map.of("XDG_STATE_HOME", state.toString()));
        Path files = Files.createDirectories(state.resolve("paddock/rollback"));
        Path renamed = Files.createFile(files.resolve("paddock-backup-2020-release.json"));
        for (long i = 0; i < 200; i++) {
            Files.createFile(directory.newFile(NOW.minus(Duration.ofHours(i * hoursApart))));
        }

        directory.deleteOld(NOW);

        assertThat(files.toFile().list()).hasSize(kept + 1);
        assertThat(renamed).exists();
        assertThat(directory.newFile(NOW)).exists();
    }

    @Test
    void anEmptyOrRelativeVariableNeverMeansTheWorkingDirectory() {
        assertThatThrownBy(() -> new RollbackDirectory(Map.of("XDG_STATE_HOME", "state", "HOME", "")))
                .hasMessageContaining("--backup");
    }
}
