package io.paddock.machine;

import io.paddock.acl.Acl;
import io.paddock.acl.AclFixup;
import io.paddock.acl.Permission;
import io.paddock.command.ClockHistory;
import io.paddock.command.Command;
import io.paddock.command.Command.CreateForm;
import io.paddock.machine.QuotaAccounting.Growth;
import io.paddock.outcome.Change;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Result;
import io.paddock.path.ZnodePath;
import io.paddock.tree.Bytes;
import io.paddock.tree.CreateMode;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeOwner;
import io.paddock.tree.ZnodeStat;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Applies commands to znodes. Each method first validates the command, with the same precedence of errors as ZooKeeper
 * 3.9.5. Then it changes the overlay in steps that cannot fail. Only for the apply thread.
 */
final class NodeCommands {

    private static final int ANY_VERSION = -1;

    /** The version of the configuration's znode after an ensemble has written it, as in ZooKeeper 3.9.5. */
    private static final int CONFIG_VERSION = -1;

    private final Overlay overlay;
    private final SessionOverlay sessions;
    private final QuotaAccounting quotas;

    NodeCommands(Overlay overlay, SessionOverlay sessions, QuotaAccounting quotas) {
        this.overlay = overlay;
        this.sessions = sessions;
        this.quotas = quotas;
    }

    ErrorCode create(Transaction tx, Command.Create create) {
        String given = create.path();
        int slash = given.lastIndexOf('/');
        if (!isModeLegal(create) || slash < 0 || given.indexOf('\0') >= 0) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        CreateMode mode = CreateMode.ofFlags(create.flags());
        if (mode.isEphemeral() && tx.sessionId() == 0) {
            return ErrorCode.SESSION_EXPIRED;
        }
        Acl acl = AclFixup.fixUp(create.acl(), tx.identities());
        if (acl.isEmpty()) {
            return ErrorCode.INVALID_ACL;
        }
        Pending parent = findParent(given, slash);
        if (!parent.exists()) {
            return ErrorCode.NO_NODE;
        }
        if (!tx.may(Permission.CREATE, parent.znode().acl())) {
            return ErrorCode.NO_AUTH;
        }
        String path = mode.isSequential()
                ? ZnodePath.withSuffix(given, parent.znode().stat().childCreates())
                : given;
        Growth growth =
                Growth.ofNew(ownerOf(create, tx.sessionId()), acl, create.data().length());
        ErrorCode error = refusalAt(tx, path, parent, growth);
        if (error == ErrorCode.NODE_EXISTS && create.form() == CreateForm.IF_ABSENT) {
            return tx.unchanged();
        }
        if (error == ErrorCode.OK) {
            create(tx, parent, overlay.find(path), acl, create);
        }
        return error;
    }

    /** Returns whether the mode exists, and has a TTL if and only if it needs one. */
    private static boolean isModeLegal(Command.Create create) {
        if (!CreateMode.isKnown(create.flags())) {
            return false;
        }
        if (create.form() == CreateForm.TTL) {
            return CreateMode.ofFlags(create.flags()).hasTtl()
                    && create.ttlMs() > 0
                    && create.ttlMs() <= ZnodeOwner.TTL_MS_MAX;
        }
        CreateMode mode = CreateMode.ofFlags(create.flags());
        if (create.form() == CreateForm.IF_ABSENT) {
            return mode == CreateMode.PERSISTENT || mode == CreateMode.EPHEMERAL;
        }
        return !mode.hasTtl();
    }

    private ErrorCode refusalAt(Transaction tx, String path, Pending parent, Growth growth) {
        if (!ZnodePath.isLegal(path)) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        if (overlay.find(path).exists()) {
            return ErrorCode.NODE_EXISTS;
        }
        if (ZnodeOwner.kindOf(parent.znode().stat().owner()) == ZnodeOwner.Kind.EPHEMERAL) {
            return ErrorCode.NO_CHILDREN_FOR_EPHEMERALS;
        }
        if (quotas.wouldExceed(path, growth, tx.enforcesQuotas())) {
            return ErrorCode.QUOTA_EXCEEDED;
        }
        return ErrorCode.OK;
    }

