package io.paddock.cluster.faults.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VolumeTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    @Test
    void aFrozenVolumeIsThawedAndUnmountedWhenItsProcessIsKilled() throws Exception {
        assumeTrue(Volume.isPossible(), "volumes need root");
        Process owner = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Freezer.class.getName(),
                        folder.toString())
                .redirectError(folder.resolve("errors").toFile())
                .start();
        Path root = Path.of(owner.inputReader(StandardCharsets.UTF_8).readLine());
        Process writer =
                new ProcessBuilder("touch", "file").directory(root.toFile()).start();
        boolean hasWrittenWhileFrozen = writer.waitFor(200, TimeUnit.MILLISECONDS);

        owner.destroyForcibly();

        Deadline.in(TIMEOUT).await(root + " is thawed and removed", () -> !writer.isAlive() && !Files.exists(root));
        assertThat(hasWrittenWhileFrozen).isFalse();
        assertThat(writer.exitValue()).isZero();
    }

    /** Freezes a new volume, prints its mount point and waits. */
    static final class Freezer {
        private Freezer() {}

        public static void main(String[] arguments) throws IOException {
            LoopDisk disk = Volume.create(Path.of(arguments[0])).disk();
            disk.freeze();
            System.out.println(disk.root());
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }
}
