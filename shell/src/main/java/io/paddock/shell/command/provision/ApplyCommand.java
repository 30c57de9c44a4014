package io.paddock.shell.command.provision;

import io.paddock.provision.Apply;
import io.paddock.provision.Plan;
import io.paddock.provision.Scope;
import io.paddock.shell.command.DoubtfulPath;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PlanWriter;
import io.paddock.shell.command.ProvisionOptions;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import org.apache.zookeeper.KeeperException;

/** Changes a subtree to match a source. */
public final class ApplyCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return PlanWriter.options(SourcePlan.options(
                        Syntax.named("apply", "Changes a subtree to match a source. Writes only the differences.")))
                .flag("only print the plan", "--dry-run")
                .value("text", "the revision to record (default: a digest of the public values)", "--revision")
                .example("apply /app/conf/prod.yaml", "a source that declares its root and profile")
                .example("apply config.yaml --root /app", "asks first, keeps a rollback file")
                .example("apply base.yaml --overlay prod.yaml --root /app --prune", "also removes znodes")
                .example("apply app.plan --root /app --yes", "in CI, after 'plan --out app.plan'");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        if (PlanFile.isGiven(call)) {
            applySaved(call, new PlanFile(call));
            return;
        }

        if (ProvisionOptions.isPruning(call)) {
            call.value("--root").filter(root -> !root.isEmpty()).ifPresent(root -> DoubtfulPath.check(call, root));
        }
        SourcePlan planned = SourcePlan.of(call);
        Scope scope = planned.scope();
        Plan plan = planned.plan();
        call.value("--root").ifPresent(root -> ProvisionOptions.checkOverwrittenRoot(call, root, scope, plan));
        PlanWriter writer = new PlanWriter(call);
        Apply apply = writer.prepare(
                call.zooKeeper(),
                scope,
                plan,
                () -> planned.keptRevision()
                        .or(() -> call.value("--revision"))
                        .orElseGet(() -> planned.desired().revision(plan)));
        ProvisionOptions.announce(call, plan);
        if (call.has("--dry-run")) {
            if (!plan.isEmpty()) {
                throw ShellFailure.silent(ExitStatus.DIFFERENT);
            }
            return;
        }
        writer.write(call.session().servers(), scope, plan, apply);
    }

    /** A saved plan has been reviewed, so only a person at a terminal is asked again. */
    private static void applySaved(Invocation call, PlanFile file) throws KeeperException, InterruptedException {
        Plan plan = file.plan();
        PlanWriter writer = new PlanWriter(call);
        Apply apply = writer.prepare(call.zooKeeper(), file.scope(), plan, file.revision());
        ProvisionOptions.announce(call, plan);
        if (call.has("--dry-run")) {
            if (!plan.isEmpty()) {
                throw ShellFailure.silent(ExitStatus.DIFFERENT);
            }
        } else if (plan.isEmpty()) {
            writer.write(call.session().servers(), file.scope(), plan, apply);
        } else {
            if (!call.has("--yes") && call.host().isAttended()) {
                writer.confirm();
                file.requireCurrent();
            }
            writer.writeConfirmed(call.session().servers(), file.scope(), plan, apply);
        }
    }
}
