package io.paddock.shell.command.provision;

import io.paddock.provision.Apply;
import io.paddock.provision.Binding;
import io.paddock.provision.Plan;
import io.paddock.provision.Planner;
import io.paddock.provision.Rollback;
import io.paddock.provision.RollbackFile;
import io.paddock.provision.Scope;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PlanWriter;
import io.paddock.shell.command.ProvisionOptions;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.line.CommandLineText;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.ClientTree;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.KeeperException;

/** Undoes an apply. */
public final class RollbackCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return PlanWriter.options(Syntax.named(
                        "rollback",
                        "Undoes an 'apply' with its rollback file, unless somebody has changed the znodes since."))
                .flag("also undo changes to znodes that somebody has changed since", "--force")
                .flag("leave those znodes as they are, and undo the rest", "--keep-changed")
                .flag("undo it on these servers, although the file names others", "--here")
                .flag(ProvisionOptions.NO_NUMBERS, "--no-numbers")
                .flag("only print the plan", "--dry-run")
                .argument("backup", "the file that 'apply' or 'restore' wrote")
                .example("rollback before.json", "prints the plan, and asks first");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        Rollback rollback = new Rollback(Path.of(call.argument(0)), options(call));
        // After a recovery, --here must not lead from the file's profile to the default server.
        if (!call.has("--here") || !call.host().hasChosenServers()) {
            ProvisionOptions.useProfile(call, rollback.binding().profile(), call.argument(0));
        }
        if (!call.has("--here")) {
            refuseElsewhere(call, rollback.binding());
        }
        Scope unnamed = rollback.asApplied(
                ProvisionOptions.scope(call, rollback.root(), ProvisionOptions.nameOf(call.argument(0))));
        // The apply may have written through another server, and its last request may have had no reply.
        call.zooKeeper().sync("/");
        Rollback.Planned planned = rollback.plan(
                new ClientTree(call.zooKeeper()),
                unnamed,
                ProvisionOptions.actual(call, call.zooKeeper(), new Planner(unnamed)));
        Scope scope = planned.scope();
        Plan plan = planned.plan();
        PlanWriter writer = new PlanWriter(call);
        Apply apply = planned.isMarking() && !plan.isEmpty()
                ? writer.prepare(call.zooKeeper(), scope, plan, "rolled back")
                : writer.prepareWithoutMarker(call.zooKeeper(), scope, plan);
        ProvisionOptions.announce(call, plan);
        if (call.has("--dry-run")) {
            if (!plan.isEmpty()) {
                throw ShellFailure.silent(ExitStatus.DIFFERENT);
            }
        } else {
            writer.write(call.session().servers(), scope, plan, apply);
        }
    }

    private static Set<RollbackFile.Option> options(Invocation call) {
        if (call.has("--force") && call.has("--keep-changed")) {
            throw call.usage("--force cannot be combined with --keep-changed");
        }
        Set<RollbackFile.Option> options = EnumSet.noneOf(RollbackFile.Option.class);
        if (call.has("--force")) {
            options.add(RollbackFile.Option.FORCE);
        }
        if (call.has("--keep-changed")) {
            options.add(RollbackFile.Option.KEEP_CHANGED);
        }
        if (call.has("--no-numbers")) {
            options.add(RollbackFile.Option.NO_NUMBERS);
        }
        return options;
    }

    /**
     * Another ensemble may contain exactly what the apply wrote, such as the source of a mirror. The rollback would
     * delete that.
     */
    private static void refuseElsewhere(Invocation call, Binding binding) throws KeeperException, InterruptedException {
        Optional<String> mismatch = BindingMismatch.of(binding, call.session());
        if (mismatch.isPresent()) {
            boolean isAddressOfUse = !binding.servers().isEmpty()
                    && binding.profile().isEmpty()
                    && !call.session().isOn(binding.servers());
            String remedy =
                    isAddressOfUse ? "with -s " + CommandLineText.quoted(binding.servers()) : "to that ensemble";
            throw ShellFailure.refused("The rollback file is from " + mismatch.get() + ": connect " + remedy
                    + ", or roll back on these servers with --here");
        }
    }
}
