package io.paddock.backupfile;

import static io.paddock.backupfile.ForgedBackup.SESSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.path.ZnodePath;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.StatPersisted;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupCheckTest {

    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final int REQUEST_BYTES = 10_000;

    @TempDir
    private Path scratch;

    private int check(ForgedBackup backup) throws IOException {
        int[] znodes = {0};
        ReadingRules rules = ReadingRules.forRequestsOf(REQUEST_BYTES);
        BackupReader reader = new BackupReader(new ByteArrayInputStream(backup.bytes()), rules);
        BackupCheck.run(reader, ZnodePath::isLegal, scratch, znode -> znodes[0]++);
        return znodes[0];
    }

    private void assertRefused(ForgedBackup backup, String reason) {
        assertThatThrownBy(() -> check(backup))
                .isInstanceOf(InvalidBackupException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void aTreeThatWritesCannotMakeIsRefused() {
        assertRefused(new ForgedBackup().with("/", 0, SESSION), "/ is not persistent");
        assertRefused(new ForgedBackup().with("/zookeeper", 0, Long.MIN_VALUE), "/zookeeper is not persistent");
        assertRefused(new ForgedBackup().with("/zookeeper/config", 0, SESSION), "config is not persistent");
        assertRefused(new ForgedBackup().without("/zookeeper/quota"), "/zookeeper/quota is missing");
        assertRefused(new ForgedBackup().without("/"), "/ is missing");
        assertRefused(new ForgedBackup().with("/a", 0, SESSION).with("/a/b"), "/a has children");
        assertRefused(new ForgedBackup().with("/a\nb"), "/a?b has an invalid path");
        assertRefused(new ForgedBackup().asOf(1), "is newer than the backup");
        assertRefused(new ForgedBackup().asOf((1L << 62) - 1), "is too high");
    }

    @Test
    void aZnodeThatRequestsCannotCreateIsRefused() throws IOException {
        String tooLarge = "is larger than a jute.maxbuffer of 10000 bytes allows";

        assertThat(check(new ForgedBackup().with("/a", REQUEST_BYTES, 0))).isEqualTo(5);
        assertRefused(new ForgedBackup().with("/a", 2 * REQUEST_BYTES, 0), "/a " + tooLarge);
        assertRefused(new ForgedBackup().with("/" + "a".repeat(2 * REQUEST_BYTES)), "after / " + tooLarge);
        assertRefused(new ForgedBackup().withAcl("/a", "n".repeat(4 << 20)), "/a " + tooLarge);
    }

    @Test
    void everyMissingParentInARandomTreeIsFound() throws IOException {
        // These names sort before and after the slash, and are prefixes of each other.
        List<String> names = List.of("a", "a-", "a.b", "a0", "aa", "b", "é");
        for (long seed = SEED; seed < SEED + 200; seed++) {
            Random random = new Random(seed);
            List<String> paths = new ArrayList<>(List.of(""));
            TreeSet<String> parents = new TreeSet<>();
            for (int i = 0; i < 40; i++) {
                String parent = paths.get(random.nextInt(paths.size()));
                paths.add(parent + "/" + names.get(random.nextInt(names.size())));
                parents.add(parent);
            }
            ForgedBackup backup = new ForgedBackup();
            paths.stream().skip(1).forEach(backup::with);
            String lost = List.copyOf(parents).get(1 + random.nextInt(parents.size() - 1));

            assertThat(check(backup)).as("seed %d", seed).isGreaterThan(4);
            assertRefused(backup.without(lost), lost + " has children");
        }
    }

    @Test
    void parentsAreFoundAmongMoreSiblingsThanFitIntoMemory() throws IOException {
        ForgedBackup backup = new ForgedBackup();
        for (int i = 0; i < 70_000; i++) {
            backup.with("/n" + i);
        }
        backup.with("/n0/child").with("/n35000/child").with("/n9999/child");

        assertThat(check(backup)).isEqualTo(70_007);
        assertRefused(backup.without("/n35000"), "/n35000 has children");
        assertThat(scratch).isEmptyDirectory();
    }

    @Test
    void anAclThatAnEarlierReleaseSavedKeepsItsCharacters() throws IOException {
        ACL entry = new ACL(31, new Id("sasl", "a\ud83d\ude00\ufffdé\ud840\udc00"));
        ByteArrayOutputStream part = new ByteArrayOutputStream();
        BinaryOutputArchive archive = BinaryOutputArchive.getArchive(part);
        archive.writeString("/", "path");
        archive.writeBuffer(null, "data");
        new StatPersisted().serialize(archive, "stat");
        archive.writeInt(1, "acl");
        entry.serialize(archive, "entry");
        List<SavedAclEntry> read = new ArrayList<>();

        new BackupReader(new ByteArrayInputStream(ForgedBackup.file("", part.toByteArray())), ReadingRules.ANY_SIZE)
                .read(znode -> read.addAll(znode.acl()));

        assertThat(read)
                .containsExactly(new SavedAclEntry(31, "sasl", entry.getId().getId()));
    }
}
