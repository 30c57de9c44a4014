package io.paddock.server.migration;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.ConfigFixture;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.zookeeper.Fence;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.Adler32;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.txn.CreateSessionTxn;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test begins with the files that release 0.7.0 leaves after a cutover. */
class RetirementTest {
    @TempDir
    private Path root;

    private ServerConfig config;
    private TakeoverFiles files;

    @BeforeEach
    void migrate() throws Exception {
        config = new ConfigFixture().parseMore("dataDir=" + root).config();
        files = new TakeoverFiles(DataDirectory.of(config));
        new Fence(ZooKeeperFolders.of(files.data())).raise();
        Files.writeString(root.resolve("version-2/log.1"), "writes");
        Files.writeString(files.profile(), "version=3.9.5\n");
    }

    /** Leaves the files of an import, whose only transaction opens a session. */
    private void importFrom(Record... afterBody) throws IOException {
        new Fence(ZooKeeperFolders.of(files.data())).lift();
        Files.delete(files.profile());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        BinaryOutputArchive archive = BinaryOutputArchive.getArchive(bytes);
        new TxnHeader(1, 0, 1, 1_000, OpCode.createSession).serialize(archive, "hdr");
        new CreateSessionTxn(30_000).serialize(archive, "txn");
        for (Record part : afterBody) {
            part.serialize(archive, "digest");
        }
        Adler32 checksum = new Adler32();
        checksum.update(bytes.toByteArray());
        ByteBuffer log = ByteBuffer.allocate(256)
                .put("ZKLG".getBytes(US_ASCII))
                .putInt(2)
                .putLong(0);
        log.putLong(checksum.getValue())
                .putInt(bytes.size())
                .put(bytes.toByteArray())
                .put((byte) 'B');
        Files.write(root.resolve("version-2/log.1"), log.array());
    }

    private void serve() {
        Retirement retirement = new Retirement(config);
        retirement.served();
        retirement.run();
    }

    @Test
    void theFilesStayUntilTheServerHasServed() throws Exception {
        Retirement retirement = new Retirement(config);
        retirement.run();
        assertThat(root.resolve("version-2/log.1")).exists();

        retirement.served();
        retirement.run();

        assertThat(root.resolve("version-2")).doesNotExist();
        assertThat(root.resolve("zookeeper-retired/1/old-log.1")).hasContent("writes");
        assertThat(new Fence(ZooKeeperFolders.of(files.data())).isUp()).isTrue();
    }

    @Test
    void theNextProcessCompletesAnInterruptedMove() throws Exception {
        serve();
        Files.move(root.resolve("zookeeper-retired/1/old-log.1"), root.resolve("zookeeper-retired/1/log.1"));

        serve();

        assertThat(root.resolve("zookeeper-retired/1/old-log.1")).hasContent("writes");
    }

    @Test
    void anImportedZooKeeperThatMayBeOlderThan36GetsTheFenceAndKeepsItsFiles() throws Exception {
        importFrom();

        serve();

        assertThat(root.resolve("version-2/log.1")).exists();
        assertThat(root.resolve("version-2").resolve(DataDirectory.ZOOKEEPER_FENCE))
                .exists();
        assertThat(files.needsDisabledZooKeeper()).isTrue();
    }

    @Test
    void aDigestInTheLogProvesThatAnImportedZooKeeperCannotStartEmpty() throws Exception {
        importFrom(new TxnDigest(2, 7));

        serve();

        assertThat(root.resolve("version-2")).doesNotExist();
        assertThat(files.needsDisabledZooKeeper()).isFalse();
    }

    @Test
    void aZooKeeperThatCouldStartEmptyKeepsItsFenceUntilItIsDisabled() throws Exception {
        Files.writeString(files.profile(), "version=3.5.10\n");
        Retirement retirement = new Retirement(config);
        retirement.served();
        retirement.run();
        assertThat(root.resolve("version-2").resolve(DataDirectory.ZOOKEEPER_FENCE))
                .exists();

        files.noteDisabledZooKeeper();
        retirement.run();

        assertThat(root.resolve("version-2")).doesNotExist();
    }
}
