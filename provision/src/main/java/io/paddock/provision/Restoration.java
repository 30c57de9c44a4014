package io.paddock.provision;

import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.HiddenAcl;
import io.paddock.provision.tree.Tree;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/** Keeps a restore from undoing more than its user has asked for: later znodes with old names, and later ACLs. Used once. */
public final class Restoration {

    private static final int EXAMPLES_MAX = 3;
    private static final Pattern SEQUENTIAL = Pattern.compile("\\d{10}$");

    /** The decisions that only the user can make. */
    public enum Option {
        /** A znode that was created again keeps its data. */
        KEEP_RECREATED,
        /** It gets the data of its predecessor. */
        OVERWRITE_RECREATED,
        /** All znodes get their earlier ACLs. */
        OLD_ACLS,
        /** A returning znode gets the present password hashes of its users. */
        NEW_PASSWORDS,
        /** Restored data may get the readers that the plan's warnings name. */
        NEW_READERS
    }

    private final Map<String, Long> earlierCzxids;
    private final Set<Option> options;
    private final Map<String, Set<Id>> presentHashes = new HashMap<>();
    private final List<String> recreated = new ArrayList<>();
    private final Set<String> recreatedItems = new TreeSet<>();
    private final List<String> keptAcls = new ArrayList<>();
    private final Set<String> doubtfulUsers = new TreeSet<>();

    /** @param earlierCzxids the creation of each earlier znode, by the path that it is restored to */
    public Restoration(Map<String, Long> earlierCzxids, Set<Option> options) {
        this.earlierCzxids = earlierCzxids;
        this.options = options;
    }

    /**
     * Returns the ACL of the parent. Fails without one: a new parent would have an open ACL, and would repeat its sequence
     * numbers.
     */
    public static List<ACL> aclAbove(Tree tree, String root) throws KeeperException, InterruptedException {
        if (root.equals("/")) {
            return List.of();
        }
        return Apply.withoutData(tree, ZnodePaths.parent(root))
                .orElseThrow(() -> ShellFailure.refused("The parent " + ZnodePaths.parent(root)
                        + " does not exist: restore that instead, or create it first"))
                .acl();
    }

    /**
     * Returns the part of {@link Planner#restoration} that the options allow. Fails if the user must decide.
     *
     * @param above the present ACL of the subtree's parent
     */
    public Plan guard(Plan plan, List<ACL> above) {
        Set<String> deleted = paths(plan.changes(), PlanStep.Kind.DELETE);
        Stream.concat(
                        above.stream(),
                        plan.actual().values().stream()
                                .filter(znode -> !deleted.contains(znode.path()))
                                .flatMap(znode -> znode.acl().stream()))
                .filter(entry -> isDigest(entry) && !HiddenAcl.isHidden(List.of(entry)))
                .forEach(entry -> presentHashes
                        .computeIfAbsent(userOf(entry), user -> new HashSet<>())
                        .add(entry.getId()));
        List<PlanStep> changes = new ArrayList<>();
        for (PlanStep step : plan.changes()) {
            if (changesRecreatedItem(step, plan) && !options.contains(Option.OVERWRITE_RECREATED)) {
                continue;
            }
            if (step.kind() == PlanStep.Kind.CREATE && !options.contains(Option.OLD_ACLS)) {
                List<ACL> acl = step.after().acl().stream()
                        .map(entry -> returning(step.path(), entry))
                        .toList();
                changes.add(new PlanStep(
                        step.kind(), step.path(), step.before(), step.after().withAcl(acl), step.isSecret()));
            } else if (admits(step, plan)) {
                changes.add(step);
            }
        }
        if (!conflicts().isEmpty()
                && !options.contains(Option.KEEP_RECREATED)
                && !options.contains(Option.OVERWRITE_RECREATED)) {
            throw ShellFailure.refused(
                    "Other znodes with other data have taken the names of " + some(conflicts())
                            + "; nothing was changed. --into PATH keeps both; --recreated keep or --recreated overwrite chooses one");
        }
        refuseDisclosure(plan, changes);
        List<String> warnings = warnings(plan);
        if (!options.contains(Option.OLD_ACLS)) {
            List<String> readers = newReaders(plan, changes);
            if (!readers.isEmpty() && !options.contains(Option.NEW_READERS)) {
                throw ShellFailure.refused("After this restore, " + String.join("; ", readers)
                        + "; nothing was changed. To accept that, add --new-readers");
            }
            warnings.addAll(readers);
        }
        MarkerCopies markers = new MarkerCopies(
                plan.actual(),
                earlierCzxids::containsKey,
                path -> earlierCzxids.containsKey(path)
                        && !isRecreated(plan.actual().get(path)));
        List<PlanStep> limited = markers.limited(changes, warnings);
        return new Plan(plan.root(), limited, plan.extra(), plan.actual(), plan.secrets(), warnings);
    }

