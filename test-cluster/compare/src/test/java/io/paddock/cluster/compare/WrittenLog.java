package io.paddock.cluster.compare;

import io.paddock.cluster.wire.OpCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.TxnHeader;

/** Writes an empty snapshot and a log with ZooKeeper's own classes, much faster than a server. */
final class WrittenLog {
    private static final byte[] DATA = "confidential".repeat(10).getBytes(StandardCharsets.UTF_8);

    private final FileTxnSnapLog files;
    private long zxid;

    private WrittenLog(FileTxnSnapLog files) {
        this.files = files;
    }

    /** Each round has 100 transactions, and leaves {@code /ROUND} with 16 children. Every tenth has an ephemeral. */
    static Path into(Path directory, int rounds) throws IOException {
        FileTxnSnapLog files = new FileTxnSnapLog(directory.toFile(), directory.toFile());
        try {
            files.save(new DataTree(), new ConcurrentHashMap<>(), false);
            WrittenLog log = new WrittenLog(files);
            for (int round = 1; round <= rounds; round++) {
                log.writeRound(round);
            }
            files.commit();
        } finally {
            files.close();
        }
        return directory.resolve("version-2");
    }

    private void writeRound(int session) throws IOException {
        String parent = "/" + session;
        boolean isEphemeral = session % 10 == 0;
        append(session, OpCode.CREATE, new CreateTxn(parent, DATA, ZooDefs.Ids.OPEN_ACL_UNSAFE, false, -1));
        append(
                session,
                OpCode.CREATE,
                new CreateTxn(parent + "/owner", DATA, ZooDefs.Ids.OPEN_ACL_UNSAFE, isEphemeral, -1));
        for (int child = 0; child < 32; child++) {
            String path = parent + "/" + child;
            append(session, OpCode.CREATE, new CreateTxn(path, DATA, ZooDefs.Ids.READ_ACL_UNSAFE, false, -1));
            append(session, OpCode.SET_DATA, new SetDataTxn(path, DATA, 1));
            if (child % 2 == 0) {
                append(session, OpCode.DELETE, new DeleteTxn(path));
            } else {
                append(session, OpCode.SET_DATA, new SetDataTxn(path, null, 2));
            }
        }
        append(session, OpCode.SET_DATA, new SetDataTxn(parent, new byte[session % 100], 1));
        if (isEphemeral) {
            append(session, OpCode.CLOSE_SESSION, null);
        } else {
            append(session, OpCode.DELETE, new DeleteTxn(parent + "/owner"));
        }
    }

    private void append(long session, int type, Record body) throws IOException {
        zxid++;
        files.append(new Request(session, 0, type, new TxnHeader(session, 0, zxid, 0, type), body, zxid));
    }
}
