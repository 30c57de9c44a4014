package io.paddock.server.storage.zookeeper;

import io.paddock.acl.Acl;
import org.apache.zookeeper.data.StatPersisted;

/** Receives the contents of a snapshot. Data may be null. */
public interface SnapshotSink {
    /** A znode of a snapshot, after its parent. */
    void restore(String path, byte[] data, Acl acl, StatPersisted stat);

    /** The snapshot does not list the ACL of the znode that was just restored. */
    default void lacksAcl(String path) {}

    void openSession(long id, int timeoutMs);
}
