package io.paddock.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryLockTest {

    @TempDir
    private Path folder;

    @Test
    void aSecondServerInTheSameDirectoryIsRefusedAndNamesTheFirst() throws IOException {
        try (DirectoryLock held = DirectoryLock.take(folder)) {
            assertThat(held).isNotNull();
            assertThatThrownBy(() -> DirectoryLock.take(folder))
                    .isInstanceOf(IOException.class)
                    .hasMessage(
                            "another server, process " + ProcessHandle.current().pid() + ", already uses " + folder
                                    + ". Stop it, or give each server a directory of its own");
        }
    }

    @Test
    void theDirectoryIsFreeAfterTheFirstServerHasStopped() throws IOException {
        DirectoryLock.take(folder).close();

        try (DirectoryLock next = DirectoryLock.take(folder)) {
            assertThat(next).isNotNull();
        }
    }
}
