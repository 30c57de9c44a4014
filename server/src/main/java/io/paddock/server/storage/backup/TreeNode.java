package io.paddock.server.storage.backup;

import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.util.List;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.StatPersisted;

/** A znode as ZooKeeper's files contain it. Not thread-safe. */
final class TreeNode {
    private byte[] data;
    private List<ACL> acl;
    private final StatPersisted stat;
    private int children;

    /** Wraps its arguments. The data may be null. */
    TreeNode(byte[] data, List<ACL> acl, StatPersisted stat) {
        this.data = data;
        this.acl = acl;
        this.stat = stat;
    }

    byte[] data() {
        return data;
    }

    void setData(byte[] other) {
        data = other;
    }

    List<ACL> acl() {
        return acl;
    }

    void setAcl(List<ACL> other) {
        acl = other;
    }

    StatPersisted stat() {
        return stat;
    }

    /** Returns the stat with these data. In the files, cversion is the number of children ever created. */
    ZnodeStat statWith(Bytes newData) {
        return new ZnodeStat(
                stat.getCzxid(),
                stat.getMzxid(),
                stat.getPzxid(),
                stat.getCtime(),
                stat.getMtime(),
                stat.getVersion(),
                stat.getCversion(),
                stat.getAversion(),
                stat.getEphemeralOwner(),
                newData.length(),
                children);
    }

    void addChildren(int count) {
        children += count;
    }
}
