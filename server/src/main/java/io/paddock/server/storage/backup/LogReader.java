package io.paddock.server.storage.backup;

import io.paddock.tree.ZnodeOwner;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.Adler32;
import org.apache.jute.InputArchive;
import org.apache.zookeeper.txn.CheckVersionTxn;
import org.apache.zookeeper.txn.CreateContainerTxn;
import org.apache.zookeeper.txn.CreateTTLTxn;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.CreateTxnV0;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.MultiTxn;
import org.apache.zookeeper.txn.SetACLTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.Txn;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * Replays the {@code log.ZXID} files of ZooKeeper 3.9.5. Each transaction has a checksum, a length, and an end mark.
 */
final class LogReader {
    /** ZKLG. */
    private static final int MAGIC = 0x5a4b4c47;

    private static final byte END_OF_RECORD = 'B';

    // The types of transactions, as ZooKeeper's operation codes.
    private static final int ERROR = -1;
    private static final int CREATE = 1;
    private static final int DELETE = 2;
    private static final int SET_DATA = 5;
    private static final int SET_ACL = 7;
    private static final int CHECK = 13;
    private static final int MULTI = 14;
    private static final int CREATE2 = 15;
    private static final int RECONFIG = 16;
    private static final int CREATE_CONTAINER = 19;
    private static final int DELETE_CONTAINER = 20;
    private static final int CREATE_TTL = 21;
    private static final int CREATE_SESSION = -10;
    private static final int CLOSE_SESSION = -11;

    private final ZooKeeperTree tree;
    private long lastZxid;
    private long lastTimeMs;

    /**
     * Creates a reader without any transaction.
     *
     * @param tree the tree of a snapshot
     * @param zxid the zxid of the snapshot; earlier transactions are skipped
     */
    LogReader(ZooKeeperTree tree, long zxid) {
        this.tree = tree;
        this.lastZxid = zxid;
    }

    /** Returns the zxid of the last transaction. */
    long lastZxid() {
        return lastZxid;
    }

    /** Returns the time of the last transaction, or 0 if there was none after the snapshot. */
    long lastTimeMs() {
        return lastTimeMs;
    }

    /**
     * Replays a file. Files must be replayed in order. A file may end with zeros, or with an incomplete record that was
     * never acknowledged.
     *
     * @throws IOException if the file is damaged
     */
    void replay(Path file) throws IOException {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            InputArchive archive = Archives.unbounded(in);
            if (!Archives.begins(archive, MAGIC)) {
                throw new IOException(file + " is not a ZooKeeper transaction log");
            }
            while (true) {
                long sum = archive.readLong("crcvalue");
                byte[] record = archive.readBuffer("txnEntry");
                if (record == null || record.length == 0 || archive.readByte("EOR") != END_OF_RECORD) {
                    return;
                }
                Adler32 own = new Adler32();
                own.update(record);
                if (own.getValue() != sum) {
                    throw new IOException(file + " is damaged after transaction 0x" + Long.toHexString(lastZxid));
                }
                apply(record);
            }
        } catch (EOFException end) {
            // ZooKeeper's own reader does the same.
            return;
        }
    }

    private void apply(byte[] record) throws IOException {
        InputArchive archive = Archives.of(record);
        TxnHeader header = Archives.fill(new TxnHeader(), archive);
        if (header.getZxid() <= lastZxid) {
            return;
        }
        if (header.getType() == MULTI) {
            multi(header, Archives.fill(new MultiTxn(), archive));
        } else if (header.getType() == CREATE) {
            create(header, record, archive);
        } else {
            apply(header, header.getType(), archive);
        }
        lastZxid = header.getZxid();
        lastTimeMs = header.getTime();
    }

    /** A multi with a failed part changed nothing. */
    private void multi(TxnHeader header, MultiTxn multi) throws IOException {
        if (multi.getTxns().stream().anyMatch(part -> part.getType() == ERROR)) {
            return;
        }
        for (Txn part : multi.getTxns()) {
            apply(header, part.getType(), Archives.of(part.getData()));
        }
    }

    /** Transactions of ZooKeeper 3.3 do not contain the new cversion of the parent. */
    private void create(TxnHeader header, byte[] record, InputArchive archive) throws IOException {
        try {
            apply(header, CREATE, archive);
        } catch (EOFException old) {
            InputArchive again = Archives.of(record);
            Archives.fill(new TxnHeader(), again);
            CreateTxnV0 txn = Archives.fill(new CreateTxnV0(), again);
            create(header, new CreateTxn(txn.getPath(), txn.getData(), txn.getAcl(), txn.getEphemeral(), -1));
        }
    }

    private void create(TxnHeader header, CreateTxn txn) {
        long owner = txn.getEphemeral() ? header.getClientId() : ZnodeOwner.PERSISTENT;
        tree.create(
                txn.getPath(),
                txn.getData(),
                txn.getAcl(),
                owner,
                txn.getParentCVersion(),
                header.getZxid(),
                header.getTime());
    }

    private void apply(TxnHeader header, int type, InputArchive archive) throws IOException {
        long zxid = header.getZxid();
        switch (type) {
            case CREATE, CREATE2 -> create(header, Archives.fill(new CreateTxn(), archive));
            case CREATE_CONTAINER -> {
                CreateContainerTxn txn = Archives.fill(new CreateContainerTxn(), archive);
                tree.create(
                        txn.getPath(),
                        txn.getData(),
                        txn.getAcl(),
                        ZnodeOwner.CONTAINER,
                        txn.getParentCVersion(),
                        zxid,
                        header.getTime());
            }
            case CREATE_TTL -> {
                CreateTTLTxn txn = Archives.fill(new CreateTTLTxn(), archive);
                tree.create(
                        txn.getPath(),
                        txn.getData(),
                        txn.getAcl(),
                        ZnodeOwner.ofTtl(txn.getTtl()),
                        txn.getParentCVersion(),
                        zxid,
                        header.getTime());
            }
            case DELETE, DELETE_CONTAINER ->
                tree.delete(Archives.fill(new DeleteTxn(), archive).getPath(), zxid);
            case SET_DATA, RECONFIG -> {
                SetDataTxn txn = Archives.fill(new SetDataTxn(), archive);
                tree.setData(txn.getPath(), txn.getData(), txn.getVersion(), zxid, header.getTime());
            }
            case SET_ACL -> {
                SetACLTxn txn = Archives.fill(new SetACLTxn(), archive);
                tree.setAcl(txn.getPath(), txn.getAcl(), txn.getVersion());
            }
            case CHECK -> Archives.fill(new CheckVersionTxn(), archive);
            // The transaction may list the ephemerals, but the tree knows them.
            case CLOSE_SESSION -> tree.endSession(header.getClientId(), zxid);
            case CREATE_SESSION, ERROR -> {
                // changes nothing in the tree
            }
            default ->
                throw new IOException("transaction 0x" + Long.toHexString(zxid) + " has the unknown type " + type);
        }
    }
}
