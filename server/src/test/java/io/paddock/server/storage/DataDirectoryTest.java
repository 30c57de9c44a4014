package io.paddock.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {

    @TempDir
    private Path folder;

    private Path data;
    private Path logs;

    @BeforeEach
    void makeDirectories() throws IOException {
        data = Files.createDirectories(folder.resolve("data"));
        logs = Files.createDirectories(folder.resolve("logs"));
    }

    @Test
    void theFoldersWithZnodesAreClosedToOtherUsersAndTheDataDirIsNot() throws IOException {
        Set<PosixFilePermission> open = PosixFilePermissions.fromString("rwxr-xr-x");
        Files.setPosixFilePermissions(data, open);
        Files.setPosixFilePermissions(Files.createDirectory(data.resolve("store-3")), open);
        Files.setPosixFilePermissions(Files.createDirectory(logs.resolve("raft")), open);
        DataDirectory directory = new DataDirectory(data, logs);

        directory.prepare();

        for (Path closed : List.of(directory.store(3), directory.log(), directory.checkpoints())) {
            assertThat(Files.getPosixFilePermissions(closed)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        }
        assertThat(Files.getPosixFilePermissions(data)).isEqualTo(open);
    }

    @Test
    void aDataLogDirAddedToAServerWithDataIsRefusedWithThePlaceOfTheLog() throws IOException {
        new DataDirectory(data, data).prepare();

        assertThatThrownBy(() -> new DataDirectory(data, logs).prepare())
                .isInstanceOf(IOException.class)
                .hasMessage("the log of this server is still in " + data.resolve("raft")
                        + ", but the configuration has dataLogDir=" + logs + ". Nothing is lost. Move it (mv "
                        + data.resolve("raft") + " " + logs + "/), or set dataLogDir=" + data);
    }

    @Test
    void aDataLogDirAddedToAServerOfTheFirstReleaseIsRefused() throws IOException {
        Files.createDirectories(data.resolve("raft"));

        assertThatThrownBy(() -> new DataDirectory(data, logs).prepare())
                .hasMessageContaining("is still in " + data.resolve("raft"));
    }

    @Test
    void aRemovedOrChangedDataLogDirIsRefused() throws IOException {
        new DataDirectory(data, logs).prepare();

        assertThatThrownBy(() -> new DataDirectory(data, data).prepare())
                .hasMessageContaining(
                        "is still in " + logs.resolve("raft") + ", but the configuration has no dataLogDir");
        assertThatThrownBy(() -> new DataDirectory(data, folder.resolve("new")).prepare())
                .hasMessageContaining("or set dataLogDir=" + logs);
    }

    @Test
    void aMovedLogIsFoundAndTheOlderOneOfAnotherDirectoryIsNot() throws IOException {
        new DataDirectory(data, data).prepare();
        Files.move(data.resolve("raft"), logs.resolve("raft"));
        new DataDirectory(data, logs).prepare();
        Files.createDirectories(data.resolve("raft"));

        assertThatThrownBy(() -> new DataDirectory(data, data).prepare())
                .hasMessageContaining("Move the older log away from " + data.resolve("raft"));
    }

    @Test
    void aCopiedOrRenamedDirectoryIsComplete() throws IOException {
        new DataDirectory(data, data).prepare();
        Path copy = Files.createDirectories(folder.resolve("copy"));
        Files.createDirectories(copy.resolve("raft"));
        Files.copy(data.resolve("log-directory"), copy.resolve("log-directory"));

        assertThatCode(() -> new DataDirectory(copy, copy).prepare()).doesNotThrowAnyException();
    }

    @Test
    void aFailedLockLeavesNoOtherLockHeld() throws IOException {
        try (DirectoryLock other = DirectoryLock.take(logs)) {
            assertThat(other).isNotNull();
            assertThatThrownBy(() -> new DataDirectory(data, logs).lock()).hasMessageContaining("already uses " + logs);
        }

        List<DirectoryLock> locks = new DataDirectory(data, logs).lock();

        assertThat(locks).hasSize(2);
        locks.forEach(DirectoryLock::close);
    }
}
