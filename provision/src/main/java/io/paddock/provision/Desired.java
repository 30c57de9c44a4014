package io.paddock.provision;

import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.ZnodeKind;
import java.util.List;
import org.apache.zookeeper.data.ACL;

/**
 * A znode in a source.
 *
 * @param isContentGiven whether the source contains its data; if not, an existing znode keeps its data
 * @param content the data
 * @param isSecret whether the data must not be printed
 * @param isAclGiven whether the source decides its ACL; if not, an existing znode keeps its ACL
 * @param acl the ACL; empty while a {@code $subtreeAcl} of an overlay may still decide it
 * @param kind the kind of a new znode
 * @param sequence the least number of its next sequential child, or {@link Sequences#NOT_GIVEN}
 * @param where the position in the source, for messages
 * @param supply the variables and the secret that the data comes from
 */
record Desired(
        boolean isContentGiven,
        Content content,
        boolean isSecret,
        boolean isAclGiven,
        List<ACL> acl,
        ZnodeKind kind,
        int sequence,
        String where,
        Supply supply) {
    Desired {
        acl = List.copyOf(acl);
    }

    /** Returns the result of an overlay: its values take precedence where it has any. */
    Desired under(Desired over) {
        return new Desired(
                isContentGiven || over.isContentGiven,
                over.isContentGiven ? over.content : content,
                over.isSecret || (isSecret && !over.isContentGiven),
                isAclGiven || over.isAclGiven,
                over.isAclGiven ? over.acl : acl,
                over.kind.isKnown() ? over.kind : kind,
                over.sequence == Sequences.NOT_GIVEN ? sequence : over.sequence,
                over.where,
                over.isContentGiven ? over.supply : supply);
    }

    /** Returns a copy that decides the data and the ACL, also where the source leaves them out. */
    Desired exact() {
        return new Desired(true, content, isSecret, true, acl, kind, sequence, where, supply);
    }

    /** Returns a copy that decides the data, which is null if the source leaves it out. */
    Desired withGivenContent() {
        return new Desired(true, content, isSecret, isAclGiven, acl, kind, sequence, where, supply);
    }

    Desired withAcl(List<ACL> other) {
        return new Desired(isContentGiven, content, isSecret, true, other, kind, sequence, where, supply);
    }

    Desired asSecret() {
        return new Desired(isContentGiven, content, true, isAclGiven, acl, kind, sequence, where, supply);
    }

    Desired withNumber(int number) {
        return new Desired(isContentGiven, content, isSecret, isAclGiven, acl, kind, number, where, supply);
    }
}
