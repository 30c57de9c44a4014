package io.paddock.provision;

import io.paddock.provision.text.Quoting;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.data.Stat;

/**
 * Decides which znodes a source owns, and what it may do to the others.
 *
 * <p>A source owns a znode if the marker has the source's name, and states the whole subtree or the root's child that
 * contains the znode. It prunes only what it owns. Without a root, it also changes only what it owns.
 */
final class Claim {
    private final Scope scope;
    private final NavigableMap<String, FetchedZnode> actual;
    private final Optional<Marker> marker;
    private final DesiredTree desired;

    /** The roots of other sources below this one. */
    private final Set<String> otherRoots;

    /** The name of the owner, if that is another source. */
    private final Optional<String> rival;

    /** What the source owns before the changes of the plan, with what it takes over now. */
    private final Ownership ownership;

    /** The children that this ownership lists. */
    private final Set<String> listed;

    Claim(
            Scope scope,
            DesiredTree desired,
            NavigableMap<String, FetchedZnode> actual,
            Optional<Marker> marker,
            Markers markers) {
        this.scope = scope;
        this.desired = desired;
        this.actual = actual;
        this.marker = marker;
        this.otherRoots = rootsOfOthers(scope, actual);
        // Without a marker, the subtree belongs to the owner of the surrounding one, unless it does not exist yet.
        boolean exists = actual.containsKey(scope.root());
        Optional<Marker> nearest = marker.or(() -> markers.markerAbove().filter(above -> exists));
        this.rival = nearest.isPresent()
                ? nearest.filter(found -> !found.isOf(scope)).map(Marker::source)
                : markers.ownerAbove().filter(above -> exists);
        boolean takesAll = scope.isAdopting() || scope.isDeclared() || (marker.isEmpty() && describesSubtree());
        this.ownership =
                hasRoot(scope) && takesAll ? Ownership.whole(scope.root()) : withoutAdoption(scope, actual, marker);
        this.listed = Set.copyOf(ownership.children());
    }

    /** Returns the roots of subtrees below that of a scope that other sources own. */
    static Set<String> rootsOfOthers(Scope scope, Map<String, FetchedZnode> actual) {
        return actual.keySet().stream()
                .filter(path -> ZnodePaths.name(path).equals(Marker.NAME) && !path.equals(scope.marker()))
                .filter(path -> !path.equals(scope.usualMarker()))
                .map(ZnodePaths::parent)
                .collect(Collectors.toSet());
    }

    private static boolean hasRoot(Scope scope) {
        return scope.rootChoice() == Scope.RootChoice.NAMED;
    }

    /**
     * Returns whether the source has every znode of the subtree, as an export does. It must also leave their data as it
     * is, unless the user has asked for a subtree that equals the source.
     */
    private boolean describesSubtree() {
        int unread = 1;
        for (FetchedZnode znode : actual.values()) {
            Desired wanted = desired.znodes().get(ZnodePaths.relative(scope.root(), znode.path()));
            if (wanted == null
                    || (!scope.isPruning()
                            && wanted.isContentGiven()
                            && !wanted.content().equals(znode.content()))) {
                return false;
            }
            unread += znode.stat().getNumChildren() - 1;
        }
        // No plan reads /zookeeper.
        return unread == (scope.serverRoot().equals("/") ? 1 : 0);
    }

    /** Returns what the source owns unless it takes the subtree over. */
    static Ownership withoutAdoption(Scope scope, Map<String, FetchedZnode> actual, Optional<Marker> marker) {
        if (hasRoot(scope) && marker.isEmpty() && !hasChildren(scope, actual)) {
            return Ownership.whole(scope.root());
        }
        return marker.filter(found -> found.isOf(scope))
                .map(found -> inForce(scope, actual, found))
                .orElse(Ownership.NOTHING);
    }

    /** Protected subtrees are not read, and a continuous mirror reads only what has changed. */
    private static boolean hasChildren(Scope scope, Map<String, FetchedZnode> actual) {
        FetchedZnode root = actual.get(scope.root());
        int count = root == null ? 0 : root.stat().getNumChildren();
        if (count == 1 && scope.serverRoot().equals("/")) {
            // That child may be /zookeeper.
            return actual.size() > 1 || !scope.protectedPaths().isEmpty();
        }
        return count > 0;
    }

