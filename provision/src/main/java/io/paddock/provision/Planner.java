package io.paddock.provision;

import io.paddock.provision.text.Quoting;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.HiddenAcl;
import io.paddock.provision.tree.Tree;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.jspecify.annotations.Nullable;

/** Compares a source with the current znodes. Changes nothing. */
public final class Planner {
    private static final Comparator<ACL> ACL_ORDER = Comparator.comparing(
                    (ACL acl) -> acl.getId().getScheme())
            .thenComparing(acl -> acl.getId().getId())
            .thenComparingInt(ACL::getPerms);

    private final Scope scope;
    private final boolean raisesAtOnce;

    /** Creates a planner that relies on no feature of Paddock. */
    public Planner(Scope scope) {
        this(scope, false);
    }

    /** Creates a planner for the server of this tree. */
    public Planner(Scope scope, Tree target) throws KeeperException, InterruptedException {
        this(scope, target.raisesSequences());
    }

    private Planner(Scope scope, boolean raisesAtOnce) {
        this.scope = scope;
        this.raisesAtOnce = raisesAtOnce;
    }

    boolean raisesAtOnce() {
        return raisesAtOnce;
    }

    /** Returns the current znodes below the root, without protected ones, and the marker. */
    public NavigableMap<String, FetchedZnode> read(Tree tree, IntConsumer progress)
            throws KeeperException, InterruptedException {
        if (scope.isProtected(scope.root())) {
            throw ShellFailure.refused(scope.root() + " is protected");
        }
        Tree.Reader reader = tree.reader(path -> !scope.isProtected(path), progress);
        NavigableMap<String, FetchedZnode> actual = reader.readSubtrees(List.of(scope.root()));
        if (scope.hasMarkerOutside()) {
            actual.putAll(reader.readEach(List.of(scope.marker())));
        }
        return actual;
    }

    /**
     * Returns the current znodes that a plan for a part of the source depends on: those at the given paths, their
     * markers, and the subtrees that the plan may delete.
     *
     * @param part the paths below the root; with each path, all those above it
     * @param desired what the source has at these paths
     */
    public NavigableMap<String, FetchedZnode> read(Tree tree, Collection<String> part, DesiredTree desired)
            throws KeeperException, InterruptedException {
        Tree.Reader reader = tree.reader(path -> !scope.isProtected(path), count -> {});
        NavigableMap<String, FetchedZnode> actual = reader.readEach(part.stream()
                .map(path -> ZnodePaths.under(scope.root(), path))
                .filter(path -> !scope.isProtected(path))
                .toList());
        Set<String> markers = new TreeSet<>(List.of(scope.marker()));
        Set<String> doomed = new TreeSet<>();
        for (String path : actual.keySet()) {
            if (!scope.isPruning() || desired.znodes().containsKey(ZnodePaths.relative(scope.root(), path))) {
                markers.add(ZnodePaths.child(path, Marker.NAME));
            } else if (ZnodePaths.innermost(doomed, path).isEmpty()) {
                doomed.add(path);
            }
        }
        markers.removeIf(scope::isProtected);
        actual.putAll(reader.readEach(markers));
        actual.putAll(reader.readSubtrees(doomed));
        return actual;
    }

    /** Returns the markers in the subtree, above it, and at the path of the scope. */
    public Markers markers(Tree tree, NavigableMap<String, FetchedZnode> actual)
            throws KeeperException, InterruptedException {
        Markers markers = Markers.of(actual.values()).andAbove(tree, scope.root());
        return actual.containsKey(scope.marker()) ? markers.and(actual.get(scope.marker())) : markers;
    }

    /** Returns the source that owns the subtree, according to its marker. */
    public Optional<String> owner(NavigableMap<String, FetchedZnode> actual) {
        return marker(actual).map(Marker::source);
    }

