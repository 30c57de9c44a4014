package io.paddock.shell.command.provision;

import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PlanWriter;
import io.paddock.shell.command.ProvisionOptions;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.provision.Apply;
import io.paddock.shell.provision.Plan;
import io.paddock.shell.provision.Planner;
import io.paddock.shell.provision.RollbackFile;
import io.paddock.shell.provision.Scope;
import io.paddock.shell.tree.FetchedZnode;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.zookeeper.KeeperException;

/** Undoes an apply. */
public final class RollbackCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return PlanWriter.options(Syntax.named(
                        "rollback",
                        "Undoes an 'apply' with its rollback file, unless somebody has changed the znodes since."))
                .flag("also undo changes to znodes that somebody has changed since", "--force")
                .flag("undo it on these servers, although the file names others", "--here")
                .flag(ProvisionOptions.NO_NUMBERS, "--no-numbers")
                .flag("only print the plan", "--dry-run")
                .argument("backup", "the file that 'apply' or 'restore' wrote")
                .example("rollback paddock-backup-20260101-120000-000.json", "");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        Path file = Path.of(call.argument(0));
        if (!call.has("--here")) {
            refuseElsewhere(call, RollbackFile.servers(file));
        }
        Optional<String> marker = RollbackFile.marker(file);
        List<String> protectedPaths = RollbackFile.protectedPaths(file);
        UnaryOperator<Scope> asApplied =
                usual -> marker.map(usual::withMarker).orElse(usual).withProtected(protectedPaths);
        Scope unnamed = asApplied.apply(
                ProvisionOptions.scope(call, RollbackFile.root(file), ProvisionOptions.nameOf(call.argument(0))));
        Planner planner = new Planner(unnamed, call.zooKeeper());
        NavigableMap<String, FetchedZnode> actual = ProvisionOptions.actual(call, call.zooKeeper(), planner);
        boolean isOwned = RollbackFile.isOwned(file);
        // The subtree keeps its owner.
        Scope scope = asApplied.apply(ProvisionOptions.scope(
                call, unnamed.root(), isOwned ? planner.owner(actual).orElse(unnamed.source()) : Scope.NO_OWNER));
        Set<RollbackFile.Option> options = EnumSet.noneOf(RollbackFile.Option.class);
        if (call.has("--force")) {
            options.add(RollbackFile.Option.FORCE);
        }
        if (call.has("--no-numbers")) {
            options.add(RollbackFile.Option.NO_NUMBERS);
        }
        Plan plan = RollbackFile.undo(file, planner, actual, planner.markers(call.zooKeeper(), actual), options);
        PlanWriter writer = new PlanWriter(call);
        Apply apply =
                !isOwned || (planner.owner(actual).isEmpty() && plan.secrets().isEmpty())
                        ? writer.prepareWithoutMarker(call.zooKeeper(), scope, plan)
                        : writer.prepare(call.zooKeeper(), scope, plan, "rolled back");
        ProvisionOptions.announce(call, plan);
        if (call.has("--dry-run")) {
            if (!plan.isEmpty()) {
                throw ShellFailure.silent(ExitStatus.DIFFERENT);
            }
        } else {
            writer.write(call.session().servers(), scope, plan, apply);
        }
    }

    /**
     * Another ensemble may contain exactly what the apply wrote, such as the source of a mirror. The rollback would
     * delete that.
     */
    private static void refuseElsewhere(Invocation call, Optional<String> servers) {
        if (servers.isPresent() && !call.session().isOn(servers.get())) {
            throw ShellFailure.refused(
                    "The rollback file is from " + servers.get() + ", but this shell is connected to "
                            + call.session().servers() + ": connect with -s " + servers.get()
                            + ", or roll back on these servers with --here");
        }
    }
}