    private void create(Transaction tx, Pending parent, Pending place, Acl acl, Command.Create create) {
        long zxid = tx.zxid();
        long owner = ownerOf(create, tx.sessionId());
        int length = create.data().length();
        ZnodeStat stat = new ZnodeStat(zxid, zxid, zxid, tx.timeMs(), tx.timeMs(), 0, 0, 0, owner, length, 0);
        overlay.replace(parent, parent.znode().withStat(parent.znode().stat().withChildCreated(zxid)));
        overlay.create(place, stat, acl, create.data());
        if (ZnodeOwner.kindOf(owner) == ZnodeOwner.Kind.EPHEMERAL) {
            sessions.noteEphemeral(owner, place.path);
        }
        quotas.created(place.path, Growth.ofNew(owner, acl, length));
        tx.changed(Change.Kind.CREATED, place.path, acl);
        tx.changed(Change.Kind.CHILDREN_CHANGED, parent.path, parent.znode().acl());
        tx.answer(new Result.Created(place.path, stat));
    }

    /**
     * The form takes precedence over the flags: createContainer always creates a container, and a plain create never
     * does.
     */
    private static long ownerOf(Command.Create create, long sessionId) {
        return switch (create.form()) {
            case CONTAINER -> ZnodeOwner.CONTAINER;
            case TTL -> ZnodeOwner.ofTtl(create.ttlMs());
            case CREATE, CREATE2, IF_ABSENT ->
                CreateMode.ofFlags(create.flags()).isEphemeral() ? sessionId : ZnodeOwner.PERSISTENT;
        };
    }

    ErrorCode delete(Transaction tx, Command.Delete delete) {
        String path = delete.path();
        int slash = path.lastIndexOf('/');
        if (slash < 0 || path.indexOf('\0') >= 0 || ZnodePath.isSpecial(path)) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        Pending parent = findParent(path, slash);
        if (!parent.exists()) {
            return ErrorCode.NO_NODE;
        }
        if (!tx.may(Permission.DELETE, parent.znode().acl())) {
            return ErrorCode.NO_AUTH;
        }
        Pending node = overlay.find(path);
        if (!node.exists()) {
            return ErrorCode.NO_NODE;
        }
        if (!isVersion(delete.version(), node.znode().stat().version())) {
            return ErrorCode.BAD_VERSION;
        }
        if (node.znode().stat().numChildren() > 0) {
            return ErrorCode.NOT_EMPTY;
        }
        remove(tx, parent, node);
        return ErrorCode.OK;
    }

    ErrorCode deleteIfPossible(Transaction tx, Command.DeleteIfPossible command) {
        ErrorCode error = delete(tx, new Command.Delete(command.path(), command.version()));
        boolean isImpossible =
                error == ErrorCode.NO_NODE || error == ErrorCode.BAD_VERSION || error == ErrorCode.NOT_EMPTY;
        return isImpossible ? tx.unchanged() : error;
    }

    /** Removes an empty container, or an expired TTL znode without children. */
    ErrorCode removeUnused(Transaction tx, Command.RemoveUnused command, int format, ClockHistory clock) {
        String path = command.path();
        if (!ZnodePath.isLegal(path) || ZnodePath.isSpecial(path)) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        Pending node = overlay.find(path);
        if (!node.exists()) {
            return ErrorCode.NO_NODE;
        }
        ZnodeStat stat = node.znode().stat();
        if (stat.numChildren() > 0) {
            return ErrorCode.NOT_EMPTY;
        }
        boolean isUnused = switch (ZnodeOwner.kindOf(stat.owner())) {
            case CONTAINER -> true;
            case TTL -> UnusedTable.isOutlived(stat, tx.timeMs(), format, clock);
            case PERSISTENT, EPHEMERAL -> false;
        };
        if (!isUnused) {
            return ErrorCode.BAD_VERSION;
        }
        remove(tx, overlay.find(ZnodePath.parentOf(path)), node);
        return ErrorCode.OK;
    }

