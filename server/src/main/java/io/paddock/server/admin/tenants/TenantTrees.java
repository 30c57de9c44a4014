package io.paddock.server.admin.tenants;

import io.paddock.acl.Acl;
import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.quota.QuotaPaths;
import io.paddock.quota.QuotaText;
import io.paddock.server.ensemble.replica.PublishedTree;
import io.paddock.server.request.read.ChildNames;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.server.request.write.OwnWrites;
import io.paddock.server.security.rules.ClientAccess;
import io.paddock.server.security.rules.Tenant;
import io.paddock.store.NamePage;
import io.paddock.tree.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Creates and removes the roots and the quotas of tenants. Thread-safe; waits for the disk and the log. */
record TenantTrees(PublishedState state, OwnWrites writes) {
    private static final int ANY_VERSION = -1;
    private static final List<Identity> SUPER_USER = List.of(new Identity(AclScheme.SUPER, ""));

    private static final int NAMES_AT_ONCE = 500;

    /** Requests of other operators wait meanwhile. */
    private static final long DELETION_NANOS = TimeUnit.SECONDS.toNanos(1);

    QuotaText usageOf(String root) {
        return QuotaText.parse(new PublishedTree(state).data(QuotaPaths.usageOf(root)));
    }

    /** Returns the identities that have all permissions in the ACL of a znode. */
    Stream<Identity> identitiesAt(String path) {
        return state.znode(path).acl().entries().stream()
                .filter(entry -> entry.permissions() == Permission.ALL)
                .map(entry -> new Identity(entry.scheme(), entry.id()));
    }

    private QuotaText limitsOf(String root) {
        return QuotaText.parse(new PublishedTree(state).data(QuotaPaths.limitsOf(root)));
    }

    /** Only the nearest quota counts a znode, so another one would take a part of the tenant's subtree, or lose it. */
    void requireNoOtherQuota(String root) throws RefusedChangeException {
        for (String path = root; !ZnodePath.isRoot(path); path = ZnodePath.parentOf(path)) {
            boolean isOwn = path.equals(root) && limitsOf(root).isStrict();
            if (state.znode(QuotaPaths.limitsOf(path)).exists() && !isOwn) {
                throw RefusedChangeException.conflict(
                        path + " has a quota, and quotas do not nest; remove it with 'delquota'");
            }
        }
        state.lock().lockShared();
        String next;
        try {
            next = state.machine().quotas().higher(root + "/");
        } finally {
            state.lock().unlockShared();
        }
        if (next.startsWith(root + "/")) {
            throw RefusedChangeException.conflict(
                    next + " has a quota, and quotas do not nest; remove it with 'delquota'");
        }
    }

    /** Creates what is missing of a root, and of a quota that counts it. A new quota has no limits yet. */
    void prepare(String root, List<Identity> author) throws RefusedChangeException {
        List<Command> steps = new ArrayList<>();
        addMissing(root, Acl.OPEN, Acl.OPEN, steps);
        addMissing(ZnodePath.QUOTA + root, state.znode(ZnodePath.QUOTA).acl(), Acl.READ_ONLY, steps);
        if (!state.znode(QuotaPaths.limitsOf(root)).exists()) {
            steps.add(RuleStore.creation(
                    QuotaPaths.limitsOf(root), textOf(Tenant.Limits.NONE).toBytes(), Acl.READ_ONLY.entries()));
        }
        boolean isCounted = usageOf(root).isStrict();
        if (!isCounted) {
            steps.add(new Command.DeleteIfPossible(QuotaPaths.usageOf(root), ANY_VERSION));
        }
        if (!steps.isEmpty()) {
            RefusedChangeException.requireDone(writes.write(new Command.Multi(steps), author));
        }
        if (!isCounted) {
            // This counts the whole subtree, which may cost more than a multi is allowed to.
            Bytes usage = QuotaText.strictUsage(0, 0).toBytes();
            RefusedChangeException.requireDone(
                    writes.write(RuleStore.creation(QuotaPaths.usageOf(root), usage, Acl.READ_ONLY.entries()), author));
        }
    }

