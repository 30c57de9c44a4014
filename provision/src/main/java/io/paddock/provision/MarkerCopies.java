package io.paddock.provision;

import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Keeps a marker that is copied or restored from giving its source the znodes that were at the target before. */
final class MarkerCopies {
    private final NavigableMap<String, FetchedZnode> actual;
    private final Predicate<String> isCopied;
    private final Predicate<String> isOriginal;

    /**
     * Creates the guard for one copy.
     *
     * @param actual the znodes at the target
     * @param isCopied whether the copy contains one of them
     * @param isOriginal whether one of them is the very znode that was copied, as in a restore
     */
    MarkerCopies(NavigableMap<String, FetchedZnode> actual, Predicate<String> isCopied, Predicate<String> isOriginal) {
        this.actual = actual;
        this.isCopied = isCopied;
        this.isOriginal = isOriginal;
    }

    /** Returns the steps with the markers that fit the target. These follow the other writes, as in an apply. */
    List<PlanStep> limited(List<PlanStep> steps, List<String> warnings) {
        List<PlanStep> result = new ArrayList<>();
        List<PlanStep> markers = new ArrayList<>();
        Set<String> parents = steps.stream()
                .filter(step -> !step.path().equals("/"))
                .map(step -> ZnodePaths.parent(step.path()))
                .collect(Collectors.toSet());
        for (PlanStep step : steps) {
            Optional<PlanStep> fitted = marker(step)
                    .flatMap(marker -> fitted(step, marker, steps, warnings))
                    .map(marker -> new PlanStep(
                            step.kind(),
                            step.path(),
                            step.before(),
                            step.after().withContent(marker.content()),
                            step.isSecret()));
            if (fitted.isEmpty()) {
                result.add(step);
            } else if (!fitted.get().after().content().equals(step.before().content())) {
                (parents.contains(step.path()) ? result : markers).add(fitted.get());
            }
        }
        long writes = result.stream()
                .takeWhile(step -> step.kind() != PlanStep.Kind.DELETE)
                .count();
        result.addAll((int) writes, markers);
        return result;
    }

    private static Optional<Marker> marker(PlanStep step) {
        boolean isWrite = step.kind() == PlanStep.Kind.CREATE || step.kind() == PlanStep.Kind.SET;
        if (!isWrite || !step.path().endsWith("/" + Marker.NAME)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Marker.read(step.path(), step.after().content()));
        } catch (ShellFailure otherData) {
            return Optional.empty();
        }
    }

    /** Returns nothing if the marker can stay as and where it is. */
    private Optional<Marker> fitted(PlanStep step, Marker marker, List<PlanStep> steps, List<String> warnings) {
        String root = ZnodePaths.parent(step.path());
        Ownership stated = marker.ownership();
        Set<String> created = paths(steps, PlanStep.Kind.CREATE);
        if (created.contains(root)) {
            return stated.isPartial() ? Optional.of(marker.owning(stated)) : Optional.empty();
        }
        if (actual.containsKey(root) && isOriginal.test(root)) {
            boolean isAtHome =
                    marker.at().isEmpty() || root.equals("/") || marker.at().endsWith(root);
            if (isAtHome && !stated.isPartial()) {
                return Optional.empty();
            }
        }
        if (actual.containsKey(root) && !hasOthers(root, paths(steps, PlanStep.Kind.DELETE))) {
            return Optional.of(marker.owning(stated));
        }
        Ownership own = (stated.isPartial() ? stated : Ownership.NOTHING.after(root, below(root, steps)))
                .retaining(name -> {
                    String child = ZnodePaths.child(root, name);
                    return !name.equals(Marker.NAME)
                            && (created.contains(child) || (actual.containsKey(child) && isOriginal.test(child)));
                });
        if (!own.equals(stated)) {
            warnings.add(root + " may have znodes of others, so the source '" + marker.source()
                    + "' owns only those that are copied with its record");
        }
        return Optional.of(marker.owning(own));
    }

    private boolean hasOthers(String root, Set<String> deleted) {
        return actual.values().stream()
                .filter(znode -> !znode.isEphemeral() && !Marker.isWithinOne(znode.path()))
                .map(FetchedZnode::path)
                .anyMatch(path -> ZnodePaths.isWithin(root, path) && !isCopied.test(path) && !deleted.contains(path));
    }

    private static List<PlanStep> below(String root, List<PlanStep> steps) {
        return steps.stream()
                .filter(step -> ZnodePaths.isWithin(root, step.path()))
                .toList();
    }

    private static Set<String> paths(List<PlanStep> steps, PlanStep.Kind kind) {
        return steps.stream()
                .filter(step -> step.kind() == kind)
                .map(PlanStep::path)
                .collect(Collectors.toSet());
    }
}
