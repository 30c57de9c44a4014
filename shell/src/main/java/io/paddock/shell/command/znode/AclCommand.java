package io.paddock.shell.command.znode;

import io.paddock.provision.Permissions;
import io.paddock.provision.file.SecretSource;
import io.paddock.provision.text.Json;
import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.DigestHashes;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.HiddenAcl;
import io.paddock.shell.command.DoubtfulPath;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PartialWalk;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Slips;
import io.paddock.shell.command.Subtree;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.command.Table;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Output;
import io.paddock.shell.session.ClientTree;
import io.paddock.shell.session.Credential;
import io.paddock.shell.session.Detail;
import io.paddock.shell.session.ServerExtension;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/** Finds, adds, replaces or removes one identity in the ACLs of a subtree. */
public final class AclCommand implements ShellCommand {
    private static final List<String> ACTIONS = List.of("find", "add", "replace", "remove");

    @Override
    public Syntax syntax() {
        return Slips.wholeTree(LockOut.option(
                        Syntax.named("acl", "Finds, adds, replaces or removes one identity in the ACLs of a subtree.")))
                .value(
                        "secret",
                        "@FILE or env:NAME with the password of the new digest:USER, whose hash the shell computes",
                        "--password")
                .flag("for replace: keep the old identity too, until its clients have moved", "--keep")
                .flag("only print the plan; exit with status 2 if it has changes", "--dry-run")
                .flag("do not ask for confirmation", "--yes", "-y")
                .argument("action", "find, add, replace or remove")
                .argument(Syntax.PATH, "the root of the subtree")
                .argument("identity", "scheme:id; digest:USER matches every password of that user")
                .optional("new", "for add, the permissions (cdrwa); for replace, the new identity")
                .choices("action", ACTIONS)
                .twoIsForDifferences("with --dry-run: the plan has changes")
                .status(ExitStatus.NOT_AUTHORISED, "for find: " + PartialWalk.INCOMPLETE)
                .example("acl find / digest:shop", "lists the znodes whose ACL names that user")
                .example("acl add /app sasl:audit r", "keeps all other entries")
                .example(
                        "acl replace /app digest:shop digest:shop --password @new",
                        "takes the new password from the file 'new'")
                .example("acl remove /app world:anyone", "leaves access only to the other identities");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String action = call.argument(0);
        check(call, action);
        AclEdit edit = edit(call, action);
        LockOut.checkHashes(call, edit.added().stream().toList());
        DigestHashes.warnings(List.of(new ACL(0, edit.old()))).forEach(call.output()::remark);
        String root = DoubtfulPath.argument(call, 1);
        Predicate<String> isWanted = path -> isIncluded(path, action, edit);
        if (action.equals("find")) {
            PartialWalk walk = new PartialWalk(call);
            find(call.output(), edit, walk.read(root, Detail.ACL, isWanted).values());
            RuledIdentity.of(call, edit.old(), root).print(call.output());
            walk.finish();
            return;
        }
        Slips.checkRoot(call, root);
        if (!edit.keepsOld()) {
            RuledIdentity ruled = RuledIdentity.of(call, edit.old(), root);
            ruled.requireEnded(edit.added().map(ACL::getId));
            ruled.print(call.output());
        }
        Collection<FetchedZnode> znodes =
                Subtree.read(call, call.zooKeeper(), root, Detail.ACL, isWanted).values();
        if (call.has("--password")) {
            checkAlgorithm(edit.added().orElseThrow().getId(), znodes);
        }
        change(
                call,
                new AclPlan(
                        edit,
                        znodes,
                        new Permissions(
                                new ClientTree(call.zooKeeper()), call.session().authenticatedIds())));
    }

    private static void check(Invocation call, String action) {
        if (!ACTIONS.contains(action)) {
            throw call.usage("The action must be find, add, replace or remove");
        }
        boolean hasNew = action.equals("add") || action.equals("replace");
        if (hasNew && (call.count() < 4 || call.argument(3).isEmpty())) {
            throw call.usage(
                    action.equals("add")
                            ? "add needs the permissions, such as r or cdrwa"
                            : "replace needs the new identity");
        }
        if (!hasNew && (call.count() > 3 || call.has("--password"))) {
            throw call.usage(action + " takes only a path and an identity");
        }
        if (call.has("--keep") && !action.equals("replace")) {
            throw call.usage("--keep is only for replace");
        }
    }

