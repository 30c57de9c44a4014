package io.paddock.cluster.faults.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Year;
import java.time.ZoneId;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FaultyMachineTest {
    @TempDir
    private Path folder;

    @Test
    void aPowerCutDiscardsUnflushedData() throws Exception {
        assumeTrue(FaultyMachine.isPossible(), "it needs a C compiler");
        Path data = Files.createDirectory(folder.resolve("data"));
        Files.writeString(data.resolve("old"), "old");
        FaultyMachine machine =
                new FaultyMachine(FaultyMachine.compile(folder), data, folder.resolve("host"), Optional.empty());

        String script =
                "cd data; printf one > a; sync a; printf two >> a; printf three > b; printf new > old; printf x > c; rm c";
        assertThat(run(machine, script)).isZero();
        assertThat(data.resolve("a")).hasContent("onetwo");
        machine.cutPower();

        assertThat(data.resolve("a")).hasContent("one");
        assertThat(data.resolve("b")).isEmptyFile();
        assertThat(data.resolve("c")).doesNotExist();
        assertThat(folder.resolve("host/flushed")).isEmptyDirectory();
    }

    @Test
    void diskAndClockFailAsRequested() throws Exception {
        assumeTrue(FaultyMachine.isPossible(), "it needs a C compiler");
        Path data = Files.createDirectory(folder.resolve("data"));
        FaultyMachine machine =
                new FaultyMachine(FaultyMachine.compile(folder), data, folder.resolve("host"), Optional.empty());

        machine.setClockOffset(-366L * 24 * 60 * 60 * 1000);
        assertThat(run(machine, "test $(date +%Y) -lt " + Year.now(ZoneId.systemDefault())))
                .isZero();
        machine.setDisk(FaultyMachine.Disk.CANNOT_FLUSH);
        assertThat(run(machine, "printf x > data/a && sync data/a")).isNotZero();
        machine.setDisk(FaultyMachine.Disk.IS_FULL);
        assertThat(run(machine, "printf x > data/a")).isNotZero();
        machine.setDisk(FaultyMachine.Disk.WORKS);
        assertThat(run(machine, "printf x > data/a && sync data/a")).isZero();
    }

    private int run(FaultyMachine machine, String script) throws Exception {
        ProcessBuilder process = new ProcessBuilder("sh", "-c", script)
                .directory(folder.toFile())
                .inheritIO();
        process.environment().putAll(machine.environment());
        return process.start().waitFor();
    }
}
