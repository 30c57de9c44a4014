package io.paddock.server.request.state;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Acl;
import io.paddock.acl.AclFixup;
import io.paddock.acl.Identity;
import io.paddock.command.Command;
import io.paddock.machine.Decision;
import io.paddock.machine.Decision.DecidedBatch;
import io.paddock.machine.Decision.Step;
import io.paddock.outcome.Change;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Notices when a client loses its permissions on the whole tree. So one scan of the tree holds for the client's later
 * requests, and holds no longer than it is true.
 *
 * <p>Thread-safe. An entry revokes grants before a frozen tree can contain it.
 */
public final class TreeGrants {

    private final List<Grant> current = new CopyOnWriteArrayList<>();

    /** Is current as long as every ACL that was set since it was opened gives its identities all permissions. */
    public final class Grant implements AutoCloseable {
        private final List<Identity> identities;

        private Grant(List<Identity> identities) {
            this.identities = identities;
        }

        /** Returns whether it is neither revoked nor closed. */
        public boolean isCurrent() {
            return current.contains(this);
        }

        @Override
        public void close() {
            current.remove(this);
        }
    }

    /** Returns whether a znode with this ACL leaves a client with these identities in control of the whole tree. */
    public static boolean permits(String path, Acl acl, List<Identity> identities) {
        return AccessCheck.allowsEverything(acl, identities) || ZnodePath.isWithin(path, ZnodePath.ZOOKEEPER);
    }

    /** Begins to watch new ACLs. The caller checks the existing ones afterwards, and closes the grant. */
    public Grant open(List<Identity> identities) {
        Grant grant = new Grant(identities);
        current.add(grant);
        return grant;
    }

    /** Revokes the grants that an entry contradicts. Only for the apply thread, before it finishes the entry. */
    public void check(Decision decision) {
        if (current.isEmpty()) {
            return;
        }
        for (DecidedBatch batch : decision.batches()) {
            batch.steps().forEach(this::check);
        }
    }

    private void check(Step step) {
        if (step.outcome().error() != ErrorCode.OK) {
            return;
        }
        if (step.request().command() instanceof Command.SetAcl set) {
            check(set.path(), AclFixup.fixUp(set.acl(), step.request().identities()));
        }
        for (Change change : step.outcome().changes()) {
            if (change.kind() == Change.Kind.CREATED && !change.readers().isOpen()) {
                check(change.path(), change.readers());
            }
        }
    }

    private void check(String path, Acl acl) {
        current.removeIf(grant -> !permits(path, acl, grant.identities));
    }

    /** Revokes all grants, because another tree has replaced the one that they were checked against. */
    void revokeAll() {
        current.clear();
    }
}
