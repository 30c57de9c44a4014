package io.paddock.shell.command.provision;

import io.paddock.past.Moment;
import io.paddock.provision.DesiredTree;
import io.paddock.provision.Plan;
import io.paddock.provision.PlanText;
import io.paddock.provision.Planner;
import io.paddock.provision.Scope;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PastRequest;
import io.paddock.shell.command.PastSubtree;
import io.paddock.shell.command.Place;
import io.paddock.shell.command.PlanDisplay;
import io.paddock.shell.command.ProvisionOptions;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Subtree;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.ClientTree;
import io.paddock.shell.session.Detail;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;

/** Prints the differences between two subtrees, or between a subtree and a source. */
public final class DiffCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return PlanDisplay.options(PastRequest.options(ProvisionOptions.record(ProvisionOptions.source(Syntax.named(
                                "diff",
                                "Prints the differences between two subtrees. Exits with status 2 if they differ.")
                        .twoIsForDifferences("the subtrees differ")))))
                .argument(Syntax.PATH + " left", "a path, or HOST:PORT/path")
                .optional(
                        Syntax.PATH + " right",
                        "a path, HOST:PORT/path, or @SOURCE as for plan; with --at, the default is the left one as it is now")
                .example("diff /app /app-old", "+ only right, - only left, ~ different")
                .example("diff /app zk2:2181/app", "with another ensemble")
                .example("diff /app @config.yaml", "with a source")
                .example("diff /app --at 1h", "the changes of the last hour");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        Optional<Moment> at = PastRequest.at(call);
        if (at.isEmpty() && call.count() < 2) {
            throw call.usage("Missing required parameter: 'path right'");
        }
        String other = call.argument(call.count() - 1);
        try (Place left = Place.of(call, call.argument(0))) {
            PlanDisplay.Side leftSide = new PlanDisplay.Side(left.zooKeeper(), left.path());
            if (call.count() < 2 && left.zooKeeper().exists(left.path(), false) == null) {
                compare(call, left, DesiredTree.empty(), List.of(leftSide));
            } else if (other.startsWith("@")) {
                compare(call, left, ProvisionOptions.read(call, other.substring(1)), List.of(leftSide));
            } else {
                try (Place right = Place.of(call, other)) {
                    PlanDisplay.Side rightSide = new PlanDisplay.Side(right.zooKeeper(), right.path());
                    compare(call, left, read(call, right), List.of(leftSide, rightSide));
                }
            }
        }
    }

    private static DesiredTree read(Invocation call, Place right) throws KeeperException, InterruptedException {
        return DesiredTree.of(
                new ClientTree(right.zooKeeper()),
                right.path(),
                Subtree.read(
                                call,
                                right.zooKeeper(),
                                right.path(),
                                Detail.ALL,
                                path -> !ZnodePaths.isWithin("/zookeeper", path))
                        .values());
    }

    private static void compare(Invocation call, Place left, DesiredTree right, List<PlanDisplay.Side> sides)
            throws KeeperException, InterruptedException {
        Optional<Moment> at = PastRequest.at(call);
        Scope scope = ProvisionOptions.scope(call, left.path(), "").withDataBytesMax(Integer.MAX_VALUE);
        Plan plan;
        if (at.isPresent()) {
            PastSubtree past = PastSubtree.of(call, left, at.get());
            plan = new Planner(scope).differences(right, past.znodes(), past.markers());
        } else {
            plan = ProvisionOptions.differences(call, left.zooKeeper(), scope, right);
        }
        Plan shown = PlanDisplay.shown(call, plan, sides);
        if (call.output().isJson()) {
            ProvisionOptions.print(call, shown);
        } else {
            ProvisionOptions.print(call, PlanText.differences(shown));
        }
        if (!plan.isEmpty()) {
            throw ShellFailure.silent(ExitStatus.DIFFERENT);
        }
    }
}
