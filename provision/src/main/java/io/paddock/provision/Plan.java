package io.paddock.provision;

import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.HiddenAcl;
import io.paddock.provision.tree.ZnodePaths;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.apache.zookeeper.data.ACL;

/**
 * The changes that make a subtree match a source, in a stable order: by path, with deletions at the end.
 *
 * @param root the znode at which the source is applied
 * @param changes the steps, by path
 * @param extra the znodes that are not in the source and remain
 * @param isExtraOwned whether the source could prune them
 * @param actual the current znodes
 * @param secrets the znodes whose data must not be printed in future, by path below the root
 * @param isMarkerStale whether the marker changes, even if nothing else does
 * @param warnings what the plan cannot keep or do
 * @param ownership what the source may prune in future
 */
public record Plan(
        String root,
        List<PlanStep> changes,
        List<String> extra,
        boolean isExtraOwned,
        NavigableMap<String, FetchedZnode> actual,
        List<String> secrets,
        boolean isMarkerStale,
        List<String> warnings,
        Ownership ownership) {
    /** Copies the lists. */
    public Plan {
        changes = List.copyOf(changes);
        extra = List.copyOf(extra);
        secrets = List.copyOf(secrets);
        warnings = List.copyOf(warnings);
    }

    /** Creates a plan that gives no source a right to prune. */
    Plan(
            String root,
            List<PlanStep> changes,
            List<String> extra,
            NavigableMap<String, FetchedZnode> actual,
            List<String> secrets,
            List<String> warnings) {
        this(root, changes, extra, true, actual, secrets, false, warnings, Ownership.NOTHING);
    }

    /** Returns whether there are no changes. */
    public boolean isEmpty() {
        return changes.isEmpty();
    }

    /** Returns a copy with another list of znodes that remain. */
    public Plan withExtra(List<String> other) {
        return new Plan(root, changes, other, isExtraOwned, actual, secrets, isMarkerStale, warnings, ownership);
    }

    /** Returns a copy with one more warning. */
    public Plan withWarning(String warning) {
        List<String> all = new ArrayList<>(warnings);
        all.add(warning);
        return new Plan(root, changes, extra, isExtraOwned, actual, secrets, isMarkerStale, all, ownership);
    }

    /** Returns a copy that writes the marker, even if nothing else changes. */
    public Plan withStaleMarker() {
        return new Plan(root, changes, extra, isExtraOwned, actual, secrets, true, warnings, ownership);
    }

    /** Returns whether the server has hidden a password hash from the session that has read the znodes. */
    public boolean hasHiddenHashes() {
        return actual.values().stream().anyMatch(znode -> HiddenAcl.isHidden(znode.acl()));
    }

    /** Returns the paths of the secrets that a client without credentials could read after the changes. */
    public List<String> openSecrets() {
        if (secrets.isEmpty()) {
            return List.of();
        }
        Map<String, List<ACL>> acls = aclsAfter();
        return secrets.stream()
                .map(path -> ZnodePaths.under(root, path))
                .filter(path -> Permissions.isReadableWithoutLogin(acls.getOrDefault(path, List.of())))
                .toList();
    }

    /** Returns the ACLs after the changes, for look-up by path. */
    Map<String, List<ACL>> aclsAfter() {
        Map<String, List<ACL>> acls = new HashMap<>();
        actual.forEach((path, znode) -> acls.put(path, znode.acl()));
        changes.stream()
                .filter(change -> change.kind() != PlanStep.Kind.SET && change.kind() != PlanStep.Kind.SET_SEQUENCE)
                .forEach(change -> acls.put(change.path(), change.after().acl()));
        return acls;
    }

    long countOfUpdates() {
        return changes.size() - count(PlanStep.Kind.CREATE) - count(PlanStep.Kind.DELETE);
    }

    long count(PlanStep.Kind kind) {
        return changes.stream().filter(change -> change.kind() == kind).count();
    }
}