    private List<String> conflicts() {
        return Stream.concat(recreated.stream(), recreatedItems.stream())
                .distinct()
                .toList();
    }

    /** The children of a sequential znode, such as a job, are a part of it. Other parents only collect theirs. */
    private boolean changesRecreatedItem(PlanStep step, Plan plan) {
        if (step.kind() != PlanStep.Kind.CREATE && step.kind() != PlanStep.Kind.DELETE) {
            return false;
        }
        Optional<String> item = ancestors(step.path())
                .filter(path -> plan.actual().containsKey(path)
                        && isRecreated(plan.actual().get(path)))
                .filter(SEQUENTIAL.asPredicate())
                .findFirst();
        item.ifPresent(recreatedItems::add);
        return item.isPresent();
    }

    private static Stream<String> ancestors(String path) {
        return Stream.iterate(path, below -> !below.equals("/"), ZnodePaths::parent)
                .map(ZnodePaths::parent);
    }

    private static Set<String> paths(List<PlanStep> steps, PlanStep.Kind kind) {
        return steps.stream()
                .filter(step -> step.kind() == kind)
                .map(PlanStep::path)
                .collect(Collectors.toSet());
    }

    /** Describes who can read restored data because some ACLs are the present ones and others the earlier ones. */
    private static List<String> newReaders(Plan plan, List<PlanStep> admitted) {
        Set<String> written = paths(admitted, PlanStep.Kind.SET);
        Set<String> closed = new HashSet<>();
        Map<String, List<String>> readable = new TreeMap<>();
        for (PlanStep kept : plan.changes()) {
            if (kept.kind() != PlanStep.Kind.SET_ACL || isPublic(kept.before())) {
                continue;
            }
            if (isPublic(kept.after())) {
                closed.add(kept.path());
            } else if (written.contains(kept.path())) {
                Set<String> added = readers(kept.before());
                added.removeAll(readers(kept.after()));
                added.forEach(reader -> readable.computeIfAbsent(reader, first -> new ArrayList<>())
                        .add(kept.path()));
            }
        }
        admitted.stream()
                .filter(step -> !closed.isEmpty() && step.kind() == PlanStep.Kind.CREATE && isPublic(step.after()))
                .filter(step -> ancestors(step.path()).anyMatch(closed::contains))
                .forEach(step -> readable.computeIfAbsent("everybody", first -> new ArrayList<>())
                        .add(step.path()));
        return readable.entrySet().stream()
                .map(reader -> reader.getKey() + " can read the restored data of " + some(reader.getValue()))
                .toList();
    }

