package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {
    @TempDir
    Path directory;

    @Test
    void filesDirectoriesAndMissingPathsAreDistinguished() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));

        assertThat(DurableFiles.exists(file)).isTrue();
        assertThat(DurableFiles.isDirectory(file)).isFalse();
        assertThat(DurableFiles.isDirectory(directory)).isTrue();
        assertThat(DurableFiles.exists(directory.resolve("a/b"))).isFalse();
        assertThat(DurableFiles.exists(file.resolve("a/b"))).isFalse();
    }

    @Test
    void aPathThatCannotBeExaminedDoesNotCountAsMissing() throws IOException {
        Path loop = Files.createSymbolicLink(directory.resolve("loop"), directory.resolve("loop"));

        assertThatIOException().isThrownBy(() -> DurableFiles.exists(loop));
        assertThatIOException().isThrownBy(() -> DurableFiles.isDirectory(loop.resolve("a")));
        assertThatIOException().isThrownBy(() -> DurableFiles.deleteTree(loop));
    }
}