    /** Returns what a marker states, without the znodes that its source cannot have meant. */
    static Ownership inForce(Scope scope, Map<String, FetchedZnode> actual, Marker marker) {
        Stat written = actual.getOrDefault(scope.usualMarker(), actual.get(scope.marker()))
                .stat();
        // The copy of a whole subtree begins with its marker. Older znodes were there before the copy.
        boolean isCopy = !marker.at().isEmpty() && !marker.at().equals(scope.serverRoot());
        if (isCopy
                && actual.values().stream()
                        .filter(znode -> !znode.isEphemeral() && !znode.path().equals(scope.root()))
                        .filter(znode -> !Marker.isWithinOne(znode.path()))
                        .anyMatch(znode -> znode.stat().getCzxid() < written.getMzxid())) {
            return Ownership.NOTHING;
        }
        if (scope.root().equals("/") && marker.ownership().equals(Ownership.UNSTATED)) {
            // The root may have been forgotten. Only the transaction that created the marker proves anything.
            return Ownership.NOTHING.after(
                    "/",
                    actual.values().stream()
                            .filter(znode -> znode.stat().getCzxid() == written.getCzxid())
                            .filter(znode -> !Marker.isWithinOne(znode.path()))
                            .map(znode -> PlanStep.creating(znode.path(), State.of(znode)))
                            .toList());
        }
        // A source writes its marker last, so another program has created a younger child.
        return marker.ownership().retaining(name -> {
            FetchedZnode child = actual.get(ZnodePaths.child(scope.root(), name));
            return child == null || child.stat().getCzxid() <= written.getMzxid();
        });
    }

    /** Returns whether the source owns a znode in its subtree. A child of the root that is missing has no other owner. */
    boolean owns(String path) {
        if (path.equals(scope.root())) {
            return !ownership.isPartial();
        }
        String child = Ownership.childOf(scope.root(), path);
        if (!actual.containsKey(ZnodePaths.child(scope.root(), child))) {
            return true;
        }
        // The owner of the whole tree may have forgotten the root of another subtree.
        return ownership.isPartial()
                ? listed.contains(child)
                : hasRoot(scope) || desired.znodes().containsKey(child);
    }

    /** Returns what the source owns after these changes. */
    Ownership after(List<PlanStep> changes) {
        return ownership.after(scope.root(), changes);
    }

    boolean hasOtherOwner() {
        return rival.isPresent();
    }

    /**
     * Fails if the source may not make these changes. Otherwise returns the warnings on ownership.
     *
     * @param kept the subtrees that no plan of this source prunes
     */
    List<String> check(List<PlanStep> changes, Set<String> kept) {
        List<String> warnings = checkOtherOwners(changes, kept);
        List<String> doomed = changes.stream()
                .filter(step -> step.kind() == PlanStep.Kind.DELETE && !owns(step.path()))
                .map(PlanStep::path)
                .sorted(ZnodePaths.ORDER)
                .toList();
        if (!doomed.isEmpty()) {
            throw notPrunable("--prune would remove " + doomed.size() + " znodes such as " + doomed.get(0));
        }
        for (PlanStep step : hasRoot(scope) ? List.<PlanStep>of() : changes) {
            if (!owns(step.path())) {
                throw withoutRoot("the source would write " + step.path() + ", which it does not own");
            }
        }
        // Only a chroot or the source's own record shows that the user means the top of the tree.
        boolean isFirst = marker.isEmpty() || (scope.isAdopting() && hasOtherOwner());
        if (!hasRoot(scope) && scope.chroot().isEmpty() && isFirst) {
            throw withoutRoot("the source would go to /");
        }
        return warnings;
    }

    private ShellFailure notPrunable(String removal) {
        if (!hasRoot(scope)) {
            return withoutRoot(removal);
        }
        return ShellFailure.refused(
                marker.isEmpty()
                        ? scope.root() + " is not owned by a source yet: " + removal + "; --adopt takes it over"
                        : "The source '" + scope.source() + "' does not own all of " + scope.root() + ": " + removal
                                + "; --protect keeps them, and --adopt takes them over");
    }

    private static ShellFailure withoutRoot(String harm) {
        return ShellFailure.refused(
                "--root is missing: " + harm + "; name the subtree of the source with --root, even if it is /");
    }

    private List<String> checkOtherOwners(List<PlanStep> changes, Set<String> kept) {
        Optional<String> intrusion = otherRoots.isEmpty() ? Optional.empty() : intrusion(changes);
        if (scope.isAdopting()) {
            return Stream.concat(
                            adoption(changes, kept).stream(),
                            intrusion.map(text -> text + "; --adopt changes it").stream())
                    .toList();
        }
        if (rival.isPresent()) {
            String sentence = ownedByAnother(rival.get());
            if (changes.isEmpty() && !scope.isDeclared()) {
                return scope.origin().isKnown() ? List.of("the next change will fail: " + sentence) : List.of();
            }
            throw ShellFailure.refused(sentence);
        }
        if (intrusion.isPresent()) {
            throw ShellFailure.refused(intrusion.get() + "; --adopt changes it anyway");
        }
        if (!scope.isDeclared()) {
            return partialStart().stream().toList();
        }
        List<String> others = others(changes, kept);
        if (!others.isEmpty()) {
            throw ShellFailure.refused("A declared source owns its whole root, but " + scope.root() + " has "
                    + counted(others) + "; review a plan with --adopt, and apply it once");
        }
        return List.of();
    }