    private static Set<String> readers(State state) {
        return state.acl().stream()
                .filter(entry -> (entry.getPerms() & ZooDefs.Perms.READ) != 0)
                .map(entry -> isDigest(entry) ? userOf(entry) : AclText.identity(entry.getId()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private boolean admits(PlanStep step, Plan plan) {
        if (step.kind() == PlanStep.Kind.SET && isRecreated(plan.actual().get(step.path()))) {
            recreated.add(step.path());
            return options.contains(Option.OVERWRITE_RECREATED);
        }
        if (step.kind() == PlanStep.Kind.SET_ACL && !options.contains(Option.OLD_ACLS)) {
            keptAcls.add(step.path());
            return false;
        }
        return true;
    }

    private boolean isRecreated(FetchedZnode znode) {
        long czxid = znode.stat().getCzxid();
        return earlierCzxids.getOrDefault(znode.path(), czxid) != czxid;
    }

    private ACL returning(String path, ACL entry) {
        Set<Id> present = presentHashes.getOrDefault(userOf(entry), Set.of());
        if (!isDigest(entry) || present.equals(Set.of(entry.getId()))) {
            return entry;
        }
        if (present.size() > 1 && options.contains(Option.NEW_PASSWORDS)) {
            throw ShellFailure.refused("The present znodes have several passwords of " + userOf(entry)
                    + "; nothing was changed. Run 'acl replace' first");
        }
        if (present.isEmpty() || present.contains(entry.getId())) {
            doubtfulUsers.add(userOf(entry));
            return entry;
        }
        if (options.contains(Option.NEW_PASSWORDS)) {
            return new ACL(entry.getPerms(), present.iterator().next());
        }
        throw ShellFailure.refused(path + " would return with a password of " + userOf(entry)
                + " that the present znodes do not accept; nothing was changed. "
                + (present.size() == 1 ? "--new-passwords gives it the present one; " : "")
                + "--acls restores all earlier ACLs");
    }

    private void refuseDisclosure(Plan plan, List<PlanStep> admitted) {
        Set<String> written = paths(admitted, PlanStep.Kind.SET);
        List<String> opened = plan.changes().stream()
                .filter(step -> step.kind() == PlanStep.Kind.SET_ACL && written.contains(step.path()))
                .filter(step -> isPublic(step.before()) && !isPublic(step.after()))
                .map(PlanStep::path)
                .toList();
        if (!opened.isEmpty() && !options.contains(Option.OLD_ACLS)) {
            throw ShellFailure.refused("Everybody could read the protected data of " + some(opened)
                    + "; nothing was changed. Set an ACL first, or restore the earlier ones with --acls");
        }
    }

    private List<String> warnings(Plan plan) {
        List<String> warnings = new ArrayList<>(plan.warnings());
        String loss = options.contains(Option.OVERWRITE_RECREATED)
                ? "its present data is lost"
                : "its earlier data does not return";
        recreated.forEach(path -> warnings.add(path + " was created again: " + loss));
        String children = options.contains(Option.OVERWRITE_RECREATED)
                ? "it gets the earlier children"
                : "its children stay as they are";
        recreatedItems.forEach(path -> warnings.add(path + " was created again: " + children));
        Set<String> different = Set.copyOf(conflicts());
        List<String> equal = plan.actual().values().stream()
                .filter(znode -> isRecreated(znode) && !different.contains(znode.path()))
                .map(FetchedZnode::path)
                .toList();
        if (!equal.isEmpty()) {
            warnings.add("other znodes with the same data have taken the names of " + some(equal) + ", and stay");
        }
        if (!keptAcls.isEmpty()) {
            warnings.add("the changed ACLs of " + some(keptAcls) + " stay; --acls restores the earlier ones");
        }
        doubtfulUsers.forEach(user -> warnings.add("znodes return with the earlier password of " + user
                + "; if it has leaked, run 'acl replace' afterwards"));
        return warnings;
    }

    private static boolean isPublic(State state) {
        return Permissions.allowsAnyone(state.acl(), ZooDefs.Perms.READ);
    }

    private static boolean isDigest(ACL entry) {
        return entry.getId().getScheme().equals("digest");
    }

    private static String userOf(ACL entry) {
        Id id = entry.getId();
        return AclText.identity(new Id(id.getScheme(), id.getId().split(":", 2)[0]));
    }

    private static String some(List<String> paths) {
        int shown = Math.min(EXAMPLES_MAX, paths.size());
        return String.join(", ", paths.subList(0, shown))
                + (shown < paths.size() ? " and " + (paths.size() - shown) + " more" : "");
    }
}