    /**
     * Removes the remaining ephemerals of a session that ends. There may be very many, so adjacent siblings in {@code
     * paths} change their parent only once. Returns false if it stopped at the limit for the cost of a request.
     */
    boolean removeEphemerals(Transaction tx, Iterable<String> paths, long sessionId) {
        Pending parent = overlay.find(ZnodePath.ROOT);
        int removed = 0;
        boolean hasBegun = false;
        for (String path : paths) {
            if (hasBegun && tx.meter().isRequestOver()) {
                countRemoved(tx, parent, removed);
                return false;
            }
            hasBegun = true;
            Pending node = overlay.reach(path);
            if (!node.exists() || node.znode().stat().owner() != sessionId) {
                continue;
            }
            if (!ZnodePath.isChild(path, parent.path)) {
                countRemoved(tx, parent, removed);
                removed = 0;
                parent = overlay.reach(ZnodePath.parentOf(path));
            }
            removeFrom(tx, parent, node);
            removed++;
        }
        countRemoved(tx, parent, removed);
        return true;
    }

    /**
     * Removes a znode and its descendants, which are listed parents first. Only the stat of its parent changes. Returns
     * false if it stopped at the limit for the cost of a request; then the caller must roll back.
     */
    boolean removeTree(Transaction tx, Pending parent, List<Pending> tree) {
        for (int i = tree.size() - 1; i > 0; i--) {
            if (tx.meter().isRequestOver()) {
                return false;
            }
            Pending node = tree.get(i);
            removeFrom(tx, overlay.find(ZnodePath.parentOf(node.path)), node);
        }
        remove(tx, parent, tree.get(0));
        return true;
    }

    private void remove(Transaction tx, Pending parent, Pending node) {
        removeFrom(tx, parent, node);
        countRemoved(tx, parent, 1);
    }

    /** Removes a znode without updating the parent's stat, which {@link #countRemoved} does. */
    private void removeFrom(Transaction tx, Pending parent, Pending node) {
        Znode last = node.znode();
        overlay.remove(node);
        quotas.removed(node.path, last);
        tx.changed(Change.Kind.DELETED, node.path, last.acl());
        tx.changed(Change.Kind.CHILDREN_CHANGED, parent.path, parent.znode().acl());
    }

    private void countRemoved(Transaction tx, Pending parent, int removed) {
        if (removed > 0) {
            Znode znode = parent.znode();
            overlay.replace(parent, znode.withStat(znode.stat().withChildrenDeleted(removed, tx.zxid())));
        }
    }

    ErrorCode setData(Transaction tx, Command.SetData command) {
        if (!ZnodePath.isLegal(command.path())) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        Pending node = overlay.find(command.path());
        if (!node.exists()) {
            return ErrorCode.NO_NODE;
        }
        if (!tx.may(Permission.WRITE, node.znode().acl())) {
            return ErrorCode.NO_AUTH;
        }
        ZnodeStat last = node.znode().stat();
        long moreBytes = (long) command.data().length() - last.dataLength();
        if (quotas.wouldExceed(node.path, Growth.ofData(moreBytes), tx.enforcesQuotas())) {
            return ErrorCode.QUOTA_EXCEEDED;
        }
        if (!isVersion(command.version(), last.version())) {
            return ErrorCode.BAD_VERSION;
        }
        ZnodeStat stat = setData(tx, node, command.data(), last.version() + 1);
        tx.answer(new Result.Stated(stat));
        return ErrorCode.OK;
    }

    private ZnodeStat setData(Transaction tx, Pending node, Bytes data, int version) {
        ZnodeStat last = node.znode().stat();
        ZnodeStat stat = last.withData(data.length(), version, tx.zxid(), tx.timeMs());
        overlay.replace(node, stat, data);
        quotas.add(node.path, Growth.ofData((long) data.length() - last.dataLength()));
        tx.changed(Change.Kind.DATA_CHANGED, node.path, node.znode().acl());
        return stat;
    }

    /**
     * Writes the configuration of the ensemble with the zxid of the write as its version. Sessions need the write
     * permission, the server itself does not.
     */
    ErrorCode setEnsemble(Transaction tx, Command.SetEnsemble command) {
        Pending node = overlay.find(ZnodePath.CONFIG);
        if (!node.exists()) {
            return ErrorCode.NO_NODE;
        }
        if (tx.sessionId() != 0 && !tx.may(Permission.WRITE, node.znode().acl())) {
            return ErrorCode.NO_AUTH;
        }
        Bytes text = withVersion(command.members(), tx.zxid());
        ZnodeStat stat = setData(tx, node, text, CONFIG_VERSION);
        tx.answer(new Result.Data(text, stat));
        return ErrorCode.OK;
    }

