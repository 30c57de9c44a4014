package io.paddock.provision;

import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.Tree;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zookeeper.KeeperException;

/**
 * Plans how to undo what an apply has written, and nothing else. Used once.
 *
 * <p>If a znode has changed since a complete apply, the user decides. An incomplete apply has left a state that nobody
 * wanted, often because of that very change, so its rollback keeps the change and undoes the rest.
 *
 * <p>Another client may have set the very ACL that the apply wanted, to close a znode on purpose. So an ACL is only
 * opened again if the file shows that the apply has written it, and that nobody has written it since.
 */
public final class Rollback {
    private final SourceNode backup;
    private final Journal journal;
    private final String root;
    private final List<Undo> entries;

    /** The znodes whose ACLs the server has rejected. If there is one, the server has answered every request. */
    private final Set<String> rejectedAcls;

    private final Set<RollbackFile.Option> options;
    private final List<String> warnings = new ArrayList<>();

    /**
     * The result.
     *
     * @param scope names the source that owns the subtree afterwards
     * @param isMarking whether the marker is written
     */
    public record Planned(Scope scope, Plan plan, boolean isMarking) {}

    /** Reads a rollback file. */
    public Rollback(Path file, Set<RollbackFile.Option> options) {
        List<Undo> changes = new ArrayList<>();
        this.backup = RollbackFile.read(file, entry -> changes.add(RollbackFile.parse(entry)));
        this.journal = Journal.read(backup);
        this.root = RollbackFile.field(backup, "root").text();
        var _ = RollbackFile.field(backup, "changes");
        this.entries = changes.stream()
                .sorted(Comparator.comparing(Undo::path, ZnodePaths.ORDER))
                .toList();
        this.rejectedAcls = Set.copyOf(backup.textsOf(RollbackFile.REJECTED_ACLS));
        this.options = options;
    }

    /** Returns the ensemble of the apply. */
    public Binding binding() {
        return new Binding(backup);
    }

    /** Returns the root of the subtree. */
    public String root() {
        return root;
    }

    /** Returns a scope with the marker of the apply, and without the subtrees that the apply did not read. */
    public Scope asApplied(Scope usual) {
        String marker = backup.textOf("record");
        return (marker.isEmpty() ? usual : usual.withMarker(marker)).withProtected(backup.textsOf("protected"));
    }

    /** Returns the plan. Fails if the user must decide on a znode that has changed. */
    public Planned plan(Tree tree, Scope scope, NavigableMap<String, FetchedZnode> actual)
            throws KeeperException, InterruptedException {
        Planner planner = new Planner(scope, tree);
        Optional<Marker> marker = planner.marker(actual);
        int written = writtenSteps(scope, actual);
        boolean isOwned = RollbackFile.isOwned(backup);
        boolean wasMarked = isOwned && (journal.isComplete() || recordStep() <= written);
        // The marker keeps the root.
        boolean keepsRoot = isOwned && (wasMarked || marker.isPresent());
        List<Undo> undone = entries.stream()
                .filter(undo -> wasWritten(undo, written, actual) && !(keepsRoot && isCreationOfRoot(undo)))
                .toList();
        List<PlanStep> changes = changes(undone, actual, planner);
        if (!journal.isComplete() && changes.stream().anyMatch(step -> isDeletion(step, root))) {
            changes.addAll(emptyParents(tree, actual));
        }
        Set<String> secrets = secrets(marker, changes);
        // A later apply may have made a znode a secret.
        Markers markers = planner.markers(tree, actual);
        changes.replaceAll(step -> new PlanStep(
                step.kind(),
                step.path(),
                step.before(),
                step.after(),
                step.isSecret() || markers.isSecret(step.path())));

        Optional<Marker> earlier = marker.filter(
                        now -> wasMarked && now.source().equals(backup.textOf("source")))
                .flatMap(now -> earlierMarker());
        Ownership ownership = earlier.map(found -> backup.children().get("earlierOwner"))
                .map(Ownership::read)
                .orElseGet(() -> ownership(planner.ownership(actual), wasMarked, changes));
        Scope owner = isOwned
                ? earlier.or(() -> marker)
                        .map(found -> scope.withSource(found.source(), found.origin()))
                        .orElse(scope)
                : scope.withSource(Scope.NO_OWNER, Origin.UNKNOWN);
        // The children that return are younger than the marker, and would count as those of another program.
        boolean isMarking = wasMarked
                ? marker.isPresent() || !secrets.isEmpty()
                : isOwned
                        && marker.isPresent()
                        && ownership.isPartial()
                        && changes.stream().anyMatch(this::isReturn);
        Plan plan = new Plan(root, changes, List.of(), true, actual, List.copyOf(secrets), false, warnings, ownership);
        return new Planned(owner, plan, isMarking);
    }

