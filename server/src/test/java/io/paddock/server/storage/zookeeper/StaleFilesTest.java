package io.paddock.server.storage.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StaleFilesTest {
    @TempDir
    private Path root;

    /** What {@code retire} finds. */
    enum Layout {
        ONE_DIRECTORY,
        SEPARATE_LOG,
        LINKED,
        AFTER_A_ROLLBACK,
        INTERRUPTED_AFTER_THE_FENCE,
        INTERRUPTED_AFTER_ONE_MOVE,
        INTERRUPTED_BEFORE_THE_LINK
    }

    private ZooKeeperFolders create(Layout layout) throws IOException {
        Path data = Files.createDirectory(root.resolve("data"));
        Path log = layout == Layout.ONE_DIRECTORY ? data : Files.createDirectory(root.resolve("log"));
        ZooKeeperFolders directories = ZooKeeperFolders.of(new DataDirectory(data, log));
        Path target = root.resolve("disk/zk");
        if (layout == Layout.LINKED || layout == Layout.INTERRUPTED_BEFORE_THE_LINK) {
            Files.createSymbolicLink(directories.logs(), Files.createDirectories(target));
        }
        new Fence(directories).raise();
        Files.writeString(directories.snapshots().resolve("snapshot.5"), "tree");
        Files.writeString(directories.logs().resolve("log.6"), "writes");
        Files.writeString(log.resolve("initialize"), "");
        if (layout == Layout.AFTER_A_ROLLBACK) {
            Files.createFile(
                    Files.createDirectory(data.resolve(ZooKeeperExport.KEPT)).resolve("snapshot.1"));
        }
        if (layout.name().startsWith("INTERRUPTED")) {
            new Fence(directories).makeFinal();
        }
        if (layout == Layout.INTERRUPTED_AFTER_ONE_MOVE) {
            Files.move(
                    directories.snapshots(),
                    Files.createDirectory(data.resolve(StaleFiles.RETIRED)).resolve("1"));
        } else if (layout == Layout.INTERRUPTED_BEFORE_THE_LINK) {
            Files.move(target.resolve("log.6"), target.resolve("old-log.6"));
            Files.delete(target.resolve(DataDirectory.ZOOKEEPER_FENCE));
            Files.move(target, target.resolveSibling("moved"));
        }
        return directories;
    }

    private List<Path> everything() throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @EnumSource
    void noJobFindsRetiredFilesAndNoneIsLost(Layout layout) throws Exception {
        ZooKeeperFolders directories = create(layout);
        StaleFiles stale = new StaleFiles(directories);
        assertThat(stale.exist()).isTrue();

        List<Path> places = stale.retire();

        List<Path> after = everything();
        assertThat(stale.exist()).isFalse();
        assertThat(after)
                .extracting(file -> file.getFileName().toString())
                .noneMatch(name -> name.matches("version-2.*|zk|(snapshot|log)\\..*"))
                .containsOnlyOnce("old-snapshot.5", "old-log.6");
        assertThat(places).isNotEmpty().allMatch(Files::isDirectory);
        assertThat(directories.logs().resolveSibling("initialize")).isNotEmptyDirectory();
        assertThat(new Fence(directories).isUp()).isTrue();
        stale.retire();
        assertThat(everything()).isEqualTo(after);
    }

    @ParameterizedTest
    @EnumSource(names = {"ONE_DIRECTORY", "SEPARATE_LOG", "LINKED"})
    void aServerThatSwitchesLateCanStillGetTheRetiredLog(Layout layout) throws Exception {
        StaleFiles stale = new StaleFiles(create(layout));
        assertThat(stale.whereabouts()).isEqualTo(stale.layout());

        stale.retire();

        assertThat(stale.whereabouts().logFiles()).containsOnlyKeys(6L);
        assertThat(stale.whereabouts().snapshotFiles()).containsOnlyKeys(5L);
    }

    @Test
    void filesThatAppearAgainAreReportedAndReplaceNoEarlierOnes() throws Exception {
        ZooKeeperFolders directories = create(Layout.ONE_DIRECTORY);
        StaleFiles stale = new StaleFiles(directories);
        stale.retire();
        Files.writeString(Files.createDirectory(directories.snapshots()).resolve("snapshot.5"), "other");

        stale.removeEmptyDirectories();
        assertThat(stale.exist()).isTrue();
        Path place = stale.retire().get(0);

        assertThat(place.resolve("1/old-snapshot.5")).hasContent("tree");
        assertThat(place.resolve("2/old-snapshot.5")).hasContent("other");
    }

    @ParameterizedTest
    @EnumSource
    void aServerHadZooKeeperBeforeAndAfterItsFilesAreRetired(Layout layout) throws Exception {
        StaleFiles stale = new StaleFiles(create(layout));
        assertThat(stale.hadZooKeeper()).isTrue();

        stale.retire();

        assertThat(stale.hadZooKeeper()).isTrue();
    }

    @Test
    void aNewDirectoryNeverHadZooKeeper() {
        assertThat(new StaleFiles(ZooKeeperFolders.of(new DataDirectory(root, root))).hadZooKeeper())
                .isFalse();
    }

    /** Automation takes the directory of {@code zkServer-initialize.sh} for a sign that it has run. */
    @Test
    void anEmptyDirectoryIsRemovedOnlyAfterTheFilesWereRetired() throws Exception {
        ZooKeeperFolders directories = ZooKeeperFolders.of(new DataDirectory(root, root));
        StaleFiles stale = new StaleFiles(directories);
        Files.createDirectory(directories.snapshots());

        stale.removeEmptyDirectories();
        assertThat(directories.snapshots()).isDirectory();
        stale.retire();
        Files.createDirectory(directories.snapshots());
        stale.removeEmptyDirectories();

        assertThat(Files.exists(directories.snapshots(), LinkOption.NOFOLLOW_LINKS))
                .isFalse();
    }
}