    /** Like ZooKeeper 3.9.5, ends without a line end. */
    private static Bytes withVersion(Bytes members, long version) {
        String lines = members.isNull() ? "" : new String(members.array(), StandardCharsets.UTF_8);
        return Bytes.of((lines + "version=" + Long.toHexString(version)).getBytes(StandardCharsets.UTF_8));
    }

    ErrorCode setAcl(Transaction tx, Command.SetAcl command) {
        if (!ZnodePath.isLegal(command.path())) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        Acl acl = AclFixup.fixUp(command.acl(), tx.identities());
        if (acl.isEmpty()) {
            return ErrorCode.INVALID_ACL;
        }
        Pending node = overlay.find(command.path());
        if (!node.exists()) {
            return ErrorCode.NO_NODE;
        }
        if (!tx.may(Permission.ADMIN, node.znode().acl())) {
            return ErrorCode.NO_AUTH;
        }
        ZnodeStat last = node.znode().stat();
        if (!isVersion(command.version(), last.aversion())) {
            return ErrorCode.BAD_VERSION;
        }
        if (!quotas.takeAcl(node.path, node.znode().acl(), acl)) {
            return ErrorCode.QUOTA_EXCEEDED;
        }
        ZnodeStat stat = last.withAclVersion(last.aversion() + 1);
        tx.meter().addListed(Cost.ofAcl(acl));
        overlay.replace(node, new Znode(stat, acl, node.znode().dataDigest()));
        tx.answer(new Result.Stated(stat));
        return ErrorCode.OK;
    }

    ErrorCode raiseSequence(Transaction tx, Command.RaiseSequence command) {
        if (!ZnodePath.isLegal(command.path()) || command.next() < 0) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        Pending node = overlay.find(command.path());
        if (!node.exists()) {
            return ErrorCode.NO_NODE;
        }
        if (!tx.may(Permission.CREATE, node.znode().acl())) {
            return ErrorCode.NO_AUTH;
        }
        ZnodeStat stat = node.znode().stat();
        if (ZnodeOwner.kindOf(stat.owner()) == ZnodeOwner.Kind.EPHEMERAL) {
            return ErrorCode.NO_CHILDREN_FOR_EPHEMERALS;
        }
        // A number that has overflowed is beyond all others.
        if (Integer.compareUnsigned(command.next(), stat.childCreates()) > 0) {
            stat = stat.withChildren(command.next(), stat.numChildren(), stat.pzxid());
            overlay.replace(node, node.znode().withStat(stat));
        }
        tx.answer(new Result.Stated(stat));
        return ErrorCode.OK;
    }

    ErrorCode check(Transaction tx, Command.Check command) {
        if (!ZnodePath.isLegal(command.path())) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        Pending node = overlay.find(command.path());
        if (!node.exists()) {
            return ErrorCode.NO_NODE;
        }
        if (!tx.may(Permission.READ, node.znode().acl())) {
            return ErrorCode.NO_AUTH;
        }
        return isVersion(command.version(), node.znode().stat().version()) ? ErrorCode.OK : ErrorCode.BAD_VERSION;
    }

    ErrorCode checkAbsent(Transaction tx, Command.CheckAbsent command) {
        ErrorCode error = check(tx, new Command.Check(command.path(), command.version()));
        if (error == ErrorCode.OK) {
            return ErrorCode.NODE_EXISTS;
        }
        return error == ErrorCode.NO_NODE || error == ErrorCode.BAD_VERSION ? ErrorCode.OK : error;
    }

    ErrorCode checkStat(Transaction tx, Command.CheckStat command) {
        ErrorCode error = check(tx, new Command.Check(command.path(), command.version()));
        if (error != ErrorCode.OK) {
            return error;
        }
        return command.stat().matches(overlay.find(command.path()).znode().stat())
                ? ErrorCode.OK
                : ErrorCode.BAD_VERSION;
    }

    private static boolean isVersion(int expected, int actual) {
        return expected == ANY_VERSION || expected == actual;
    }

    /** Returns the parent of the path that ends after the slash. The path may be invalid. */
    private Pending findParent(String path, int slash) {
        return overlay.find(slash == 0 ? ZnodePath.ROOT : path.substring(0, slash));
    }
}
