package io.paddock.server.storage.zookeeper;

import io.paddock.acl.Acl;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.txn.TxnHeader;

/** Receives the contents of a snapshot, and then the changes in the log. Data may be null. */
public interface TreeSink {

    /** A znode of a snapshot, after its parent. */
    void restore(String path, byte[] data, Acl acl, StatPersisted stat);

    /** The snapshot does not list the ACL of the znode that was just restored. */
    default void lacksAcl(String path) {}

    void openSession(long id, int timeoutMs);

    /** Also deletes the remaining ephemerals of the session. */
    void closeSession(long id, long zxid);

    /** Creates a znode. {@code parentCreates} is the number of children ever created in the parent, or -1 if the file lacks it */
    void create(String path, byte[] data, Acl acl, long owner, int parentCreates, TxnHeader header);

    void delete(String path, long zxid);

    void setData(String path, byte[] data, int version, TxnHeader header);

    void setAcl(String path, Acl acl, int version);
}