    /** Any part of a group of ACLs may have been applied, so each ACL speaks for itself. */
    private boolean wasWritten(Undo undo, int writtenSteps, Map<String, FetchedZnode> actual) {
        if (undo.kind() == PlanStep.Kind.SET_ACL && isUnanswered(undo.step())) {
            return !rejectedAcls.contains(undo.path()) && undo.isAsWritten(actual.get(undo.path()), true);
        }
        return undo.step() <= writtenSteps;
    }

    /** Decides by the znodes whether the transaction without a reply was applied. It was so wholly or not at all. */
    private int writtenSteps(Scope scope, Map<String, FetchedZnode> actual) {
        int votes = 0;
        if (isUnanswered(recordStep())) {
            FetchedZnode marker = actual.get(scope.marker());
            if (marker == null
                    || backup.textOf("recordMzxid")
                            .equals("0x" + Long.toHexString(marker.stat().getMzxid()))) {
                return journal.written();
            }
            votes += 2;
        }
        for (Undo undo : entries) {
            if (!isUnanswered(undo.step()) || undo.kind() == PlanStep.Kind.SET_ACL) {
                continue;
            }
            FetchedZnode now = actual.get(undo.path());
            if (undo.isUntouched(now)) {
                return journal.written();
            }
            if (undo.isAsWritten(now, true)) {
                // Another program is more likely to create a parent without data than to guess a value.
                votes += undo.afterDigest().equals(Digest.of(Content.NULL)) && now != null ? 2 : 3;
            } else if (undo.kind() == PlanStep.Kind.CREATE && now == null) {
                votes -= 2;
            }
        }
        return votes > 0 ? journal.sent() : journal.written();
    }

    private boolean isUnanswered(int step) {
        return step > journal.written() && step <= journal.sent();
    }

    private int recordStep() {
        String step = backup.textOf("recordStep");
        return step.matches("\\d{1,9}") ? Integer.parseInt(step) : 0;
    }

    private boolean isCreationOfRoot(Undo undo) {
        return undo.kind() == PlanStep.Kind.CREATE && undo.path().equals(root);
    }

    private static boolean isDeletion(PlanStep step, String path) {
        return step.kind() == PlanStep.Kind.DELETE && step.path().equals(path);
    }

    private boolean isReturn(PlanStep step) {
        return step.kind() == PlanStep.Kind.CREATE
                && !step.path().equals(root)
                && ZnodePaths.parent(step.path()).equals(root);
    }

    private boolean isKeeping() {
        return options.contains(RollbackFile.Option.KEEP_CHANGED)
                || (!journal.isComplete() && !options.contains(RollbackFile.Option.FORCE));
    }

    private List<PlanStep> changes(List<Undo> undone, NavigableMap<String, FetchedZnode> actual, Planner planner) {
        Map<String, FetchedZnode> present = new HashMap<>(actual);
        List<PlanStep> writes = new ArrayList<>();
        List<PlanStep> removals = new ArrayList<>();
        Set<String> returning = new HashSet<>();
        Map<String, Integer> numbers = new LinkedHashMap<>();
        for (Undo undo : undone) {
            FetchedZnode now = present.get(undo.path());
            if (!undo.isUndone(now) && !returning.contains(undo.path()) && admits(undo, present, returning)) {
                undo.reverse(now)
                        .ifPresent(step -> (step.kind() == PlanStep.Kind.DELETE ? removals : writes).add(step));
                if (now == null) {
                    returning.add(undo.path());
                }
            }
            if (undo.kind() == PlanStep.Kind.DELETE && (now != null || returning.contains(undo.path()))) {
                boolean isSkipped = options.contains(RollbackFile.Option.NO_NUMBERS);
                numbers.put(undo.path(), isSkipped ? 0 : undo.before().sequence());
            }
        }
        Collections.reverse(removals);
        numbers.values().removeIf(number -> number == Sequences.NOT_GIVEN);
        List<PlanStep> changes = Sequences.added(writes, numbers, actual, planner.raisesAtOnce(), warnings);
        changes.addAll(isKeeping() ? withoutParentsOfOthers(removals, actual) : removals);
        return changes;
    }

