package io.paddock.provision;

import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodeKind;
import java.util.List;
import org.apache.zookeeper.data.ACL;

/**
 * The state of a znode before or after a change.
 *
 * @param content its data
 * @param acl its ACL
 * @param kind the kind of znode
 * @param sequence the number of its next sequential child
 * @param version the version of the data that was read; -1 for a new znode
 * @param aclVersion the version of the ACL that was read
 */
public record State(Content content, List<ACL> acl, ZnodeKind kind, int sequence, int version, int aclVersion) {
    /** The znode does not exist. */
    public static final State ABSENT = new State(Content.NULL, List.of(), ZnodeKind.UNKNOWN, 0, -1, -1);

    /** Copies the list. */
    public State {
        acl = List.copyOf(acl);
    }

    static State of(FetchedZnode znode) {
        return new State(
                znode.content(),
                znode.acl(),
                znode.kind(),
                znode.sequence(),
                znode.stat().getVersion(),
                znode.stat().getAversion());
    }

    static State wanted(Content content, List<ACL> acl) {
        return new State(content, acl, ZnodeKind.UNKNOWN, 0, -1, -1);
    }

    State withContent(Content other) {
        return new State(other, acl, kind, sequence, version, aclVersion);
    }

    State withAcl(List<ACL> other) {
        return new State(content, other, kind, sequence, version, aclVersion);
    }

    State withKind(ZnodeKind other) {
        return new State(content, acl, other, sequence, version, aclVersion);
    }

    State withSequence(int other) {
        return new State(content, acl, kind, other, version, aclVersion);
    }
}
