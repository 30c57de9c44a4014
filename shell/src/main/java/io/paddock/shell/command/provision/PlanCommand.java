package io.paddock.shell.command.provision;

import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PlanWriter;
import io.paddock.shell.command.ProvisionOptions;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.provision.Plan;
import io.paddock.shell.provision.Scope;
import org.apache.zookeeper.KeeperException;

/** Prints what an apply would change. */
public final class PlanCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return ProvisionOptions.scope(ProvisionOptions.source(Syntax.named(
                                "plan", "Prints what 'apply' would change. Exits with status 2 if there are changes.")
                        .twoIsForDifferences()))
                .flag("plan for an apply that keeps no rollback file", "--no-backup")
                .argument("source", "a directory, a .yaml, .json or .properties file, or - for YAML on standard input")
                .example("plan config.yaml --root /app", "+ new, - removed, ~ changed")
                .example("plan base.yaml --overlay prod.yaml --root /app --prune", "also lists the znodes to remove");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String source = call.argument(0);
        Scope scope = ProvisionOptions.scopeOfFile(call, source);
        Plan plan = ProvisionOptions.plan(call, call.zooKeeper(), scope, ProvisionOptions.read(call, source));
        new PlanWriter(call).prepare(call.zooKeeper(), scope, plan, "");
        ProvisionOptions.print(call, plan);
        if (!plan.isEmpty()) {
            throw ShellFailure.silent(ExitStatus.DIFFERENT);
        }
    }
}
