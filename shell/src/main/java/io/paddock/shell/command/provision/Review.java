package io.paddock.shell.command.provision;

import io.paddock.provision.Apply;
import io.paddock.provision.Permissions;
import io.paddock.provision.Plan;
import io.paddock.provision.Scope;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PlanWriter;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.ClientTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * What {@code plan} states before the changes. Reading is sufficient for it, because somebody else may apply the plan.
 *
 * @param denial the failure of an undeclared source without any login, whose pipeline has probably lost its credentials
 */
record Review(Set<String> warnings, List<String> notes, Optional<ShellFailure> denial) {

    /** Prints the warnings. Fails if an apply with all permissions would. */
    static Review of(Invocation call, Scope scope, Plan plan) throws KeeperException, InterruptedException {
        ZooKeeper zooKeeper = call.zooKeeper();
        PlanWriter writer = new PlanWriter(call);
        boolean isForSession = scope.identities().equals(call.session().authenticatedIds());
        Optional<ShellFailure> lack = Optional.empty();
        Apply apply;
        try {
            apply = isForSession
                    ? writer.prepare(zooKeeper, scope, plan, "")
                    : writer.prepareForReview(zooKeeper, scope, plan);
        } catch (ShellFailure failure) {
            if (!failure.status().equals(ExitStatus.NOT_AUTHORISED)) {
                throw failure;
            }
            lack = Optional.of(failure);
            apply = writer.prepareForReview(zooKeeper, scope, plan);
        }
        List<String> notes = new ArrayList<>();
        if (!scope.declaration().profile().isEmpty() && call.has("--markdown")) {
            notes.add("the source selects the profile " + scope.declaration().profile());
        }
        if (!plan.isEmpty() || plan.isMarkerStale()) {
            notes.addAll(apply.needs());
        }
        if ((lack.isPresent() || !isForSession) && plan.hasHiddenHashes()) {
            notes.add("this session may not see password hashes, so the plan lacks changes of only a hash;"
                    + " a rollback file needs the permission admin on deleted znodes that have one");
        }
        boolean isReviewer = lack.isEmpty()
                || scope.isDeclared()
                || call.session().writes().isReadOnly()
                || new Permissions(new ClientTree(zooKeeper), scope.identities()).hasLogin();
        if (isReviewer) {
            lack.ifPresent(failure -> notes.add("this session cannot apply the plan (" + failure.getMessage()
                    + "); if the source has auth in an ACL, name the user who will with --as"));
        }
        return new Review(writer.warnings(), notes, lack.filter(failure -> !isReviewer));
    }
}
