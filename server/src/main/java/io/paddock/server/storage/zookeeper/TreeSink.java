package io.paddock.server.storage.zookeeper;

import io.paddock.acl.Acl;
import org.apache.zookeeper.txn.TxnHeader;

/** Receives the contents of a snapshot, and then the changes in the log. Data may be null. */
public interface TreeSink extends SnapshotSink {

    /** Also deletes the remaining ephemerals of the session. */
    void closeSession(long id, long zxid);

    /** Creates a znode. {@code parentCreates} is the number of children ever created in the parent, or -1 if the file lacks it */
    void create(String path, byte[] data, Acl acl, long owner, int parentCreates, TxnHeader header);

    void delete(String path, long zxid);

    void setData(String path, byte[] data, int version, TxnHeader header);

    void setAcl(String path, Acl acl, int version);
}
