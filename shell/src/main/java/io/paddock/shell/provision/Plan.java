package io.paddock.shell.provision;

import io.paddock.shell.tree.FetchedZnode;
import java.util.List;
import java.util.NavigableMap;

/**
 * The changes that make a subtree match a source, in a stable order: by path, with deletions at the end.
 *
 * @param root the znode at which the source is applied
 * @param changes the steps, by path
 * @param extra the znodes that are not in the source and remain
 * @param actual the current znodes
 * @param secrets the znodes whose data must not be printed in future, by path below the root
 * @param isMarkerStale whether the marker changes, even if nothing else does
 */
public record Plan(
        String root,
        List<PlanStep> changes,
        List<String> extra,
        NavigableMap<String, FetchedZnode> actual,
        List<String> secrets,
        boolean isMarkerStale) {
    /** Copies the lists. */
    public Plan {
        changes = List.copyOf(changes);
        extra = List.copyOf(extra);
        secrets = List.copyOf(secrets);
    }

    /** Returns whether there are no changes. */
    public boolean isEmpty() {
        return changes.isEmpty();
    }

    /** Returns a copy with another list of znodes that remain. */
    public Plan withExtra(List<String> other) {
        return new Plan(root, changes, other, actual, secrets, isMarkerStale);
    }

    long count(PlanStep.Kind kind) {
        return changes.stream().filter(change -> change.kind() == kind).count();
    }
}