    /**
     * Returns the plan that makes the znodes match the source. Fails if it changes what the source must not.
     *
     * @param desired the source
     * @param actual the current znodes
     * @param markers the markers in the subtree and above
     */
    public Plan plan(DesiredTree desired, NavigableMap<String, FetchedZnode> actual, Markers markers) {
        List<String> warnings = new ArrayList<>();
        List<PlanStep> changes = completed(writes(desired, actual, markers), desired, actual, warnings);
        Set<String> kept = recordedOutside(desired, actual, warnings);
        kept.addAll(Claim.rootsOfOthers(scope, actual));
        List<String> extra = extra(desired, actual, kept);
        checkHiddenMarker(actual, markers, warnings);
        warnings.addAll(OwnFiles.warnings(actual.values()));
        Claim claim = new Claim(scope, desired, actual, marker(actual), markers);
        PlanSlips.refuseEmptyVariables(scope.root(), desired, changes);
        boolean isRemoving = scope.isPruning() && !extra.isEmpty();
        if (isRemoving) {
            desired.requireContentToPrune();
            changes.addAll(removals(extra, actual, markers));
        } else {
            changes.addAll(removals(takeSurplusElements(extra, desired), actual, markers));
        }
        if (changes.stream()
                .anyMatch(step -> step.kind() == PlanStep.Kind.SET || step.kind() == PlanStep.Kind.SET_ACL)) {
            desired.requireContentToChange();
        }
        if (!scope.source().equals(Scope.NO_OWNER)) {
            warnings.addAll(0, claim.check(changes, kept));
        }
        if (isRemoving) {
            PlanSlips.refuseMisplacedProtection(scope, extra);
        }
        for (String path : isRemoving ? List.<String>of() : extra) {
            if (desired.subtreeAcl(ZnodePaths.relative(scope.root(), path)).isPresent()) {
                warnings.add(path + " is not in the source, so $subtreeAcl does not apply to it");
            }
        }
        List<String> secrets = secretsFromThenOn(desired, actual, changes);
        Ownership ownership = claim.after(changes);
        boolean isMarkerStale = (scope.isAdopting() || !claim.hasOtherOwner()) && !isMarked(actual, secrets, ownership);
        return new Plan(
                scope.root(),
                changes,
                isRemoving ? List.of() : extra,
                extra.stream().allMatch(claim::owns),
                actual,
                secrets,
                isMarkerStale,
                warnings,
                ownership);
    }

    /** Removes the remains of longer lists from {@code extra}, and returns them. */
    private List<String> takeSurplusElements(List<String> extra, DesiredTree desired) {
        List<String> surplus = extra.stream()
                .filter(path -> desired.isInElement(ZnodePaths.relative(scope.root(), path)))
                .toList();
        if (!surplus.isEmpty()) {
            desired.requireContentToPrune();
            extra.removeAll(Set.copyOf(surplus));
        }
        return surplus;
    }

    /**
     * Returns the plan that changes only the owner's name in the marker.
     *
     * @param earlier the present owner, as messages name it
     */
    public Plan renaming(String earlier, NavigableMap<String, FetchedZnode> actual) {
        Marker marker = marker(actual)
                .orElseThrow(
                        () -> ShellFailure.refused(scope.root() + " has no owner to rename; leave out --rename-from"));
        String owner = marker.source();
        if (marker.isOf(scope)) {
            // A pipeline that keeps the option must not succeed without applying anything.
            throw ShellFailure.refused(
                    "The source '" + scope.source() + "' owns " + scope.root() + " already; leave out --rename-from");
        }
        if (!earlier.equals(owner)) {
            throw ShellFailure.refused(scope.root() + " is owned by the source '" + owner + "', not by '" + earlier
                    + "'; nothing was changed");
        }
        String note = "this renames the owner of " + scope.root() + " from '" + owner + "' to '" + scope.source()
                + "', and changes only its record; for the znodes, apply again without --rename-from";
        return new Plan(
                scope.root(),
                List.of(),
                List.of(),
                true,
                actual,
                marker.secrets(),
                true,
                List.of(note),
                Claim.inForce(scope, actual, marker));
    }

    /** Returns in words how the overlays differ from those of this source's last apply, if they do. */
    public Optional<String> changedOverlays(NavigableMap<String, FetchedZnode> actual) {
        return marker(actual)
                .filter(marker -> marker.isOf(scope))
                .flatMap(marker -> scope.origin().changeFrom(marker.origin()))
                .map(change -> scope.root() + " " + change);
    }

