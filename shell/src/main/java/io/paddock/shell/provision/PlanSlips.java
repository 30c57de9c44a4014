package io.paddock.shell.provision;

import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.tree.Content;
import io.paddock.shell.tree.ZnodePaths;
import java.util.List;

/** Finds the changes of a plan that an empty variable or a mistyped option has probably caused. */
final class PlanSlips {
    private PlanSlips() {}

    /** Fails if an empty variable would erase a value, or become a part of one that the plan does not show. */
    static void refuseEmptyVariables(String root, DesiredTree desired, List<PlanStep> changes) {
        for (PlanStep step : changes) {
            Desired znode = desired.znodes().get(ZnodePaths.relative(root, step.path()));
            boolean isData = step.kind() == PlanStep.Kind.SET || step.kind() == PlanStep.Kind.CREATE;
            if (znode != null && isData && !znode.supply().secret().isEmpty()) {
                refuseEmptySecret(znode.supply().secret(), znode.content(), znode.where());
            }
            if (znode == null || znode.supply().emptyVariables().isEmpty()) {
                continue;
            }
            boolean isErasing = step.after().content().size() == 0
                    && step.before().content().size() > 0;
            boolean isHarmful = step.kind() == PlanStep.Kind.SET
                    ? isErasing || step.isSecret() || PublicPlan.isProtected(step.before())
                    : step.kind() == PlanStep.Kind.CREATE && step.isSecret();
            if (isHarmful) {
                String name = znode.supply().emptyVariables().get(0);
                throw SourceNode.failure(
                        znode.where(),
                        "the environment variable " + name + " is empty, but " + step.path()
                                + " depends on it; write ${" + name + ":-} if it may be empty");
            }
        }
    }

    /** Fails if a secret to write is empty, as it is in a pipeline that may not see the real one. */
    static void refuseEmptySecret(String source, Content secret, String where) {
        if (secret.text().filter(String::isBlank).isPresent()) {
            String name = source.startsWith("@")
                    ? "the file " + source.substring(1)
                    : "the environment variable " + source.substring(source.indexOf(':') + 1);
            throw SourceNode.failure(
                    where,
                    name
                            + " is empty, which would erase the secret; for an empty value, write \"\" in place of the $secret, in the source or in an overlay");
        }
    }

    /** Fails if a protected path protects nothing, but names one of the znodes to delete when read from the root. */
    static void refuseMisplacedProtection(Scope scope, List<String> doomed) {
        for (String typed : scope.protectedPaths()) {
            String meant = ZnodePaths.under(scope.root(), ZnodePaths.relative("/", typed));
            if (!ZnodePaths.isWithin(scope.root(), typed) && doomed.contains(meant)) {
                throw ShellFailure.usage("--protect " + typed + " is outside " + scope.root()
                        + ", so --prune would remove " + meant + "; write --protect " + meant);
            }
        }
    }
}
