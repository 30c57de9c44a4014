package io.paddock.server.storage.zookeeper;

import io.paddock.acl.Acl;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeOwner;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.jute.InputArchive;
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
 * A record of ZooKeeper's transaction log: a header with session, cxid, zxid, time and type, and a body.
 *
 * @param bytes the record, without its checksum
 */
public record LoggedTransaction(Bytes bytes) {

    static final int HEADER_BYTES = 32;

    private static final int ZXID_OFFSET = 12;
    private static final int TIME_OFFSET = 20;
    private static final int DIGEST_BYTES = Integer.BYTES + Long.BYTES;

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

    /** Returns its zxid. */
    public long zxid() {
        return ByteBuffer.wrap(bytes.array()).getLong(ZXID_OFFSET);
    }

    long timeMs() {
        return ByteBuffer.wrap(bytes.array()).getLong(TIME_OFFSET);
    }

    /** Passes its changes on. Returns the {@link TreeDigest} of the leader after them, if one follows the body. */
    OptionalLong applyTo(TreeSink tree) throws IOException {
        ByteArrayInputStream rest = new ByteArrayInputStream(bytes.array());
        InputArchive archive = Archives.ofFile(new DataInputStream(rest));
        TxnHeader header = Archives.fill(new TxnHeader(), archive);
        switch (header.getType()) {
            case MULTI -> multi(tree, header, Archives.fill(new MultiTxn(), archive));
            case CREATE -> create(tree, header, archive);
            case CREATE_SESSION -> tree.openSession(header.getClientId(), archive.readInt("timeOut"));
            case CLOSE_SESSION -> {
                List<String> listed = listedEphemerals();
                listed.forEach(path -> tree.delete(path, header.getZxid()));
                if (!listed.isEmpty() || rest.available() == Integer.BYTES + DIGEST_BYTES) {
                    archive.readInt("count");
                    for (int i = 0; i < listed.size(); i++) {
                        archive.readBuffer("path");
                    }
                }
                tree.closeSession(header.getClientId(), header.getZxid());
            }
            default -> apply(tree, header, header.getType(), archive);
        }
        boolean hasDigest = header.getType() != CHECK
                && rest.available() == DIGEST_BYTES
                && archive.readInt("version") == TreeDigest.VERSION;
        return hasDigest ? OptionalLong.of(archive.readLong("digest")) : OptionalLong.empty();
    }

    /**
     * Since ZooKeeper 3.6, the end of a session lists its ephemerals. A snapshot may lack one of them although it has the
     * earlier stat of the parent. A setting turns the list off, and then a digest may be in its place.
     */
    private List<String> listedEphemerals() {
        ByteBuffer body = ByteBuffer.wrap(bytes.array()).position(HEADER_BYTES);
        List<String> paths = new ArrayList<>();
        for (int left = body.remaining() < Integer.BYTES ? 0 : body.getInt(); left > 0; left--) {
            int length = body.remaining() < Integer.BYTES ? 0 : body.getInt();
            if (length < 1 || length > body.remaining() || body.get(body.position()) != '/') {
                return new ArrayList<>();
            }
            paths.add(new String(bytes.array(), body.position(), length, StandardCharsets.UTF_8));
            body.position(body.position() + length);
        }
        return paths;
    }

    /** A multi with a failed part changed nothing. */
    private static void multi(TreeSink tree, TxnHeader header, MultiTxn multi) throws IOException {
        if (multi.getTxns().stream().anyMatch(part -> part.getType() == ERROR)) {
            return;
        }
        for (Txn part : multi.getTxns()) {
            apply(tree, header, part.getType(), Archives.of(part.getData()));
        }
    }

    /** Transactions of ZooKeeper 3.3 do not contain the new cversion of the parent. */
    private void create(TreeSink tree, TxnHeader header, InputArchive archive) throws IOException {
        try {
            apply(tree, header, CREATE, archive);
        } catch (EOFException old) {
            InputArchive again = Archives.of(bytes.array());
            Archives.fill(new TxnHeader(), again);
            CreateTxnV0 txn = Archives.fill(new CreateTxnV0(), again);
            create(tree, header, new CreateTxn(txn.getPath(), txn.getData(), txn.getAcl(), txn.getEphemeral(), -1));
        }
    }

    private static void create(TreeSink tree, TxnHeader header, CreateTxn txn) {
        long owner = txn.getEphemeral() ? header.getClientId() : ZnodeOwner.PERSISTENT;
        tree.create(txn.getPath(), txn.getData(), Archives.acl(txn.getAcl()), owner, txn.getParentCVersion(), header);
    }

    private static void apply(TreeSink tree, TxnHeader header, int type, InputArchive archive) throws IOException {
        switch (type) {
            case CREATE, CREATE2 -> create(tree, header, Archives.fill(new CreateTxn(), archive));
            case CREATE_CONTAINER -> {
                CreateContainerTxn txn = Archives.fill(new CreateContainerTxn(), archive);
                Acl acl = Archives.acl(txn.getAcl());
                tree.create(txn.getPath(), txn.getData(), acl, ZnodeOwner.CONTAINER, txn.getParentCVersion(), header);
            }
            case CREATE_TTL -> {
                CreateTTLTxn txn = Archives.fill(new CreateTTLTxn(), archive);
                long owner = ZnodeOwner.ofTtl(txn.getTtl());
                tree.create(
                        txn.getPath(),
                        txn.getData(),
                        Archives.acl(txn.getAcl()),
                        owner,
                        txn.getParentCVersion(),
                        header);
            }
            case DELETE, DELETE_CONTAINER ->
                tree.delete(Archives.fill(new DeleteTxn(), archive).getPath(), header.getZxid());
            case SET_DATA -> {
                SetDataTxn txn = Archives.fill(new SetDataTxn(), archive);
                tree.setData(txn.getPath(), txn.getData(), txn.getVersion(), header);
            }
            case SET_ACL -> {
                SetACLTxn txn = Archives.fill(new SetACLTxn(), archive);
                tree.setAcl(txn.getPath(), Archives.acl(txn.getAcl()), txn.getVersion());
            }
            case CHECK, ERROR, RECONFIG -> {
                // Paddock takes the members from its configuration, and the others change nothing.
            }
            default ->
                throw new IOException(
                        "transaction " + ZooKeeperFolders.text(header.getZxid()) + " has the unknown type " + type);
        }
    }
}
