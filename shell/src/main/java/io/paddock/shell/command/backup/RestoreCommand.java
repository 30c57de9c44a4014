package io.paddock.shell.command.backup;

import io.paddock.past.Moment;
import io.paddock.past.PastQuery;
import io.paddock.shell.command.DoubtfulPath;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PastRequest;
import io.paddock.shell.command.PastSubtree;
import io.paddock.shell.command.PlanWriter;
import io.paddock.shell.command.ProvisionOptions;
import io.paddock.shell.command.SavedSubtree;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Subtree;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.provision.Apply;
import io.paddock.shell.provision.DesiredTree;
import io.paddock.shell.provision.Marker;
import io.paddock.shell.provision.Markers;
import io.paddock.shell.provision.Plan;
import io.paddock.shell.provision.Planner;
import io.paddock.shell.provision.Scope;
import io.paddock.shell.session.ServerExtension;
import io.paddock.shell.tree.FetchedZnode;
import io.paddock.shell.tree.ZnodePaths;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Brings back a subtree from the past of a server, or from a backup. */
public final class RestoreCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return PlanWriter.options(PastRequest.options(
                        Syntax.named("restore", "Brings back a subtree as it was earlier, or as a backup has it.")))
                .value("file", "read this backup file instead of the server's past", "--from")
                .flag("also remove the znodes that were created since", "--prune")
                .flag(ProvisionOptions.NO_NUMBERS, "--no-numbers")
                .flag("only print the plan", "--dry-run")
                .argument(Syntax.PATH, "the root of the subtree")
                .example("restore /app --at 15m", "asks first, keeps a rollback file")
                .example("restore /app --before 0x100000007", "with a zxid from 'log'")
                .example("restore /app --from a.snapshot", "from a backup");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        Optional<Moment> at = PastRequest.at(call);
        if (at.isEmpty() && !call.has("--from")) {
            throw call.usage(
                    "Choose the state with --at, --before or --from. 'snapshot restore' replaces the whole tree");
        }
        String root = DoubtfulPath.argument(call, 0);
        ZooKeeper client = call.zooKeeper();
        // A new parent would have an open ACL, and would repeat its sequence numbers.
        if (!root.equals("/")
                && Apply.withoutData(client, ZnodePaths.parent(root)).isEmpty()) {
            throw ShellFailure.refused("The parent " + ZnodePaths.parent(root)
                    + " does not exist: restore that instead, or create it first");
        }
        DesiredTree earlier = at.isPresent() ? fromPast(call, root, at.get()) : fromBackup(call, root);
        Scope scope = ProvisionOptions.scope(call, root, Scope.NO_OWNER).withDataBytesMax(Integer.MAX_VALUE);
        Planner planner = new Planner(scope, client);
        NavigableMap<String, FetchedZnode> actual = ProvisionOptions.actual(call, client, planner);
        Plan plan =
                planner.restoration(ProvisionOptions.numbered(call, earlier), actual, planner.markers(client, actual));
        PlanWriter writer = new PlanWriter(call);
        Apply apply = writer.prepareRestore(client, scope, plan);
        ProvisionOptions.announce(call, plan);
        // After the plan, which is too long for a screen in this case.
        int transactions = apply.transactionCount();
        if (transactions > 1 && !ServerExtension.raisesSequences(client)) {
            call.output()
                    .remark("Warning: this takes " + transactions + " transactions. Stop the writers of " + root
                            + " first: in between, they could get a sequence number that was used before");
        }
        if (!call.has("--dry-run")) {
            writer.write(call.session().servers(), scope, plan, apply);
        } else if (!plan.isEmpty()) {
            throw ShellFailure.silent(ExitStatus.DIFFERENT);
        }
    }

    private static DesiredTree fromPast(Invocation call, String root, Moment at)
            throws KeeperException, InterruptedException {
        PastQuery.Kind kind = call.has("--no-numbers") ? PastQuery.Kind.TREE : PastQuery.Kind.RESTORE;
        PastSubtree past = PastSubtree.read(call, call.zooKeeper(), new PastQuery(kind, root, at));
        announce(call, root, past.status().zxid());
        return DesiredTree.of(root, Subtree.original(call, past.znodes().values(), ""), past.markers())
                .withNumbers(root, past.numbers());
    }

    private static DesiredTree fromBackup(Invocation call, String root) throws KeeperException, InterruptedException {
        String savedRoot = ServerExtension.serverPath(call.zooKeeper(), root);
        Markers markers = Markers.of(List.of());
        SavedSubtree saved = SavedSubtree.read(
                Path.of(call.value("--from").orElseThrow()),
                savedRoot,
                path -> ZnodePaths.name(path).equals(Marker.NAME),
                markers);
        announce(call, root, saved.backup().zxid());
        DesiredTree tree =
                DesiredTree.of(savedRoot, Subtree.original(call, saved.znodes(), ""), markers.andAmong(saved.znodes()));
        // By time, because the backup may be from another ensemble.
        return call.has("--no-numbers")
                ? tree
                : tree.withNumbers(
                        root,
                        numbersSince(call, root, Moment.ofTime(saved.backup().timeMs() - 1)));
    }

    private static void announce(Invocation call, String root, long zxid) {
        call.output().remark("Plan for " + root + " as of zxid " + Moment.ofZxid(zxid) + ":");
    }

    /** A backup is also of use where the past is not, so this only warns. */
    private static Map<String, Integer> numbersSince(Invocation call, String root, Moment saved)
            throws KeeperException, InterruptedException {
        String warning = "Warning: sequence numbers that were used after the backup may be used again (";
        try {
            PastSubtree later =
                    PastSubtree.read(call, call.zooKeeper(), new PastQuery(PastQuery.Kind.NUMBERS, root, saved));
            if (!later.status().message().isEmpty()) {
                call.output().remark(warning + later.status().message() + ")");
            }
            return later.numbers();
        } catch (ShellFailure unavailable) {
            call.output().remark(warning + unavailable.getMessage() + ")");
            return Map.of();
        }
    }
}
