package io.paddock.shell.command.provision;

import io.paddock.provision.Plan;
import io.paddock.provision.PlanText;
import io.paddock.provision.Scope;
import io.paddock.provision.text.Json;
import io.paddock.shell.command.DoubtfulPath;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PlanDisplay;
import io.paddock.shell.command.PlanWriter;
import io.paddock.shell.command.ProvisionOptions;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;

/** Prints what an apply would change. */
public final class PlanCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return PlanDisplay.options(PlanWriter.kindOption(SourcePlan.options(Syntax.named(
                                "plan", "Prints what 'apply' would change. Exits with status 2 if there are changes.")
                        .twoIsForDifferences("the plan has changes"))))
                .flag("plan for an apply that keeps no rollback file", "--no-backup")
                .value("file", "save the plan, so that 'apply FILE' makes exactly these changes", "--out")
                .value("text", "the revision that the saved plan records", "--revision")
                .flag("print Markdown, for a pull request", "--markdown")
                .value("user", "plan for an apply by this digest user, whom auth in an ACL stands for", "--as")
                .example("plan config.yaml --root /app", "+ new, - removed, ~ changed")
                .example("plan base.yaml --overlay prod.yaml --root /app --prune", "also lists the znodes to remove")
                .example("plan config.yaml --root /app --out app.plan --markdown", "for a review");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        if (call.has("--markdown") && call.output().isJson()) {
            throw call.usage("--markdown cannot be combined with --output json");
        }
        if (PlanFile.isGiven(call)) {
            PlanFile file = new PlanFile(call);
            Plan plan = file.plan();
            print(call, file.scope(), plan, Review.of(call, file.scope(), plan));
            return;
        }
        Optional<String> out = call.value("--out");
        out.ifPresent(name -> PlanFile.clear(call, name));
        SourcePlan planned = SourcePlan.of(call);
        Scope scope = planned.scope();
        Review review = Review.of(call, scope, planned.plan());
        if (out.isPresent() && review.denial().isEmpty()) {
            // The apply of the file no longer sees the root as it was typed.
            call.value("--root").filter(root -> scope.isPruning()).ifPresent(root -> DoubtfulPath.check(call, root));
            PlanFile.save(call, out.get(), planned);
        }
        print(call, scope, planned.plan(), review);
    }

    private static void print(Invocation call, Scope scope, Plan plan, Review review)
            throws KeeperException, InterruptedException {
        List<String> notes = new ArrayList<>(review.notes());
        Plan shown =
                PlanDisplay.shown(call, plan, List.of(new PlanDisplay.Side(call.zooKeeper(), plan.root())), notes::add);
        if (call.has("--markdown")) {
            PlanText.markdown(shown, scope.source(), review.warnings(), notes).forEach(call.output()::line);
        } else if (call.output().isJson() && scope.isDeclared()) {
            call.output()
                    .json(PlanText.json(shown)
                            .and("warnings", Json.strings(review.warnings()))
                            .and("notes", Json.strings(notes)));
        } else {
            notes.forEach(note -> call.output().remark("Note: " + note));
            ProvisionOptions.print(call, shown);
        }
        if (review.denial().isPresent()) {
            throw review.denial().get();
        }
        if (!plan.isEmpty()) {
            throw ShellFailure.silent(ExitStatus.DIFFERENT);
        }
    }
}