    /** Returns the plan for a copy that nobody owns. It deletes nothing, and replaces no ACL that protects anything. */
    public Plan copy(DesiredTree desired, NavigableMap<String, FetchedZnode> actual) {
        List<PlanStep> all = new ArrayList<>();
        Map<String, FetchedZnode> present = new HashMap<>(actual);
        desired.znodes().forEach((relative, znode) -> {
            String path = ZnodePaths.under(scope.root(), relative);
            FetchedZnode there = present.get(path);
            check(path, znode, there);
            add(all, znode, false, path, there);
        });
        List<PlanStep> writes = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        for (PlanStep step : all) {
            if (step.kind() == PlanStep.Kind.SET_ACL && !step.before().acl().equals(ZooDefs.Ids.OPEN_ACL_UNSAFE)) {
                if (PublicPlan.isProtected(step.after()) && !PublicPlan.isProtected(step.before())) {
                    throw ShellFailure.refused(step.path() + " would keep its own ACL, which lets everybody read the"
                            + " protected data; change that ACL first, or allow this with --open");
                }
                warnings.add(step.path() + " exists and keeps its own ACL");
            } else {
                writes.add(step);
            }
        }
        MarkerCopies markers = new MarkerCopies(
                actual, path -> desired.znodes().containsKey(ZnodePaths.relative(scope.root(), path)), path -> false);
        List<PlanStep> changes = markers.limited(completed(writes, desired, actual, warnings), warnings);
        return new Plan(scope.root(), changes, List.of(), actual, desired.secrets(), warnings);
    }

    /** Returns the plan that brings back an earlier state, whoever owns the subtree. Markers count as ordinary znodes. */
    public Plan restoration(DesiredTree earlier, NavigableMap<String, FetchedZnode> actual, Markers markers) {
        List<PlanStep> writes = new ArrayList<>();
        earlier.znodes().forEach((relative, znode) -> {
            String path = ZnodePaths.under(scope.root(), relative);
            check(path, znode, actual.get(path));
            add(writes, znode, markers.isSecret(path), path, actual.get(path));
        });
        List<String> warnings = new ArrayList<>();
        List<PlanStep> changes = completed(writes, earlier, actual, warnings);
        Set<String> inUse = ZnodePaths.withThoseAbove(actual.values().stream()
                .filter(FetchedZnode::isEphemeral)
                .map(FetchedZnode::path)
                .toList());
        List<String> newer = actual.keySet().stream()
                .filter(path ->
                        !inUse.contains(path) && !earlier.znodes().containsKey(ZnodePaths.relative(scope.root(), path)))
                .toList();
        if (scope.isPruning()) {
            changes.addAll(removals(newer, actual, markers));
        }
        return new Plan(scope.root(), changes, scope.isPruning() ? List.of() : newer, actual, List.of(), warnings);
    }

    /** Adds the sequence numbers to the writes, and warns of kinds that they cannot change. */
    private List<PlanStep> completed(
            List<PlanStep> writes, DesiredTree desired, Map<String, FetchedZnode> actual, List<String> warnings) {
        Map<String, Integer> numbers = new LinkedHashMap<>();
        Map<String, FetchedZnode> present = new HashMap<>(actual);
        desired.znodes().forEach((relative, znode) -> {
            String path = ZnodePaths.under(scope.root(), relative);
            if (znode.sequence() != Sequences.NOT_GIVEN) {
                numbers.put(path, znode.sequence());
            }
            FetchedZnode there = znode.kind().isKnown() ? present.get(path) : null;
            if (there != null && there.kind().isKnown() && !there.kind().equals(znode.kind())) {
                warnings.add(
                        path + " exists and keeps the kind '" + there.kind().text() + "'; delete it first to get '"
                                + znode.kind().text() + "'");
            }
        });
        return Sequences.added(writes, numbers, present, raisesAtOnce, warnings);
    }

    /**
     * Returns the differences in data and ACLs, whoever owns them. As in every source, ephemerals and markers do not
     * count.
     */
    public Plan differences(DesiredTree desired, NavigableMap<String, FetchedZnode> actual, Markers markers) {
        NavigableMap<String, FetchedZnode> lasting = new TreeMap<>(actual);
        lasting.values().removeIf(znode -> znode.isEphemeral() || Marker.isWithinOne(znode.path()));
        lasting.remove(scope.marker());
        List<PlanStep> changes = writes(desired, lasting, markers);
        Set<String> wanted = new HashSet<>(desired.znodes().keySet());
        List<String> extra = lasting.keySet().stream()
                .filter(path -> !wanted.contains(ZnodePaths.relative(scope.root(), path)))
                .toList();
        changes.addAll(removals(extra, lasting, markers));
        return new Plan(scope.root(), changes, List.of(), actual, List.of(), List.of());
    }

    private List<PlanStep> writes(DesiredTree desired, NavigableMap<String, FetchedZnode> actual, Markers markers) {
        List<PlanStep> changes = new ArrayList<>();
        // A look-up in the sorted map would compare many long paths.
        Map<String, FetchedZnode> present = new HashMap<>(actual);
        for (Map.Entry<String, Desired> entry : desired.znodes().entrySet()) {
            String path = ZnodePaths.under(scope.root(), entry.getKey());
            if (path.equals(scope.usualMarker())) {
                throw SourceNode.failure(entry.getValue().where(), path + " is reserved for the marker of the owner");
            }
            FetchedZnode there = present.get(path);
            check(path, entry.getValue(), there);
            add(changes, entry.getValue(), markers.isSecret(path), path, there);
        }
        return changes;
    }

