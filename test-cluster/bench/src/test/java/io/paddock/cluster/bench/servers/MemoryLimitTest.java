package io.paddock.cluster.bench.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
final class MemoryLimitTest {
    @Test
    void theCgroupOfAProcessIsFoundInBothVersions() {
        assertThat(MemoryLimit.groupOf("4:memory:/a\n0::/b\n")).hasToString("/sys/fs/cgroup/memory/a");
        assertThat(MemoryLimit.groupOf("0::/b\n")).hasToString("/sys/fs/cgroup/b");
    }

    @Test
    void aParentWithoutAMemoryControllerIsReportedAndStaysEmpty(@TempDir Path parent) {
        MemoryLimit limit = new MemoryLimit("1g", Optional.of(parent));

        assertThatThrownBy(() -> limit.createGroup("server")).hasMessageContaining("--memory none");
        assertThat(parent).isEmptyDirectory();
    }
}
