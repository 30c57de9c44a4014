package io.paddock.server.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.process.LogRecorder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.Adler32;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.server.persistence.FileHeader;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZooKeeperDataTest {

    /** ZKLG. */
    private static final int MAGIC = 0x5a4b4c47;

    private static final int CREATE = 1;

    @TempDir
    private Path folder;

    /** A log as ZooKeeper writes it: a header, and each transaction with its checksum before and a mark behind it. */
    private void writeLog(long firstZxid, String... paths) throws IOException {
        Path file = folder.resolve("log." + Long.toHexString(firstZxid));
        try (OutputStream out = Files.newOutputStream(file)) {
            BinaryOutputArchive archive = BinaryOutputArchive.getArchive(out);
            new FileHeader(MAGIC, 2, 0).serialize(archive, "fileheader");
            long zxid = firstZxid;
            for (String path : paths) {
                byte[] record = creation(path, zxid);
                Adler32 checksum = new Adler32();
                checksum.update(record);
                archive.writeLong(checksum.getValue(), "crcvalue");
                archive.writeBuffer(record, "txnEntry");
                archive.writeByte((byte) 'B', "EOR");
                zxid++;
            }
        }
    }

    private static byte[] creation(String path, long zxid) throws IOException {
        ByteArrayOutputStream record = new ByteArrayOutputStream();
        BinaryOutputArchive archive = BinaryOutputArchive.getArchive(record);
        new TxnHeader(1, 1, zxid, 1_000, CREATE).serialize(archive, "hdr");
        new CreateTxn(path, path.getBytes(StandardCharsets.UTF_8), Archives.OPEN, false, 1).serialize(archive, "txn");
        return record.toByteArray();
    }

    /** ZooKeeper 3.4.14 writes its first snapshot when it starts for the second time. */
    @Test
    void logsFromTheFirstTransactionOnNeedNoSnapshot() throws IOException {
        writeLog(1, "/a", "/a/b");

        ZooKeeperData data = ZooKeeperData.read(folder, folder);

        assertThat(data.znodes()).isEqualTo(5);
        assertThat(data.zxid()).isEqualTo(3);
    }

    @Test
    void logsWhoseBeginningIsGoneNeedASnapshot() throws IOException {
        writeLog(0x5_0000_0007L, "/a");

        assertThatThrownBy(() -> ZooKeeperData.read(folder, folder))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("do not begin with the first transaction. Copy the newest snapshot");
    }

    @Test
    void anEmptySnapshotIsSkippedWithThatReason() throws IOException {
        writeLog(1, "/a");
        Path empty = Files.createFile(folder.resolve("snapshot.ffff"));

        try (LogRecorder log = LogRecorder.of(ZooKeeperData.class)) {
            assertThat(ZooKeeperData.read(folder, folder).znodes()).isEqualTo(4);

            assertThat(log.texts()).singleElement().asString().startsWith("skipping " + empty + ": it is empty");
        }
    }
}