    private static List<PlanStep> removals(
            List<String> paths, NavigableMap<String, FetchedZnode> actual, Markers markers) {
        return paths.stream()
                .sorted(ZnodePaths.ORDER.reversed())
                .map(path -> new PlanStep(
                        PlanStep.Kind.DELETE,
                        path,
                        State.of(actual.get(path)),
                        State.ABSENT,
                        markers.isSecret(path)
                                || OwnFiles.isOne(actual.get(path).content())))
                .toList();
    }

    /** Returns the secrets of the source, and earlier ones that remain and that the source does not mention. */
    private List<String> secretsFromThenOn(
            DesiredTree desired, NavigableMap<String, FetchedZnode> actual, List<PlanStep> changes) {
        NavigableSet<String> secrets = new TreeSet<>(desired.secrets());
        Set<String> removed = changes.stream()
                .filter(change -> change.kind() == PlanStep.Kind.DELETE)
                .map(change -> ZnodePaths.relative(scope.root(), change.path()))
                .collect(Collectors.toSet());
        marker(actual).map(Marker::secrets).orElse(List.of()).stream()
                .filter(path -> !removed.contains(path) && !desired.hasDataOf(path))
                .forEach(secrets::add);
        return List.copyOf(secrets);
    }

    private boolean isMarked(NavigableMap<String, FetchedZnode> actual, List<String> secrets, Ownership ownership) {
        return actual.containsKey(scope.marker())
                && !(scope.hasMarkerOutside() && actual.containsKey(scope.usualMarker()))
                && marker(actual)
                        .filter(marker -> marker.isOf(scope)
                                && marker.secrets().equals(secrets)
                                && marker.ownership().equals(ownership))
                        .isPresent();
    }

    /** Returns what the owner of the subtree may prune. */
    Optional<Ownership> ownership(NavigableMap<String, FetchedZnode> actual) {
        return marker(actual).map(marker -> Claim.inForce(scope, actual, marker));
    }

    /** A marker in the subtree counts until a plan moves it outside. */
    public Optional<Marker> marker(NavigableMap<String, FetchedZnode> actual) {
        FetchedZnode znode = actual.getOrDefault(scope.usualMarker(), actual.get(scope.marker()));
        FetchedZnode own = actual.get(scope.marker());
        String root = own == null
                ? scope.root()
                : Marker.read(own.path(), own.content()).rootAt(own.path());
        if (!root.equals(scope.root())) {
            throw ShellFailure.refused(
                    scope.marker() + " is the record of " + root + "; choose another path with --record");
        }
        return Optional.ofNullable(znode).map(found -> Marker.read(found.path(), found.content()));
    }

    private void check(String path, Desired desired, @Nullable FetchedZnode there) {
        if (scope.isProtected(path) && !path.equals("/")) {
            throw SourceNode.failure(desired.where(), path + " is protected");
        }

        if (desired.content().size() > scope.dataBytesMax()) {
            throw SourceNode.failure(
                    desired.where(),
                    path + " would have " + desired.content().size() + " bytes; at most " + scope.dataBytesMax()
                            + " are allowed");
        }
        if (there != null && there.isEphemeral()) {
            throw SourceNode.failure(desired.where(), path + " is ephemeral: it belongs to a session");
        }
    }

    private void add(
            List<PlanStep> changes, Desired desired, boolean isKnownSecret, String path, FetchedZnode actualOrNull) {
        boolean isSecret =
                desired.isSecret() || isKnownSecret || (actualOrNull != null && OwnFiles.isOne(actualOrNull.content()));
        List<ACL> acl = desired.isAclGiven() ? resolve(desired) : ZooDefs.Ids.OPEN_ACL_UNSAFE;
        if (actualOrNull == null) {
            changes.add(new PlanStep(
                    PlanStep.Kind.CREATE,
                    path,
                    State.ABSENT,
                    State.wanted(desired.content(), acl).withKind(desired.kind()),
                    isSecret));
            return;
        }
        State before = State.of(actualOrNull);
        Content content = desired.isContentGiven() ? desired.content() : before.content();
        if (!content.equals(before.content())) {
            changes.add(new PlanStep(PlanStep.Kind.SET, path, before, State.wanted(content, before.acl()), isSecret));
        }
        if (desired.isAclGiven() && !isSame(acl, before.acl())) {
            changes.add(new PlanStep(PlanStep.Kind.SET_ACL, path, before, State.wanted(content, acl), isSecret));
        }
    }

