package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.AclChange;
import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.Batches;
import io.paddock.shell.command.DoubtfulPath;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Slips;
import io.paddock.shell.command.Subtree;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.StatText;
import io.paddock.shell.session.ClientTree;
import io.paddock.shell.session.Detail;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/** Sets an ACL. */
public final class SetAclCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Slips.wholeTree(LockOut.option(Syntax.named("setAcl", "Sets the ACL of a znode.")))
                .flag("also print the stat", "-s")
                .value("version", "only if the ACL has this version", "-v")
                .flag("include all descendants", "-R")
                .argument(Syntax.PATH, "the znode")
                .argument("acl", "scheme:id:cdrwa,...")
                .example("setAcl /app world:anyone:r,auth::cdrwa", "all may read; you may do anything")
                .example("setAcl -R /app ip:10.0.0.0/8:cdrwa", "only that network has access");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String path = DoubtfulPath.argument(call, 0);
        List<ACL> acl = AclText.parse(call.argument(1));
        LockOut.checkHashes(call, acl);
        int version = call.version("-v");
        LockOut.checkEntries(call, path, acl);
        if (call.has("-R")) {
            Slips.checkRoot(call, path);
            setSubtree(call, path, acl, version);
            return;
        }
        Stat stat = call.zooKeeper().setACL(path, acl, version);
        if (call.output().isJson()) {
            call.output().json(Json.object("path", Json.string(path)).and("stat", StatText.json(stat)));
        } else if (call.has("-s")) {
            call.output().line(StatText.text(stat));
        }
    }

    /** Like zkCli, continues after a znode that cannot be changed. At the end, it fails with the first error. */
    private static void setSubtree(Invocation call, String path, List<ACL> acl, int version)
            throws KeeperException, InterruptedException {
        List<ShellFailure> failures = new ArrayList<>();
        Set<String> paths =
                Subtree.read(call, call.zooKeeper(), path, Detail.STAT).keySet();
        int done = 0;
        ClientTree tree = new ClientTree(call.zooKeeper());
        for (List<AclChange> group : Batches.groups(
                paths.stream().map(one -> new AclChange(one, acl, version)).toList())) {
            List<KeeperException.Code> outcomes = tree.setAcls(group);
            for (int at = 0; at < group.size(); at++) {
                if (outcomes.get(at) != KeeperException.Code.OK) {
                    failures.add(KeeperFailures.of(KeeperException.create(
                            outcomes.get(at), group.get(at).path())));
                    call.output().remark(failures.getLast().getMessage());
                }
            }
            done += group.size();
            call.output().progress("Set " + done + " of " + paths.size() + " znodes");
        }
        call.output().endProgress();
        if (!failures.isEmpty()) {
            throw new ShellFailure(
                    failures.get(0).status(), failures.size() + " of " + paths.size() + " znodes could not be set");
        }
        if (call.output().isJson()) {
            call.output().json(Json.object("path", Json.string(path)).and("count", Json.number(paths.size())));
        }
    }
}
