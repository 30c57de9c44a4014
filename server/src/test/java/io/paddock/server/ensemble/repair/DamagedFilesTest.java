package io.paddock.server.ensemble.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class DamagedFilesTest {

    private DataDirectory data;
    private DamagedFiles files;
    private long freeBytes = Long.MAX_VALUE;

    @BeforeEach
    void fill(@TempDir Path root, @TempDir Path logRoot) throws IOException {
        data = new DataDirectory(root, logRoot);
        files = new DamagedFiles(data, directory -> freeBytes);
        for (Path directory : List.of(data.log(), data.checkpoints(), data.store(1))) {
            Files.createFile(Files.createDirectory(directory).resolve("original"));
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aDiskThatReportsNoSizeIsNotFull() throws IOException {
        assertThat(DamagedFiles.Space.REAL.freeBytes(Path.of("/proc"))).isEqualTo(Long.MAX_VALUE);
        assertThat(DamagedFiles.Space.REAL.freeBytes(data.root())).isLessThan(Long.MAX_VALUE);
    }

    @Test
    void aReplacedStoreIsKeptUntilSpaceIsShort() throws IOException {
        replaceStore();
        files.deleteIfSpaceIsShort();
        assertThat(files.folder().resolve("store-1/original")).exists();

        freeBytes = 1 << 20;
        files.deleteIfSpaceIsShort();

        assertThat(files.folder()).doesNotExist();
        assertThat(data.log().resolve("original")).exists();
    }

    @Test
    void aDiscardedStoreMakesRoomBeforeThePastDoes() throws IOException {
        Files.createDirectory(data.past());
        data.discardStore(1);
        files = new DamagedFiles(data, directory -> Files.exists(data.replacedStore()) ? 0 : 1);

        assertThat(files.makeRoom(1)).isTrue();
        assertThat(data.past()).exists();
    }

    @Test
    void filesThatMayBeTheBestCopySurviveAFullDiskAndTheNextRepair() throws IOException {
        files.setAsideAll(7);
        freeBytes = 0;

        assertThat(files.makeRoom(1)).isFalse();
        replaceStore();
        files.deleteIfSpaceIsShort();

        assertThat(data.root().resolve("damaged.1/store-1/original")).exists();
        assertThat(data.logRoot().resolve("damaged.1/raft/original")).exists();
    }

    @Test
    void theNextStartCompletesAnInterruptedSettingAside() throws IOException {
        Path obstacle = Files.createFile(data.logRoot().resolve("damaged"));
        assertThatThrownBy(() -> files.setAsideAll(7)).isInstanceOf(IOException.class);
        Files.delete(obstacle);

        files.resume();

        assertThat(List.of(data.log(), data.checkpoints(), data.store(1)))
                .allSatisfy(path -> assertThat(path).isEmptyDirectory());
        assertThat(files.folder().resolve("store-1/original")).exists();
        assertThat(files.storeNote().file()).doesNotExist();
    }

    @Test
    void aCompletedSettingAsideIsNotResumed() throws IOException {
        files.setAsideAll(7);
        Path entry = Files.createFile(data.log().resolve("new"));

        files.resume();

        assertThat(entry).exists();
    }

    private void replaceStore() throws IOException {
        files.storeNote().write("corrupt");
        files.setAsideStore();
        files.complete();
    }
}