    private boolean admits(Undo undo, Map<String, FetchedZnode> actual, Set<String> returning) {
        String path = undo.path();
        FetchedZnode now = actual.get(path);
        boolean isAsWritten = undo.isAsWritten(now, !journal.isComplete());
        if (isAsWritten && now != null && undo.opens(now) && mayBeOfAnotherClient(undo, now)) {
            return admitsOpening(path);
        }
        if (isAsWritten && !(isKeeping() && undo.hasOtherAcl(now))) {
            boolean isOrphan = !path.equals(root)
                    && !actual.containsKey(ZnodePaths.parent(path))
                    && !returning.contains(ZnodePaths.parent(path));
            if (isOrphan && isKeeping()) {
                warnings.add(path + " does not return, because somebody else has deleted its parent");
                return false;
            }
            return true;
        }
        if (isKeeping()) {
            warnings.add(path + " was changed by somebody else since the apply, and stays as it is");
            return false;
        }
        if (!options.contains(RollbackFile.Option.FORCE)) {
            throw ShellFailure.refused(
                    path + " was changed by somebody else since the apply; --force rolls back anyway,"
                            + " and --keep-changed undoes only the rest");
        }
        return true;
    }

    private boolean mayBeOfAnotherClient(Undo undo, FetchedZnode now) {
        return now.stat().getAversion() > undo.afterAversion()
                || rejectedAcls.contains(undo.path())
                || (rejectedAcls.isEmpty() && isUnanswered(undo.step()));
    }

    private boolean admitsOpening(String path) {
        String doubt = "somebody else may have set the same ACL on " + path + " as the apply";
        if (options.contains(RollbackFile.Option.FORCE)) {
            return true;
        }
        if (!isKeeping()) {
            throw ShellFailure.refused("The rollback would widen an ACL, but " + doubt
                    + "; --force rolls back anyway, and --keep-changed undoes only the rest");
        }
        warnings.add(doubt + ", so that ACL stays; --force restores the earlier one, which allows more");
        return false;
    }

    /** Takes and returns deletions with the children first. */
    private List<PlanStep> withoutParentsOfOthers(List<PlanStep> removals, Map<String, FetchedZnode> actual) {
        Map<String, Integer> deletedChildren = new HashMap<>();
        List<PlanStep> possible = new ArrayList<>();
        for (PlanStep step : removals) {
            if (actual.get(step.path()).stat().getNumChildren() > deletedChildren.getOrDefault(step.path(), 0)) {
                warnings.add(step.path() + " stays, because somebody else has written below it");
            } else {
                possible.add(step);
                deletedChildren.merge(ZnodePaths.parent(step.path()), 1, Integer::sum);
            }
        }
        return possible;
    }

    /** Returns the deletions of the parents that were created for the root, and adds them to the znodes. */
    private List<PlanStep> emptyParents(Tree tree, Map<String, FetchedZnode> actual)
            throws KeeperException, InterruptedException {
        List<PlanStep> removals = new ArrayList<>();
        List<String> created = backup.textsOf("parents");
        for (String path = ZnodePaths.parent(root); created.contains(path); path = ZnodePaths.parent(path)) {
            Optional<FetchedZnode> parent = Apply.withoutData(tree, path)
                    .filter(found -> found.stat().getNumChildren() == 1
                            && found.stat().getDataLength() == 0
                            && found.stat().getAversion() == 0);
            if (parent.isEmpty()) {
                break;
            }
            actual.put(path, parent.get());
            removals.add(PlanStep.deleting(parent.get()));
        }
        return removals;
    }

    private Set<String> secrets(Optional<Marker> marker, List<PlanStep> changes) {
        Set<String> secrets = new TreeSet<>(marker.map(Marker::secrets).orElse(List.of()));
        for (PlanStep step : withinRoot(changes)) {
            if (step.kind() == PlanStep.Kind.DELETE) {
                secrets.remove(ZnodePaths.relative(root, step.path()));
            } else if (step.isSecret()) {
                secrets.add(ZnodePaths.relative(root, step.path()));
            }
        }
        return secrets;
    }

    private List<PlanStep> withinRoot(List<PlanStep> changes) {
        return changes.stream()
                .filter(step -> ZnodePaths.isWithin(root, step.path()))
                .toList();
    }

    private Optional<Marker> earlierMarker() {
        return Optional.of(backup.textOf("recordBefore"))
                .filter(text -> !text.isEmpty())
                .map(text -> Marker.read(backup.where(), Content.of(text)));
    }

    /** If an adoption stayed in force, the next prune would delete the znodes that return. */
    private Ownership ownership(Optional<Ownership> present, boolean wasMarked, List<PlanStep> changes) {
        Ownership before = Optional.ofNullable(backup.children().get("ownedBefore"))
                .filter(names -> wasMarked && names.kind() != SourceNode.Kind.NOTHING)
                .map(Ownership::ofChildren)
                .or(() -> present)
                .orElse(Ownership.NOTHING);
        // Unless the source has pruned only its own, the znodes that return may be those of a stranger.
        boolean ownsReturning = backup.textOf("ownsPart").equals("true");
        return before.after(
                root,
                withinRoot(changes).stream()
                        .filter(step -> ownsReturning || step.kind() == PlanStep.Kind.DELETE)
                        .toList());
    }
}
