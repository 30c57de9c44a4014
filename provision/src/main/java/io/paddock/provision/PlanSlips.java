package io.paddock.provision;

import io.paddock.provision.text.Quoting;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.Tree;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;

/** Finds the changes of a plan that an empty variable, a forgotten ACL or a mistyped option has probably caused. */
public final class PlanSlips {
    private PlanSlips() {}

    /** Fails if an empty variable would erase a value, or become a part of one that the plan does not show. */
    static void refuseEmptyVariables(String root, DesiredTree desired, List<PlanStep> changes) {
        if (desired.znodes().values().stream().allMatch(znode -> znode.supply().equals(Supply.NONE))) {
            return;
        }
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

    /** Fails if a source lacks an ACL for one of its secrets, or for a new znode below a protected one. */
    public static void refuseForgottenAcls(Tree tree, DesiredTree desired, Plan plan)
            throws KeeperException, InterruptedException {
        List<String> exposed = openBelowProtected(tree, desired, plan);
        if (exposed.isEmpty() && plan.secrets().isEmpty()) {
            return;
        }
        RuleProtection rules = RuleProtection.of(tree, plan.root());
        refuseOpenSecrets(desired, plan, rules);
        for (String path : exposed) {
            if (!rules.surelyCovers(path)) {
                throw SourceNode.failure(
                        desired.znodes()
                                .get(ZnodePaths.relative(plan.root(), path))
                                .where(),
                        "everybody could read and change the new znode " + path + ", because it does not inherit the"
                                + " ACL that protects the znode above it; give it an ACL with $acl or $subtreeAcl, such"
                                + " as \"auth::cdrwa\", or \"" + Export.OPEN + "\" if it is to be open");
            }
        }
    }

    /** Returns the new znodes for which the source states no ACL, and whose parents not everybody may read. */
    private static List<String> openBelowProtected(Tree tree, DesiredTree desired, Plan plan)
            throws KeeperException, InterruptedException {
        // The steps for a parent come before those for its children.
        Map<String, List<ACL>> newAcls = new HashMap<>();
        Map<String, Boolean> isProtected = new HashMap<>();
        List<String> exposed = new ArrayList<>();
        for (PlanStep step : plan.changes()) {
            if (step.kind() == PlanStep.Kind.CREATE || step.kind() == PlanStep.Kind.SET_ACL) {
                newAcls.put(step.path(), step.after().acl());
            }
            if (step.kind() != PlanStep.Kind.CREATE) {
                continue;
            }
            String parent = ZnodePaths.parent(step.path());
            if (!isProtected.containsKey(parent)) {
                List<ACL> acl = newAcls.containsKey(parent) ? newAcls.get(parent) : presentAcl(tree, plan, parent);
                isProtected.put(parent, !Permissions.isReadableByEverybody(acl));
            }
            if (isProtected.get(parent)
                    && !desired.znodes()
                            .get(ZnodePaths.relative(plan.root(), step.path()))
                            .isAclGiven()) {
                exposed.add(step.path());
            }
        }
        return exposed;
    }

    /** Returns the ACL of the nearest existing znode at or above a path. It is empty if this session may not read it. */
    private static List<ACL> presentAcl(Tree tree, Plan plan, String path)
            throws KeeperException, InterruptedException {
        Optional<FetchedZnode> found = Optional.ofNullable(plan.actual().get(path));
        for (String at = path; found.isEmpty(); at = ZnodePaths.parent(at)) {
            found = Apply.withoutData(tree, at);
            if (found.isEmpty() && at.equals("/")) {
                // The chroot is missing, which the apply reports.
                return ZooDefs.Ids.OPEN_ACL_UNSAFE;
            }
        }
        return found.get().acl();
    }

    /** Fails if everybody could read a secret of the source, unless the source states that ACL for this very znode. */
    private static void refuseOpenSecrets(DesiredTree desired, Plan plan, RuleProtection rules) {
        List<String> secrets = desired.secrets();
        Map<String, List<ACL>> acls = secrets.isEmpty() ? Map.of() : plan.aclsAfter();
        for (String relative : secrets) {
            Desired znode = desired.znodes().get(relative);
            String path = ZnodePaths.under(plan.root(), relative);
            // An export leaves out an open ACL, and has the data of its secrets in itself.
            boolean isExported = znode.isAclGiven()
                    && desired.subtreeAcl(relative).isEmpty()
                    && znode.supply().secret().isEmpty()
                    && znode.supply().variables().isEmpty();
            if (Permissions.isReadableByEverybody(acls.get(path))
                    && !desired.hasOwnAcl(relative)
                    && !isExported
                    && !rules.surelyCovers(path)) {
                throw SourceNode.failure(
                        znode.where(),
                        "everybody could read the secret " + path + "; protect it with $acl or $subtreeAcl, such as"
                                + " \"auth::cdrwa\", or give this znode the $acl \"" + Export.OPEN
                                + "\" if it is to be public");
            }
        }
    }

    /** Fails if a protected path protects nothing, but names one of the znodes to delete when read from the root. */
    static void refuseMisplacedProtection(Scope scope, List<String> doomed) {
        for (String typed : scope.protectedPaths()) {
            String meant = ZnodePaths.under(scope.root(), ZnodePaths.relative("/", typed));
            if (!ZnodePaths.isWithin(scope.root(), typed) && doomed.contains(meant)) {
                throw ShellFailure.usage("--protect " + typed + " is outside " + scope.root()
                        + ", so --prune would remove " + meant + "; write --protect " + Quoting.quoted(meant));
            }
        }
    }
}
