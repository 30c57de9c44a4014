package io.paddock.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class InodesTest {
    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileSystemInMemoryReportsItsInodes() {
        Inodes inodes = Inodes.of(Path.of("/dev/shm")).orElseThrow();

        assertThat(inodes.free()).isLessThan(inodes.total());
    }

    @Test
    void aFileSystemWithoutAFixedNumberIsNotFull() {
        assertThat(Inodes.parse("0 0\n")).isEmpty();
        assertThat(Inodes.parse("0 64\n")).contains(new Inodes(0, 64));
    }
}