    private void addMissing(String path, Acl ofAncestors, Acl own, List<Command> steps) {
        if (!state.znode(path).exists()) {
            addMissing(ZnodePath.parentOf(path), ofAncestors, ofAncestors, steps);
            steps.add(RuleStore.creation(path, Bytes.EMPTY, (own.isEmpty() ? Acl.OPEN : own).entries()));
        }
    }

    private static QuotaText textOf(Tenant.Limits limits) {
        return QuotaText.strictLimits(limits.nodes(), limits.bytes());
    }

    /** Returns the step that gives a prepared quota the limits of its tenant. */
    static Command limiting(Tenant tenant) {
        return new Command.SetData(
                QuotaPaths.limitsOf(tenant.root()), textOf(tenant.limits()).toBytes(), ANY_VERSION);
    }

    /** Returns the steps that remove a quota, with the znodes that lead only to it. */
    static List<Command> unlimiting(String root) {
        List<Command> steps = new ArrayList<>(List.of(
                new Command.DeleteIfPossible(QuotaPaths.limitsOf(root), ANY_VERSION),
                new Command.DeleteIfPossible(QuotaPaths.usageOf(root), ANY_VERSION)));
        for (String path = root; !ZnodePath.isRoot(path); path = ZnodePath.parentOf(path)) {
            steps.add(new Command.DeleteIfPossible(ZnodePath.QUOTA + path, ANY_VERSION));
        }
        return steps;
    }

    /** Makes the quotas follow the tenants, because a restore keeps those but replaces the rest of the tree. */
    void repair(RuleStore store) throws RefusedChangeException {
        for (String name : store.loaded().book().tenants().keySet()) {
            RuleStore.Loaded before = store.loaded();
            Tenant tenant = before.book().tenants().get(name);
            if (tenant == null || !ZnodePath.isLegal(tenant.root())) {
                continue;
            }
            String root = tenant.root();
            if (tenant.isRemoved()) {
                if (limitsOf(root).isStrict()
                        && before.book().present().stream()
                                .noneMatch(other -> other.root().equals(root))) {
                    store.commit(before, unlimiting(root), List.of());
                }
            } else if (!usageOf(root).isStrict() || !limitsOf(root).equals(textOf(tenant.limits()))) {
                prepare(root, List.of());
                store.commit(before, List.of(limiting(tenant)), List.of());
            }
        }
    }

    /** Deletes a subtree for about a second, whatever its ACLs are. Returns whether it is gone. */
    boolean deleteSome(String root, List<Identity> author) throws RefusedChangeException {
        long beginNanos = System.nanoTime();
        Deque<String> paths = new ArrayDeque<>(List.of(root));
        boolean hasDeleted = false;
        while (!paths.isEmpty() && (!hasDeleted || System.nanoTime() - beginNanos < DELETION_NANOS)) {
            String path = paths.element();
            ErrorCode error = writes.write(new Command.DeleteTree(path, OperatorPaths.TREE_LIMIT), author);
            if (error == ErrorCode.OK || error == ErrorCode.NO_NODE) {
                paths.pop();
                hasDeleted = true;
            } else if (error == ErrorCode.NOT_EMPTY) {
                hasDeleted |= deleteLeaves(path, paths, author);
            } else {
                RefusedChangeException.requireDone(error);
            }
        }
        return paths.isEmpty();
    }

    /** Deletes the leaves among the first children, and adds the others to the paths. Returns whether there was a leaf. */
    private boolean deleteLeaves(String parent, Deque<String> paths, List<Identity> author)
            throws RefusedChangeException {
        List<Command> steps = new ArrayList<>();
        for (NamePage.Child child : new ChildNames(state)
                .after(parent, "", NAMES_AT_ONCE, SUPER_USER, ClientAccess.UNRESTRICTED)
                .children()) {
            String path = ZnodePath.child(parent, child.name());
            if (child.isParent()) {
                paths.push(path);
            } else {
                steps.add(new Command.DeleteIfPossible(path, ANY_VERSION));
            }
        }
        if (!steps.isEmpty()) {
            RefusedChangeException.requireDone(writes.write(new Command.Multi(steps), author));
        }
        return !steps.isEmpty();
    }
}