    /** A review may know neither the present hashes nor that of the user who will apply the plan. */
    private boolean isSame(List<ACL> wanted, List<ACL> present) {
        if (HiddenAcl.isHidden(present)) {
            return sorted(HiddenAcl.hide(wanted)).equals(sorted(present));
        }
        return wanted.equals(present)
                || sorted(HiddenAcl.hideLike(wanted, scope.identities()))
                        .equals(sorted(HiddenAcl.hideLike(present, scope.identities())));
    }

    /** Replaces {@code auth} by this client's identities, as the server does when it stores an ACL. */
    List<ACL> resolve(Desired desired) {
        List<ACL> resolved = new ArrayList<>();
        for (ACL entry : desired.acl()) {
            if (!entry.getId().getScheme().equals("auth")) {
                resolved.add(entry);
            } else if (scope.identities().isEmpty()) {
                throw SourceNode.failure(
                        desired.where(),
                        "the ACL uses the scheme auth, but this session has no digest identity (--auth);"
                                + " name any other identity in full, as in x509:CN=shop:cdrwa");
            } else {
                for (Id identity : scope.identities()) {
                    resolved.add(new ACL(entry.getPerms(), identity));
                }
            }
        }
        return resolved;
    }

    private static List<ACL> sorted(List<ACL> acl) {
        return acl.stream().distinct().sorted(ACL_ORDER).toList();
    }

    /** Returns the markers that other sources keep outside their subtrees, and those of the subtrees that are in this one. */
    private Set<String> recordedOutside(DesiredTree desired, Map<String, FetchedZnode> actual, List<String> warnings) {
        Set<String> kept = new HashSet<>();
        actual.forEach((path, znode) -> Marker.outside(znode).ifPresent(marker -> {
            // A mirror or an export of the whole tree contains such a marker as its own data.
            if (path.equals(scope.marker()) || desired.znodes().containsKey(ZnodePaths.relative(scope.root(), path))) {
                return;
            }
            boolean isBelow =
                    actual.containsKey(marker.root()) && !marker.root().equals(scope.root());
            String owned = isBelow ? marker.root() : path;
            kept.addAll(List.of(path, owned));
            if (scope.isPruning()) {
                warnings.add(owned + " stays, because the source '" + marker.source() + "' owns it; delete "
                        + Quoting.quoted(path) + " to end that");
            }
        }));
        return kept;
    }

    /** The owner of the surrounding subtree learns of this one only from a marker that it reads. */
    private void checkHiddenMarker(Map<String, FetchedZnode> actual, Markers markers, List<String> warnings) {
        Optional<String> above = markers.rootAbove()
                .filter(root -> !actual.containsKey(scope.marker()) && !ZnodePaths.isWithin(root, scope.marker()));
        if (above.isEmpty()) {
            return;
        }
        String danger = "source that owns " + above.get() + " would prune " + scope.root() + "; keep the record below "
                + above.get() + ", or give that source --protect";
        if (!scope.isAdopting()) {
            throw ShellFailure.refused("The " + danger + ", and apply this one once with --adopt");
        }
        warnings.add("the " + danger);
    }

    /** Returns the znodes that are not in the source, without those that the source must not delete. */
    private List<String> extra(
            DesiredTree desired, NavigableMap<String, FetchedZnode> actual, Set<String> rootsOfOthers) {
        List<String> kept = new ArrayList<>();
        actual.values().stream().filter(FetchedZnode::isEphemeral).forEach(znode -> kept.add(znode.path()));
        kept.addAll(rootsOfOthers);
        kept.addAll(scope.protectedPaths());
        Set<String> aboveKept = ZnodePaths.withThoseAbove(kept);
        Set<String> wanted = new HashSet<>(desired.znodes().keySet());
        List<String> extra = new ArrayList<>();
        for (String path : actual.keySet()) {
            if (path.equals(scope.marker())
                    || ZnodePaths.isWithin(scope.usualMarker(), path)
                    || wanted.contains(ZnodePaths.relative(scope.root(), path))) {
                continue;
            }
            boolean isOthers = ZnodePaths.innermost(rootsOfOthers, path).isPresent();
            if (!isOthers && !aboveKept.contains(path) && !path.equals(scope.root())) {
                extra.add(path);
            }
        }
        return extra;
    }
}
