package io.paddock.cluster.faults.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LockingShellsTest {
    @Test
    void overlapsAndFallingFencesAreProblemsUnlessAClockRanFast(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("runs"), "alone 5 100\noverlap 7 200\nalone 6 300\noverlap 9 500\n");

        try (LockingShells shells = new LockingShells(directory)) {
            shells.allowOverlapsSince(Instant.ofEpochMilli(400));

            assertThat(shells.problems())
                    .satisfiesExactly(
                            first -> assertThat(first).contains("fence 7 started during that with 5"),
                            second -> assertThat(second).contains("fence 6 started after that with 7"));
        }
    }
}