    private Optional<String> intrusion(List<PlanStep> changes) {
        for (PlanStep change : changes) {
            Optional<String> root = ZnodePaths.innermost(otherRoots, change.path());
            if (root.isPresent()) {
                return Optional.of(change.path() + " is inside " + root.get() + ", which another source owns");
            }
        }
        return Optional.empty();
    }

    private String ownedByAnother(String owner) {
        String sentence = scope.root() + " is owned by the source '" + owner + "', "
                + (scope.origin().isAnonymous()
                        ? "and a pipe has no name of its own; "
                        : "not by '" + scope.source() + "'; ");
        if (marker.isEmpty()) {
            return sentence + "--adopt takes it over";
        }
        String name = Quoting.quoted(owner);
        return sentence + "if that is this source, "
                + (scope.declaration().name().isEmpty()
                        ? "add --source " + name
                        : "apply it once with --rename-from " + name + ", which adopts nothing")
                + "; otherwise --adopt takes it over";
    }

    private Optional<String> adoption(List<PlanStep> changes, Set<String> kept) {
        List<String> others = hasRoot(scope) ? others(changes, kept) : List.of();
        if (rival.isEmpty() && others.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("the source '" + scope.source() + "' adopts " + scope.root()
                + rival.map(owner -> " from '" + owner + "'").orElse("")
                + (others.isEmpty()
                        ? ""
                        : ", with " + counted(others) + "; from then on, --prune deletes what the source lacks"));
    }

    /** An undeclared source does not own what it finds, which shows only when it first has to delete something. */
    private Optional<String> partialStart() {
        if (marker.isPresent() || !scope.origin().isKnown() || !hasRoot(scope) || !ownership.isPartial()) {
            return Optional.empty();
        }
        return actual.keySet().stream()
                .filter(path -> !path.equals(scope.root())
                        && desired.znodes().containsKey(ZnodePaths.relative(scope.root(), path)))
                .findFirst()
                .map(path -> "the source will not own the znodes that exist already, such as " + path
                        + ", so --prune cannot delete them later; to own them, add --adopt or declare the source");
    }

    /** Returns the znodes that the source does not own yet, and that it lacks or would change. */
    private List<String> others(List<PlanStep> changes, Set<String> kept) {
        Ownership before = withoutAdoption(scope, actual, marker);
        if (!before.isPartial() && marker.isPresent()) {
            return new ArrayList<>();
        }
        if (actual.isEmpty()) {
            return new ArrayList<>();
        }
        Set<String> changed =
                changes.stream().filter(this::isOverwriting).map(PlanStep::path).collect(Collectors.toSet());
        Set<String> own = Set.copyOf(before.children());
        Set<String> aboveKept = ZnodePaths.withThoseAbove(kept);
        List<String> others = new ArrayList<>();
        for (FetchedZnode znode : actual.values()) {
            String path = znode.path();
            boolean isLacking = !desired.znodes().containsKey(ZnodePaths.relative(scope.root(), path));
            boolean isCounted = !znode.isEphemeral() && !path.equals(scope.marker()) && !Marker.isWithinOne(path);
            if (isCounted
                    && (changed.contains(path) || (isLacking && !aboveKept.contains(path)))
                    && ZnodePaths.innermost(kept, path).isEmpty()) {
                others.add(path);
            }
        }
        scope.protectedPaths().stream().filter(this::isUnread).forEach(others::add);
        others.removeIf(path -> own.contains(Ownership.childOf(scope.root(), path)));
        return others;
    }

    /** An administrator may prepare the root, so only its data counts, and only before it has an owner. */
    private boolean isOverwriting(PlanStep step) {
        if (step.path().equals(scope.root())) {
            return marker.isEmpty()
                    && step.kind() == PlanStep.Kind.SET
                    && step.before().content().size() > 0;
        }
        return step.kind() == PlanStep.Kind.SET || step.kind() == PlanStep.Kind.SET_ACL;
    }

    /** A plan does not read a protected subtree, but a later one without that protection would prune it. */
    private boolean isUnread(String path) {
        if (!ZnodePaths.isWithin(scope.root(), path) || path.equals(scope.root()) || path.equals("/zookeeper")) {
            return false;
        }
        FetchedZnode parent = actual.get(ZnodePaths.parent(path));
        if (parent == null) {
            return false;
        }
        long read = actual.keySet().stream()
                .filter(other -> !other.equals("/") && ZnodePaths.parent(other).equals(parent.path()))
                .count();
        int reserved = parent.path().equals("/") && scope.chroot().isEmpty() ? 1 : 0;
        return parent.stat().getNumChildren() > read + reserved;
    }

    private static String counted(List<String> others) {
        return others.size() == 1
                ? "a znode that the source lacks or would change, " + others.get(0)
                : others.size() + " znodes that the source lacks or would change, such as " + others.get(0);
    }
}
