package io.paddock.server.storage.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.acl.Acl;
import io.paddock.backupfile.SavedStat;
import io.paddock.backupfile.SavedZnode;
import io.paddock.backupfile.ZooKeeperSnapshot;
import io.paddock.machine.StateBuilder;
import io.paddock.quota.QuotaPaths;
import io.paddock.quota.QuotaText;
import io.paddock.server.process.LogRecorder;
import io.paddock.server.storage.backup.TreeRecords;
import io.paddock.tree.ZnodeStat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.Adler32;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows files that change as those of a running ZooKeeper do. */
class ZooKeeperCopyTest {
    /** ZKLG. */
    private static final int MAGIC = 0x5a4b4c47;

    private static final int CREATE = 1;
    private static final int DELETE = 2;
    private static final int SET_DATA = 5;
    private static final long EPOCH_2 = 2L << 32;
    /** The root, /zookeeper and its two children. */
    private static final int BUILT_IN = 4;

    @TempDir
    private Path folder;

    private static byte[] record(long zxid, int type, Record... parts) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        BinaryOutputArchive archive = BinaryOutputArchive.getArchive(bytes);
        new TxnHeader(1, 1, zxid, 1_000, type).serialize(archive, "hdr");
        for (Record part : parts) {
            part.serialize(archive, "txn");
        }
        Adler32 checksum = new Adler32();
        checksum.update(bytes.toByteArray());
        return ByteBuffer.allocate(bytes.size() + 13)
                .putLong(checksum.getValue())
                .putInt(bytes.size())
                .put(bytes.toByteArray())
                .put((byte) 'B')
                .array();
    }

    private static byte[] create(long zxid, String path, int creates) throws IOException {
        return record(zxid, CREATE, new CreateTxn(path, new byte[0], Archives.OPEN, false, creates));
    }

    private Path writeLog(long firstZxid, byte[]... records) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(ByteBuffer.allocate(16).putInt(MAGIC).putInt(2).array());
        Stream.of(records).forEach(bytes::writeBytes);
        return Files.write(folder.resolve("log." + Long.toHexString(firstZxid)), bytes.toByteArray());
    }

    private Path writeCreates(long firstZxid, int count) throws IOException {
        byte[][] records = new byte[count][];
        for (int i = 0; i < count; i++) {
            records[i] = create(firstZxid + i, "/n" + (firstZxid + i), -1);
        }
        return writeLog(firstZxid, records);
    }

    private void writeSnapshot(long zxid, String... paths) throws IOException {
        SavedStat stat = new SavedStat(0, 0, 0, 0, 0, 0, 0, 0, 0);
        new ZooKeeperSnapshot()
                .write(Files.newOutputStream(folder.resolve("snapshot." + Long.toHexString(zxid))), Map.of(), taker -> {
                    for (String path : Stream.concat(Stream.of("/", "/zookeeper", "/zookeeper/quota"), Stream.of(paths))
                            .toList()) {
                        taker.take(new SavedZnode(path, new byte[0], stat, TreeRecords.saved(Acl.OPEN)));
                    }
                });
    }

    private ZooKeeperCopy load() throws IOException {
        return ZooKeeperCopy.load(
                new ZooKeeperFolders(folder, folder),
                folder.resolve("copy"),
                cause -> {
                    throw new AssertionError(cause);
                },
                (znodes, total) -> {});
    }

    private static StateBuilder completed(ZooKeeperCopy copy) throws IOException {
        assertThat(copy.follow(Integer.MAX_VALUE)).isTrue();
        copy.applyHeld();
        return copy.complete();
    }

    private static void cut(Path file, long bytes) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(channel.size() - bytes);
        }
    }

    /** ZooKeeper 3.4.14 writes its first snapshot when it starts for the second time. */
    @Test
    void logsFromTheFirstTransactionOnNeedNoSnapshot() throws IOException {
        writeLog(1, create(1, "/a", 1), create(2, "/a/b", 1));

        try (ZooKeeperCopy copy = load()) {
            assertThat(completed(copy).descendants("/"))
                    .containsExactlyInAnyOrder("/a", "/a/b", "/zookeeper", "/zookeeper/quota", "/zookeeper/config");
            assertThat(copy.lastZxid()).isEqualTo(2);
        }
    }

    @Test
    void aLinkWithoutATargetIsNoSnapshot() throws IOException {
        writeSnapshot(5, "/a");
        Files.createSymbolicLink(folder.resolve("snapshot.9"), folder.resolve("gone"));

        try (ZooKeeperCopy copy = load()) {
            assertThat(completed(copy).descendants("/")).contains("/a");
        }
    }

    @Test
    void logsWhoseBeginningIsGoneNeedASnapshot() throws IOException {
        writeCreates(0x5_0000_0007L, 1);

        assertThatThrownBy(this::load)
                .hasMessageContaining("do not begin with the first transaction. Copy the newest snapshot");
    }

    @Test
    void anEmptySnapshotIsSkippedWithThatReason() throws IOException {
        writeCreates(1, 1);
        Path empty = Files.createFile(folder.resolve("snapshot.ffff"));

        try (LogRecorder log = LogRecorder.of(Snapshots.class);
                ZooKeeperCopy copy = load()) {
            assertThat(completed(copy).znodes()).isEqualTo(BUILT_IN + 1);
            assertThat(copy.isBehindSnapshot()).isFalse();
            assertThat(log.texts()).singleElement().asString().startsWith("skipping " + empty + ": it is empty");
        }
    }

    @Test
    void aRecordIsReadOnceItIsComplete() throws IOException {
        byte[] second = create(2, "/b", 2);
        byte[] begun = Arrays.copyOf(Arrays.copyOf(second, 20), 1_000);
        writeLog(1, create(1, "/a", 1), begun);
        try (ZooKeeperCopy copy = load()) {
            copy.follow(10);
            assertThat(copy.lastZxid()).isOne();

            writeLog(1, create(1, "/a", 1), second);
            writeCreates(3, 2);

            assertThat(completed(copy).znodes()).isEqualTo(BUILT_IN + 4);
        }
    }

    @Test
    void truncatedTransactionsLeaveNoTrace() throws IOException {
        Path log = writeCreates(1, 2_500);
        try (ZooKeeperCopy copy = load()) {
            copy.follow(Integer.MAX_VALUE);
            cut(log, create(2_500, "/n2500", -1).length);
            writeCreates(EPOCH_2 + 1, 1);

            StateBuilder state = completed(copy);

            assertThat(state.znode("/n2499").exists()).isTrue();
            assertThat(state.znode("/n2500").exists()).isFalse();
            assertThat(copy.lastZxid()).isEqualTo(EPOCH_2 + 1);
        }
    }

    @Test
    void aTruncationBehindTheHeldTransactionsRequiresANewCopy() throws IOException {
        Path log = writeCreates(1, 2_500);
        try (ZooKeeperCopy copy = load()) {
            copy.follow(Integer.MAX_VALUE);
            cut(log, Files.size(log) - 1_000);
            writeCreates(EPOCH_2 + 1, 1);

            assertThatThrownBy(() -> copy.follow(10)).isInstanceOf(HistoryChangedException.class);
        }
    }

    @Test
    void aSnapshotFromTheLeaderRequiresANewCopy() throws IOException {
        writeCreates(1, 3);
        try (ZooKeeperCopy copy = load()) {
            copy.follow(10);
            writeSnapshot(50, "/other");
            assertThat(copy.isBehindSnapshot()).isTrue();
            writeCreates(EPOCH_2 + 1, 1);

            assertThatThrownBy(() -> copy.follow(10)).isInstanceOf(HistoryChangedException.class);
        }
    }

    @Test
    void aSnapshotFromTheLeaderRequiresANewCopyAlsoAfterTransactionsWereApplied() throws IOException {
        writeCreates(1, 2_500);
        try (ZooKeeperCopy copy = load()) {
            copy.follow(Integer.MAX_VALUE);
            writeSnapshot(EPOCH_2 + 50, "/other");
            writeCreates(EPOCH_2 + 51, 1);

            assertThatThrownBy(() -> copy.follow(10_000)).isInstanceOf(HistoryChangedException.class);
        }
        try (ZooKeeperCopy copy = load()) {
            assertThat(completed(copy).descendants("/"))
                    .contains("/other", "/n" + (EPOCH_2 + 51))
                    .doesNotContain("/n1");
        }
    }

    @Test
    void aMissingOrDamagedLogIsRefused() throws IOException {
        writeSnapshot(10);
        writeCreates(20, 1);
        try (ZooKeeperCopy copy = load()) {
            assertThatThrownBy(() -> copy.follow(10))
                    .hasMessageEndingWith("lack the transactions between 0xa and 0x14");
        }

        byte[] flipped = create(11, "/a", 1);
        flipped[30] ^= 1;
        Path log = writeLog(11, flipped);
        try (ZooKeeperCopy copy = load()) {
            assertThatThrownBy(() -> copy.follow(10)).hasMessage(log + " is damaged at byte 16");
        }
    }

    @Test
    void aSnapshotWithLaterChangesLeadsToTheSameState() throws IOException {
        writeLog(
                1,
                create(1, "/a", 1),
                record(2, DELETE, new DeleteTxn("/a")),
                create(3, "/a", 2),
                create(4, "/a/b", 1));
        long digest;
        try (ZooKeeperCopy copy = load()) {
            digest = completed(copy).digest();
        }

        writeSnapshot(1, "/a", "/a/b");

        try (ZooKeeperCopy copy = load()) {
            StateBuilder state = completed(copy);
            assertThat(state.znode("/a").stat().numChildren()).isOne();
            assertThat(state.digest()).isEqualTo(digest);
        }
    }

    @Test
    void quotasCountEarlierAndLaterZnodes() throws IOException {
        writeSnapshot(1, "/q", "/q/a", "/qq", "/zookeeper/quota/q", "/zookeeper/quota/q/zookeeper_stats");
        writeLog(
                2,
                create(2, "/q/b", 1),
                create(3, "/q/b/c", 1),
                create(4, "/qq/d", 1),
                record(5, DELETE, new DeleteTxn("/q/a")));

        try (ZooKeeperCopy copy = load()) {
            assertThat(QuotaText.parse(completed(copy).data(QuotaPaths.usageOf("/q")))
                            .count())
                    .isEqualTo(3);
        }
    }

    /** The snapshot has the znode of the next owner, and the log of ZooKeeper 3.4 does not name the deleted one. */
    @Test
    void aZnodeDoesNotGetTheDataOfItsPredecessor() throws IOException {
        writeSnapshot(1, "/leader");
        writeLog(2, record(2, SET_DATA, new SetDataTxn("/leader", new byte[7], 1)), create(3, "/leader", 2));

        try (ZooKeeperCopy copy = load()) {
            assertThat(completed(copy).znode("/leader").stat())
                    .isEqualTo(new ZnodeStat(3, 3, 3, 1_000, 1_000, 0, 0, 0, 0, 0, 0));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1, 40, Integer.MAX_VALUE})
    void aCorruptLengthIsNotTheEndOfTheLog(int length) throws IOException {
        writeLog(
                1,
                create(1, "/a", 1),
                ByteBuffer.wrap(create(2, "/b", 2)).putInt(8, length).array(),
                create(3, "/c", 3));

        try (ZooKeeperCopy copy = load()) {
            assertThatThrownBy(() -> copy.follow(10)).hasMessageContaining("is damaged at byte");
        }
    }

    @Test
    void aDigestThatTheCopyLacksIsNoticed() throws IOException {
        writeLog(1, record(1, CREATE, new CreateTxn("/a", null, Archives.OPEN, false, 1), new TxnDigest(2, 77)));

        try (ZooKeeperCopy copy = load()) {
            completed(copy);
            assertThat(copy.digests().differsAfter(0)).isTrue();
        }
    }
}
