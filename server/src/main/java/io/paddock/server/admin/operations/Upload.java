package io.paddock.server.admin.operations;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.AclEntry;
import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.request.pipeline.OperatorActions.Answer;
import io.paddock.server.request.pipeline.OperatorActions.Next;
import io.paddock.server.request.pipeline.OperatorActions.Write;
import io.paddock.server.request.wire.Call;
import io.paddock.tree.Znode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Admits the writes with which an operator uploads a snapshot, or removes one.
 *
 * <p>The server chooses the ACLs. Only the super user can read a part, because the file has all secrets of a tree. The
 * ACL of the parent records who began the upload: if the configuration names that operator, an operator that it does not
 * name cannot change or restore the upload. The writes of the former pass all ACLs, so no client can block them by the
 * ACL of {@code /zookeeper}. Those of the latter meet the ACLs in the log, so they cannot slip into a later upload.
 *
 * @param parent returns the znode with the parts; may wait for the disk
 * @param controlsSystem whether a client has all permissions below {@code /zookeeper}, which a restore replaces too
 */
public record Upload(Supplier<Znode> parent, Predicate<List<Identity>> controlsSystem) implements Operations.Handler {

    private static final Identity ALL_PERMISSIONS = new Identity(AclScheme.SUPER, "upload");
    private static final List<AclEntry> OF_NAMED = forAnyone(Permission.READ);
    private static final List<AclEntry> OF_OTHER = forAnyone(Permission.READ | Permission.CREATE | Permission.DELETE);
    private static final List<AclEntry> OF_PART = forAnyone(0);
    private static final int PERSISTENT = 0;
    private static final int PERSISTENT_SEQUENTIAL = 2;

    private static List<AclEntry> forAnyone(int permissions) {
        return List.of(new AclEntry(permissions, AclScheme.WORLD, AclScheme.ANYONE));
    }

    @Override
    public Next run(Call.Operate wanted, Sender sender) {
        Command write = withAcl(wanted.write(), sender);
        if (sender.isNamed()) {
            List<Identity> identities = new ArrayList<>(sender.identities());
            identities.add(ALL_PERMISSIONS);
            return new Write(write, List.copyOf(identities));
        }
        Znode znode = parent.get();
        if (znode.exists()) {
            return isOfUnnamed(znode, sender) ? new Write(write, sender.identities()) : Answer.of(ErrorCode.NO_AUTH);
        }
        // No ACL protects an empty upload from deletion, and a named operator may begin one before this write is
        // applied.
        if (!(write instanceof Command.Create || write instanceof Command.Refused)) {
            return Answer.of(ErrorCode.NO_NODE);
        }
        return controlsSystem.test(sender.identities())
                ? new Write(write, sender.identities())
                : Answer.of(ErrorCode.NO_AUTH);
    }

    /** Returns whether an operator may restore the current upload. */
    boolean isOpenTo(Sender sender) {
        return sender.isNamed() || (isOfUnnamed(parent.get(), sender) && controlsSystem.test(sender.identities()));
    }

    private static boolean isOfUnnamed(Znode upload, Sender sender) {
        return !upload.exists() || AccessCheck.allows(upload.acl(), Permission.DELETE, sender.identities());
    }

    /** Returns whether the current upload has this number. */
    boolean has(long number) {
        Znode znode = parent.get();
        return znode.exists() && znode.stat().czxid() == number;
    }

    private static Command withAcl(Command write, Sender sender) {
        if (write instanceof Command.Multi multi) {
            return new Command.Multi(
                    multi.parts().stream().map(part -> withAcl(part, sender)).toList());
        }
        if (write instanceof Command.Create create) {
            return withAcl(create, sender);
        }
        return write instanceof Command.SetAcl ? new Command.Refused(ErrorCode.NO_AUTH) : write;
    }

    private static Command withAcl(Command.Create create, Sender sender) {
        boolean isPart = !create.path().equals(ZnodePath.UPLOAD);
        boolean isPlain = create.form() == Command.CreateForm.CREATE || create.form() == Command.CreateForm.CREATE2;
        boolean isPersistent = create.flags() == PERSISTENT || (isPart && create.flags() == PERSISTENT_SEQUENTIAL);
        if (!isPlain || !isPersistent) {
            return new Command.Refused(ErrorCode.BAD_ARGUMENTS);
        }
        List<AclEntry> ofParent = sender.isNamed() ? OF_NAMED : OF_OTHER;
        return new Command.Create(
                create.form(), create.path(), create.data(), isPart ? OF_PART : ofParent, create.flags(), 0);
    }
}
