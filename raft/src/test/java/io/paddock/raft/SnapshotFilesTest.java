package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFilesTest {

    @TempDir
    Path directory;

    @Test
    void theNewestTwoSnapshotsAreKept() throws IOException {
        SnapshotFiles files = SnapshotFiles.open(directory);

        Checkpoint first = put(files, 1);
        Checkpoint second = put(files, 2);
        Checkpoint third = put(files, 3);

        assertThat(first.directory()).doesNotExist();
        assertThat(second.directory()).exists();
        assertThat(files.newest()).contains(third);
        assertThat(SnapshotFiles.open(directory).newest()).contains(third);
    }

    @Test
    void aPinnedSnapshotIsKeptUntilItIsReleased() throws IOException {
        SnapshotFiles files = SnapshotFiles.open(directory);
        Checkpoint first = put(files, 1);
        SnapshotFiles.Pin pin = files.pinNewest().orElseThrow();
        SnapshotFiles.Pin again = files.pinNewest().orElseThrow();

        put(files, 2);
        put(files, 3);
        pin.close();
        assertThat(first.directory()).exists();
        again.close();

        assertThat(first.directory()).doesNotExist();
    }

    @Test
    void anUnfinishedSnapshotIsDeletedAtARestart() throws IOException {
        SnapshotFiles files = SnapshotFiles.open(directory);
        Path unfinished = files.unfinished();
        Files.createDirectories(unfinished.resolve("sub"));
        Files.writeString(unfinished.resolve("sub/file"), "half");

        SnapshotFiles reopened = SnapshotFiles.open(directory);

        assertThat(unfinished).doesNotExist();
        assertThat(reopened.newest()).isEmpty();
    }

    /** RocksDB creates a checkpoint under a temporary name and renames it at the end. */
    @Test
    void anUnfinishedCheckpointIsDeletedAtARestart() throws IOException {
        Path target = SnapshotFiles.open(directory).unfinished();
        Path making = target.resolveSibling(target.getFileName() + ".tmp");
        Files.createDirectories(making);
        Files.writeString(making.resolve("000007.sst"), "linked");

        SnapshotFiles.open(directory);

        assertThat(making).doesNotExist();
    }

    /** The status of Raft needs that lock on an event loop, also while the volume is frozen. */
    @Test
    void noFileIsChangedUnderTheLockOfTheList() throws IOException {
        SnapshotFiles files = SnapshotFiles.open(directory);
        LogPosition position = put(files, 1).position();
        Path probe = (Path) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Path.class}, (path, method, arguments) -> {
                    throw new IllegalStateException(Thread.holdsLock(files) ? "locked" : "free");
                });

        assertThatThrownBy(() -> files.finish(probe, position)).hasMessage("free");
        assertThatThrownBy(() -> files.receive(probe, position)).hasMessage("free");
    }

    private static Checkpoint put(SnapshotFiles files, long index) throws IOException {
        return SnapshotFixture.put(files, new LogPosition(1, index), Map.of("file", new byte[] {1}));
    }
}
