package io.paddock.provision;

import io.paddock.provision.tree.HiddenAcl;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/** Prepares a plan for output that may end up in a log: without password hashes, and without protected data. */
public final class PublicPlan {
    private PublicPlan() {}

    /**
     * Returns a plan to print. It must not be executed, because its ACLs are incomplete.
     *
     * @param isRuled whether access rules protect the data of a path
     */
    public static Plan of(Plan plan, Predicate<String> isRuled) {
        // The data and the ACL of a znode change in separate steps.
        Set<String> protectedPaths = plan.changes().stream()
                .filter(change ->
                        isProtected(change.before()) || isProtected(change.after()) || isRuled.test(change.path()))
                .map(PlanStep::path)
                .collect(Collectors.toSet());
        return hiding(plan, protectedPaths);
    }

    /** Like {@link #of}, with the protected data that is no secret. */
    public static Plan withValues(Plan plan) {
        return hiding(plan, Set.of());
    }

    private static Plan hiding(Plan plan, Set<String> protectedPaths) {
        List<PlanStep> changes = plan.changes().stream()
                .map(change -> isOpen(change) && !protectedPaths.contains(change.path())
                        ? change
                        : new PlanStep(
                                change.kind(),
                                change.path(),
                                withoutHashes(change.before()),
                                shownAfter(change),
                                change.isSecret() || protectedPaths.contains(change.path())))
                .toList();
        return new Plan(
                plan.root(),
                changes,
                plan.extra(),
                plan.isExtraOwned(),
                plan.actual(),
                plan.secrets(),
                plan.isMarkerStale(),
                plan.warnings(),
                plan.ownership());
    }

    /** Most steps of a large plan have nothing to hide. */
    private static boolean isOpen(PlanStep change) {
        return isOpen(change.before().acl()) && isOpen(change.after().acl());
    }

    private static boolean isOpen(List<ACL> acl) {
        return acl.isEmpty() || acl.equals(ZooDefs.Ids.OPEN_ACL_UNSAFE);
    }

    static boolean isProtected(State state) {
        return !state.acl().isEmpty() && !Permissions.allowsAnyone(state.acl(), ZooDefs.Perms.READ);
    }

    private static State withoutHashes(State state) {
        return state.withAcl(HiddenAcl.hide(state.acl()));
    }

    /** Marks each hash that replaces another one of the same user, because both are hidden. */
    private static State shownAfter(PlanStep change) {
        List<Id> before = change.before().acl().stream().map(ACL::getId).toList();
        List<Id> users =
                withoutHashes(change.before()).acl().stream().map(ACL::getId).toList();
        List<ACL> shown = new ArrayList<>();
        for (ACL entry : change.after().acl()) {
            Id hidden = HiddenAcl.hide(List.of(entry)).get(0).getId();
            boolean isOther = users.contains(hidden)
                    && !before.contains(entry.getId())
                    && !before.contains(hidden)
                    && !hidden.equals(entry.getId());
            shown.add(new ACL(
                    entry.getPerms(),
                    isOther ? new Id(hidden.getScheme(), hidden.getId() + "(other password)") : hidden));
        }
        return change.after().withAcl(shown);
    }
}
