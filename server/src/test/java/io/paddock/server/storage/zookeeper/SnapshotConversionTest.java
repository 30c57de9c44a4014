package io.paddock.server.storage.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.backupfile.BackupCheck;
import io.paddock.backupfile.BackupReader;
import io.paddock.backupfile.InvalidBackupException;
import io.paddock.backupfile.ReadingRules;
import io.paddock.backupfile.SavedAclEntry;
import io.paddock.backupfile.SavedStat;
import io.paddock.backupfile.SavedZnode;
import io.paddock.backupfile.ZooKeeperSnapshot;
import io.paddock.path.ZnodePath;
import io.paddock.server.storage.NoRoomException;
import io.paddock.server.storage.ScratchDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SnapshotConversionTest {
    private static final int MIB = 1 << 20;
    private static final long TTL_OWNER = 0xff00_0000_0000_1000L;

    @TempDir
    Path directory;

    @Test
    void containersAndTtlZnodesSurviveBothWaysAndEphemeralsDoNot() throws IOException {
        Path original =
                snapshot("original", znode("/t", TTL_OWNER, 1), znode("/e", 77, 1), znode("/c", Long.MIN_VALUE, 1));

        Path backup = conversion("a", MIB).toBackup(original, MIB);
        Path again = conversion("c", MIB).toBackup(conversion("b", MIB).toSnapshot(backup), MIB);

        Map<String, Long> owners = new HashMap<>();
        try (BackupReader reader = new BackupReader(Files.newInputStream(again), ReadingRules.ANY_SIZE)) {
            BackupCheck.run(
                    reader,
                    ZnodePath::isLegal,
                    directory,
                    znode -> owners.put(znode.path(), znode.stat().owner()));
        }
        assertThat(owners)
                .containsEntry("/t", TTL_OWNER)
                .containsEntry("/c", Long.MIN_VALUE)
                .doesNotContainKey("/e");
        assertThat(again).hasSameBinaryContentAs(backup);
        assertThatThrownBy(() -> conversion("d", 400).toSnapshot(backup)).isInstanceOf(NoRoomException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "/zookeeper,0,repeated",
        "relative,0,invalid",
        "/no/parent,0,before its parent",
        "/large,2000,jute.maxbuffer"
    })
    void anImpossibleZnodeIsRejected(String path, int bytes, String reason) throws IOException {
        Path file = snapshot("wrong", znode(path, 0, bytes));

        assertThatThrownBy(() -> conversion("a", MIB).toBackup(file, 1000))
                .isInstanceOf(InvalidBackupException.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\0\0\0\4sasl", "\0\0\0\2/a"})
    void anAclEntryWithANullSchemeOrIdIsRejected(String field) throws IOException {
        Path file = snapshot("wrong", znode("/a", 0, 0));
        String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
        Files.writeString(file, bytes.replaceFirst(field, "\377".repeat(4)), StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> conversion("a", MIB).toBackup(file, MIB))
                .isInstanceOf(InvalidBackupException.class)
                .hasMessageContaining("an ACL entry has no scheme or no id");
    }

    @Test
    void aRejectionQuotesOnlyTheBeginningOfALongPath() throws IOException {
        Path file = snapshot("wrong", znode("/no/" + "y".repeat(100_000), 0, 0));

        assertThatThrownBy(() -> conversion("a", MIB).toBackup(file, MIB))
                .message()
                .hasSizeLessThan(2000)
                .contains("/no/yyy", "before its parent");
    }

    @Test
    void aConversionEndsBeforeHeapOrDiskAreFull() throws IOException {
        Path file = snapshot("large", znode("/large", 0, MIB));

        assertThatThrownBy(() -> conversion("a", 400).toBackup(file, MIB))
                .isInstanceOf(NoRoomException.class)
                .hasMessageContaining("heap");
        try (ScratchDirectory small = new ScratchDirectory(directory.resolve("small"), () -> MIB)) {
            assertThatThrownBy(() -> new SnapshotConversion(small, MIB).toBackup(file, MIB))
                    .isInstanceOf(NoRoomException.class)
                    .hasMessageContaining("disk");
        }
        assertThat(directory.resolve("small")).doesNotExist();
    }

    private SnapshotConversion conversion(String name, long heapBytes) throws IOException {
        return new SnapshotConversion(new ScratchDirectory(directory.resolve(name), () -> Long.MAX_VALUE), heapBytes);
    }

    private static SavedZnode znode(String path, long owner, int bytes) {
        return new SavedZnode(
                path,
                new byte[bytes],
                new SavedStat(1, 2, 3, 4, 5, 6, 7, owner, 8),
                List.of(new SavedAclEntry(1, "sasl", path)));
    }

    private Path snapshot(String name, SavedZnode... more) throws IOException {
        List<SavedZnode> znodes = Stream.concat(
                        Stream.of("/", "/zookeeper", "/zookeeper/quota").map(path -> znode(path, 0, 0)),
                        Stream.of(more))
                .toList();
        ZooKeeperSnapshot snapshot = new ZooKeeperSnapshot();
        znodes.forEach(znode -> snapshot.addAcl(znode.acl()));
        Path file = directory.resolve(name);
        snapshot.write(Files.newOutputStream(file), Map.of(77L, 1000), taker -> {
            for (SavedZnode znode : znodes) {
                taker.take(znode);
            }
        });
        return file;
    }
}
