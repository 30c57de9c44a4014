package io.paddock.ratis.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.ratis.server.storage.RaftStorageDirectoryImpl.StorageState;
import io.paddock.ratis.util.SizeInBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftStorageDirectoryImplTest {

    @TempDir
    private Path parent;

    @Test
    void aMissingDirectoryIsCreatedAndNotFormatted() throws IOException {
        RaftStorageDirectoryImpl directory = directory(SizeInBytes.ONE_KB);
        assertThat(directory.analyzeStorage(true)).isEqualTo(StorageState.NOT_FORMATTED);
        assertThat(directory.isCurrentEmpty()).isTrue();
        directory.clearDirectory();
        assertThat(directory.isCurrentEmpty()).isTrue();
        Files.createFile(directory.getMetaFile().toPath());
        assertThat(directory.isCurrentEmpty()).isFalse();
        assertThat(directory.analyzeStorage(false)).isEqualTo(StorageState.NORMAL);
        directory.clearDirectory();
        assertThat(directory.isHealthy()).isFalse();
        directory.unlock();
    }

    @Test
    void onlyOneServerCanLockTheDirectory() throws IOException {
        RaftStorageDirectoryImpl first = directory(SizeInBytes.ONE_KB);
        first.analyzeStorage(true);
        RaftStorageDirectoryImpl second = directory(SizeInBytes.ONE_KB);
        // Else it tries again for some seconds. It does not keep anybody from a lock that is free.
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> second.analyzeStorage(true)).isInstanceOf(IOException.class);
            first.unlock();
            assertThat(second.analyzeStorage(true)).isEqualTo(StorageState.NOT_FORMATTED);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        second.unlock();
    }

    @Test
    void aFullDiskIsReported() throws IOException {
        assertThat(directory(SizeInBytes.valueOf(Long.MAX_VALUE)).analyzeStorage(false))
                .isEqualTo(StorageState.NO_SPACE);
    }

    @Test
    void aFileInPlaceOfTheDirectoryIsAnError() throws IOException {
        Files.createFile(parent.resolve("group"));
        assertThatThrownBy(() -> directory(SizeInBytes.ONE_KB).analyzeStorage(true))
                .isInstanceOf(IOException.class);
    }

    private RaftStorageDirectoryImpl directory(SizeInBytes freeBytesMin) {
        return new RaftStorageDirectoryImpl(parent.resolve("group").toFile(), freeBytesMin);
    }
}
