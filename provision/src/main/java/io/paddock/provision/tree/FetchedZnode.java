package io.paddock.provision.tree;

import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.EphemeralType;

/**
 * A znode as it was read.
 *
 * @param path its absolute path
 * @param content its data
 * @param acl who may do what; empty where it was not asked for
 * @param stat its stat
 * @param kind unknown where it was not asked for, or the server hides it
 */
public record FetchedZnode(String path, Content content, List<ACL> acl, Stat stat, ZnodeKind kind) {
    /** Copies the list. */
    public FetchedZnode {
        acl = List.copyOf(acl);
    }

    /** Creates a znode of unknown kind. */
    public FetchedZnode(String path, Content content, List<ACL> acl, Stat stat) {
        this(path, content, acl, stat, ZnodeKind.UNKNOWN);
    }

    /** Returns znodes by path, in the order of {@link ZnodePaths#ORDER}. */
    public static NavigableMap<String, FetchedZnode> byPath(Collection<FetchedZnode> znodes) {
        return PathMaps.of(znodes, FetchedZnode::path);
    }

    /** Returns the same znode with an ACL that allows everything to everybody. */
    public FetchedZnode opened() {
        return new FetchedZnode(path, content, ZooDefs.Ids.OPEN_ACL_UNSAFE, stat, kind);
    }

    /**
     * Returns the number of the next sequential child, which is the number of children ever created. ZooKeeper 3.9.5
     * shows creations and deletions together in cversion, which therefore overflows first.
     */
    public int sequence() {
        return (stat.getCversion() + stat.getNumChildren()) >>> 1;
    }

    /** Whether it belongs to a session and goes with it. */
    public boolean isEphemeral() {
        return stat.getEphemeralOwner() != 0 && EphemeralType.get(stat.getEphemeralOwner()) == EphemeralType.NORMAL;
    }
}
