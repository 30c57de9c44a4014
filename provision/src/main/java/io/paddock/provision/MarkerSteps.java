package io.paddock.provision;

import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.HiddenAcl;
import io.paddock.provision.tree.ZnodePaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;

/** Writes the marker after a plan. It lists the secrets, so it is protected as they are. */
final class MarkerSteps {
    private static final int UPKEEP = Perms.READ | Perms.WRITE | Perms.ADMIN;

    private MarkerSteps() {}

    /** Returns whether the marker lacks the overlays of its source, and this session may add them. */
    static boolean mayAddOrigin(Permissions permissions, Scope scope, Plan plan)
            throws KeeperException, InterruptedException {
        FetchedZnode there = plan.actual().get(scope.marker());
        if (there == null) {
            return false;
        }
        Marker marker = Marker.read(there.path(), there.content());
        return marker.isOf(scope)
                && scope.origin().addsLayersTo(marker.origin())
                && permissions.allows(there, Perms.WRITE);
    }

    static List<PlanStep> of(Permissions permissions, Scope scope, Plan plan, Marker marker)
            throws KeeperException, InterruptedException {
        Map<String, List<ACL>> acls = plan.aclsAfter();
        List<String> secrets = plan.secrets().stream()
                .map(path -> ZnodePaths.under(plan.root(), path))
                .toList();
        Optional<String> closed = secrets.stream()
                .filter(path -> acls.containsKey(path) && !Permissions.allowsAnyone(acls.get(path), Perms.READ))
                .findFirst();
        List<ACL> acl = closed.isPresent()
                ? likeSecret(permissions, acls.get(closed.get()))
                : likeRoot(permissions, acls.getOrDefault(plan.root(), List.of()));
        State after = State.wanted(marker.placed(scope).content(), acl);
        FetchedZnode there = plan.actual().get(scope.marker());
        List<PlanStep> steps = new ArrayList<>();
        if (there == null) {
            steps.add(PlanStep.creating(scope.marker(), after));
        } else {
            steps.add(new PlanStep(PlanStep.Kind.SET, there.path(), State.of(there), after, false));
            String model = closed.orElse(plan.root());
            boolean isExposed = closed.isPresent() && Permissions.allowsAnyone(there.acl(), Perms.READ);
            // A continuous mirror reads only a part, in which it may not see the secrets.
            boolean isOutdated = acls.keySet().containsAll(secrets)
                    && plan.changes().stream()
                            .anyMatch(step -> step.kind() == PlanStep.Kind.SET_ACL
                                    && step.path().equals(model));
            if ((isExposed || isOutdated) && !acl.equals(there.acl()) && permissions.allows(there, Perms.ADMIN)) {
                steps.add(new PlanStep(PlanStep.Kind.SET_ACL, there.path(), State.of(there), after, false));
            }
        }
        if (scope.hasMarkerOutside() && plan.actual().containsKey(scope.usualMarker())) {
            steps.add(PlanStep.deleting(plan.actual().get(scope.usualMarker())));
        }
        return steps;
    }

    private static List<ACL> likeSecret(Permissions permissions, List<ACL> model)
            throws KeeperException, InterruptedException {
        List<ACL> acl = new ArrayList<>(model);
        if (permissions.isGranted(acl, UPKEEP)) {
            return acl;
        }
        if (permissions.hasLogin()) {
            acl.removeIf(entry -> HiddenAcl.isHidden(List.of(entry)));
            acl.add(new ACL(UPKEEP, ZooDefs.Ids.AUTH_IDS));
        }
        return acl;
    }

    private static List<ACL> likeRoot(Permissions permissions, List<ACL> model) {
        return permissions.isGranted(model, UPKEEP) ? model : ZooDefs.Ids.OPEN_ACL_UNSAFE;
    }
}
