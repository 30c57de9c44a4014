package io.paddock.shell.command.provision;

import io.paddock.shell.command.DoubtfulPath;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PlanWriter;
import io.paddock.shell.command.ProvisionOptions;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.provision.Apply;
import io.paddock.shell.provision.DesiredTree;
import io.paddock.shell.provision.Plan;
import io.paddock.shell.provision.Scope;
import org.apache.zookeeper.KeeperException;

/** Changes a subtree to match a source. */
public final class ApplyCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return PlanWriter.options(ProvisionOptions.scope(ProvisionOptions.source(
                        Syntax.named("apply", "Changes a subtree to match a source. Writes only the differences."))))
                .flag("only print the plan", "--dry-run")
                .value("text", "the revision to record (default: a digest of the source)", "--revision")
                .argument("source", "a directory, a .yaml, .json or .properties file, or - for YAML on standard input")
                .example("apply config.yaml --root /app", "asks first, keeps a rollback file")
                .example("apply base.yaml --overlay prod.yaml --root /app --prune --yes", "in CI");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String source = call.argument(0);
        if (ProvisionOptions.isPruning(call)) {
            call.value("--root").filter(root -> !root.isEmpty()).ifPresent(root -> DoubtfulPath.check(call, root));
        }
        DesiredTree desired = ProvisionOptions.read(call, source);
        Scope scope = ProvisionOptions.scopeOfFile(call, source);
        Plan plan = ProvisionOptions.plan(call, call.zooKeeper(), scope, desired);
        PlanWriter writer = new PlanWriter(call);
        Apply apply = writer.prepare(
                call.zooKeeper(), scope, plan, call.value("--revision").orElseGet(desired::revision));
        ProvisionOptions.announce(call, plan);
        if (call.has("--dry-run")) {
            if (!plan.isEmpty()) {
                throw ShellFailure.silent(ExitStatus.DIFFERENT);
            }
            return;
        }
        writer.write(call.session().servers(), scope, plan, apply);
    }
}