    private static AclEdit edit(Invocation call, String action) {
        return switch (action) {
            case "add" -> {
                Id id = newIdentity(call, 2);
                yield new AclEdit(id, true, Optional.of(new ACL(AclText.permissions(call.argument(3)), id)));
            }
            case "replace" ->
                new AclEdit(identity(call, 2), call.has("--keep"), Optional.of(new ACL(0, newIdentity(call, 3))));
            default -> new AclEdit(identity(call, 2), false, Optional.empty());
        };
    }

    private static Id identity(Invocation call, int index) {
        String[] parts = AclText.unquoted(call.argument(index)).split(":", 2);
        if (parts.length < 2 || parts[1].isEmpty() || parts[0].equals("auth")) {
            throw call.usage("An identity has the form scheme:id, such as digest:shop, sasl:ann or world:anyone");
        }
        return new Id(parts[0], parts[1]);
    }

    private static Id newIdentity(Invocation call, int index) {
        Id id = identity(call, index);
        boolean needsHash = id.getScheme().equals("digest") && !id.getId().contains(":");
        if (needsHash != call.has("--password")) {
            throw call.usage("Write a new digest identity as digest:USER with --password, or as digest:USER:HASH");
        }
        if (!needsHash) {
            return id;
        }
        String password = call.host()
                .secret(call.value("--password")
                        .filter(SecretSource::isSource)
                        .orElseThrow(() -> call.usage("--password must be @FILE or env:NAME")));
        if (password.isEmpty()) {
            throw call.usage("The password is empty");
        }
        return Credential.parse("digest:" + id.getId() + ":" + password).id().orElseThrow();
    }

    /**
     * The server chooses the ACLs of uploads and limits. Opening or closing the whole tree must not include the
     * membership and the quotas by accident.
     */
    private static boolean isIncluded(String path, String action, AclEdit edit) {
        return switch (path) {
            case "/zookeeper/restore", ServerExtension.FEATURES -> false;
            case "/zookeeper" -> !action.equals("add") && !edit.old().equals(ZooDefs.Ids.ANYONE_ID_UNSAFE);
            default -> true;
        };
    }

    /** No login would match the new hash, so replacing the old one would lock the user out. */
    private static void checkAlgorithm(Id computed, Collection<FetchedZnode> znodes) {
        if (DigestHashes.areOfAnotherAlgorithm(znodes.stream().flatMap(znode -> znode.acl().stream()), computed)) {
            throw ShellFailure.refused("The hashes in these ACLs come from another digestAlg than that of --password:"
                    + " pass digest:USER:HASH instead. Nothing was changed");
        }
    }

    private static void find(Output output, AclEdit edit, Collection<FetchedZnode> znodes) {
        List<FetchedZnode> found = znodes.stream()
                .filter(znode -> !edit.matches(znode.acl()).isEmpty())
                .toList();
        if (output.isJson()) {
            output.json(Json.array(found.stream()
                    .map(znode -> Json.object("path", Json.string(znode.path()))
                            .and("acl", AclText.json(edit.matches(znode.acl()))))
                    .toList()));
        } else if (found.isEmpty()) {
            output.remark("No ACL contains this identity");
        } else {
            Table table = new Table("ll", "ENTRY", "ZNODE");
            found.forEach(znode ->
                    edit.matches(znode.acl()).forEach(entry -> table.add(AclText.text(List.of(entry)), znode.path())));
            table.print(output);
        }
        List<ACL> entries = found.stream()
                .flatMap(znode -> edit.matches(znode.acl()).stream())
                .distinct()
                .toList();
        if (HiddenAcl.isHidden(entries)) {
            output.remark("An x stands for a hash that this session may not see, because it has no admin permission");
        } else {
            DigestHashes.warnings(entries.stream()
                            .filter(entry -> !entry.getId().equals(edit.old()))
                            .toList())
                    .forEach(output::remark);
        }
    }

    private static void change(Invocation call, AclPlan plan) throws KeeperException, InterruptedException {
        plan.print(call.output());
        if (plan.size() == 0) {
            return;
        }
        if (call.has("--dry-run")) {
            throw ShellFailure.silent(ExitStatus.DIFFERENT);
        }
        if (call.has("--yes") && !call.has(LockOut.OPTION) && !plan.frozen().isEmpty()) {
            throw ShellFailure.refused("No identity would keep the admin permission on "
                    + plan.frozen().get(0).path() + "; " + LockOut.REMEDY);
        }
        if (!call.has("--yes") && !call.host().isConfirmed("Apply these changes?")) {
            throw ShellFailure.refused("Cancelled; nothing was changed");
        }
        call.session().writes().undoWith("The same command finishes the change; the plan above has the old entries.");
        plan.write(call.zooKeeper(), call.output());
    }
}
