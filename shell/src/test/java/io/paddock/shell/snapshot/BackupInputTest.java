package io.paddock.shell.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.backupfile.BackupDescription;
import io.paddock.backupfile.BackupWriter;
import io.paddock.backupfile.SavedAclEntry;
import io.paddock.backupfile.SavedStat;
import io.paddock.backupfile.SavedZnode;
import io.paddock.shell.outcome.ShellFailure;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.StatPersisted;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupInputTest {
    private static final BackupDescription INFO =
            new BackupDescription(0x1_0000_0007L, 1_700_000_000_000L, 3, 12, "1.2");

    @TempDir
    private Path folder;

    private Path file;

    @BeforeEach
    void writeBackup() throws IOException {
        file = folder.resolve("a.snapshot");
        try (OutputStream out = Files.newOutputStream(file)) {
            BackupWriter writer = new BackupWriter(out, INFO.text());
            writer.add(encoded("/", null, 0));
            writer.add(encoded("/a", new byte[] {1, 2}, 0, "/a/b", new byte[0], 0x1000_0000_0000_0001L));
            writer.finish();
        }
    }

    /** Encodes znodes given as path, data and owner. */
    private static byte[] encoded(Object... znodes) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        BinaryOutputArchive archive = BinaryOutputArchive.getArchive(bytes);
        for (int i = 0; i < znodes.length; i += 3) {
            archive.writeString((String) znodes[i], "path");
            archive.writeBuffer((byte[]) znodes[i + 1], "data");
            new StatPersisted(1, 2, 3, 4, 5, 6, 7, ((Number) znodes[i + 2]).longValue(), 9).serialize(archive, "stat");
            List<ACL> acl = ZooDefs.Ids.OPEN_ACL_UNSAFE;
            archive.startVector(acl, "acl");
            acl.get(0).serialize(archive, "entry");
            archive.endVector(acl, "acl");
        }
        return bytes.toByteArray();
    }

    private static List<SavedZnode> read(Path path) throws IOException {
        List<SavedZnode> znodes = new ArrayList<>();
        assertThat(new BackupInput(path).read(znodes::add)).isEqualTo(INFO);
        return znodes;
    }

    @Test
    void aBackupSurvivesARoundTrip() throws IOException {
        List<SavedZnode> znodes = read(file);

        assertThat(znodes).extracting(SavedZnode::path).containsExactly("/", "/a", "/a/b");
        assertThat(znodes).extracting(SavedZnode::length).containsExactly(0, 2, 0);
        assertThat(znodes).extracting(SavedZnode::isEphemeral).containsExactly(false, false, true);
        assertThat(znodes.get(1).stat()).isEqualTo(new SavedStat(1, 2, 3, 4, 5, 6, 7, 0, 9));
        assertThat(znodes.get(1).acl()).containsExactly(new SavedAclEntry(31, "world", "anyone"));
    }

    @Test
    void znodesAreEncodedAsZooKeeperEncodesTheirFields() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        for (SavedZnode znode : read(file).subList(0, 2)) {
            BackupWriter.encode(znode, new DataOutputStream(bytes));
        }

        assertThat(bytes.toByteArray()).isEqualTo(encoded("/", null, 0, "/a", new byte[] {1, 2}, 0));
    }

    @Test
    void aDamagedOrShortenedFileIsRefused() throws IOException {
        byte[] good = Files.readAllBytes(file);
        Random random = new Random(Long.getLong("paddock.seed", 1));
        for (int i = 0; i < 300; i++) {
            int at = 10 + random.nextInt(good.length - 10);
            byte[] damaged = i % 2 == 0 ? Arrays.copyOf(good, at) : good.clone();
            if (i % 2 == 1) {
                damaged[at] ^= (byte) (1 << random.nextInt(8));
            }
            if (i % 2 == 1 && hasSameContents(damaged, good)) {
                continue;
            }
            Path copy = Files.write(folder.resolve("damaged"), damaged);

            assertThatThrownBy(() -> read(copy))
                    .as("%s at %d", i % 2 == 0 ? "cut" : "flipped", at)
                    .isInstanceOf(ShellFailure.class)
                    .hasMessageContaining(copy.toString());
        }
    }

    /** Some bits of compressed data have no meaning, such as those that fill the last byte. */
    private static boolean hasSameContents(byte[] one, byte[] other) {
        try (InputStream first = new GZIPInputStream(new ByteArrayInputStream(one));
                InputStream second = new GZIPInputStream(new ByteArrayInputStream(other))) {
            return Arrays.equals(first.readAllBytes(), second.readAllBytes());
        } catch (IOException damaged) {
            return false;
        }
    }

    @Test
    void aFileThatIsNoBackupIsIdentified() throws IOException {
        Path text = Files.writeString(folder.resolve("notes.txt"), "no snapshot");
        Path later = folder.resolve("later.snapshot");
        try (GZIPOutputStream out = new GZIPOutputStream(Files.newOutputStream(later))) {
            out.write("paddock-snapshot 2\n".getBytes(java.nio.charset.StandardCharsets.US_ASCII));
        }

        Path decompressed = folder.resolve("decompressed.snapshot");
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            Files.copy(in, decompressed);
        }
        Path zooKeepers = Files.writeString(folder.resolve("snapshot.100000007"), "ZKSN\0\0\0\2");

        assertThatThrownBy(() -> read(text)).hasMessageContaining("it is not a Paddock backup");
        assertThatThrownBy(() -> read(decompressed)).hasMessageContaining("compress it again with gzip");
        assertThatThrownBy(() -> read(zooKeepers)).hasMessageContaining("it is a ZooKeeper snapshot");
        assertThatThrownBy(() -> read(later)).hasMessageContaining("a newer release wrote it");
        assertThatThrownBy(() -> read(folder.resolve("none"))).hasMessageContaining("no such file");
    }

    private BackupInput withSystemZnodes(String path, int dataLength, long owner) throws IOException {
        Path tree = folder.resolve("tree.snapshot");
        try (OutputStream out = Files.newOutputStream(tree)) {
            BackupWriter writer = new BackupWriter(out, new BackupDescription(9, 1, 4, 0, "1.2").text());
            writer.add(encoded("/", null, 0, "/zookeeper", null, 0, "/zookeeper/quota", null, 0));
            writer.add(encoded(path, new byte[dataLength], owner));
            writer.finish();
        }
        return new BackupInput(tree, "T");
    }

    @Test
    void aFileIsVerifiedByTheRulesOfTheServers() throws IOException {
        assertThat(withSystemZnodes("/zookeeper/quota/a", 5_000, 0)
                        .verify(5_000)
                        .znodes())
                .isEqualTo(4);
        assertThatThrownBy(
                        () -> withSystemZnodes("/zookeeper/quota/a", 5_000, 0).verify(1_024))
                .hasMessageContaining("larger than a jute.maxbuffer of 1024 bytes");
        assertThatThrownBy(() -> withSystemZnodes("/zookeeper/quota/..", 0, 0).verify(1_024))
                .hasMessageContaining("has an invalid path");
        assertThatThrownBy(() -> withSystemZnodes("/zoom/a", 0, 0).verify(1_024))
                .hasMessage(
                        "The backup T cannot be restored: the znode /zoom has children, but is missing or ephemeral");
    }

    @Test
    void theLargestSubtreesAreFound() throws IOException {
        Subtrees subtrees = new Subtrees();
        new BackupInput(file).read(subtrees::add);

        assertThat(subtrees.largest(1)).containsExactly(new Subtrees.Subtree("/a", 2, 2));
        assertThat(subtrees.largest(9)).hasSize(2);
    }
}
