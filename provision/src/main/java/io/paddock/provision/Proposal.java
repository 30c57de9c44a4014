package io.paddock.provision;

import io.paddock.past.PastRecord;
import io.paddock.provision.text.Json;
import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.CallerTree;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.SavedZnodes;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.ACL;

/**
 * The plan that a server proposes to a caller, for an import or a restore. It records no owner. Used by one thread.
 *
 * <p>The server keeps nothing between the review and the approval. It plans again, and runs the new plan only if that has
 * the {@link #fingerprint} of the reviewed one. So the approval works on any server, and also after a restart, while an
 * approval that is repeated or outdated changes nothing.
 *
 * <p>Every failure is a {@link ShellFailure}, with the shell's words.
 */
public final class Proposal {
    private final Scope scope;
    private final Plan plan;
    private final Apply apply;
    private final List<String> warnings;

    /** The treatment of znodes that the file, or the earlier subtree, lacks. */
    public enum Others {
        /** They stay. */
        KEEP,
        /** They are deleted. */
        PRUNE
    }

    /**
     * A step of the plan for people.
     *
     * @param detail what follows the path in the shell's line
     * @param lines the changed lines of a long value, each after its sign
     */
    public record Change(PlanStep.Kind kind, String path, String detail, List<String> lines) {}

    private Proposal(Scope scope, Plan plan, Apply apply, List<String> own)
            throws KeeperException, InterruptedException {
        this.scope = scope;
        this.plan = plan;
        this.apply = apply;
        List<String> all = new ArrayList<>(own);
        all.addAll(plan.warnings());
        all.addAll(apply.lostKinds());
        all.addAll(apply.warnings());
        apply.parents().forEach(step -> all.add("the missing parent " + step.path() + " gets an open ACL"));
        List<String> opened = plan.changes().stream()
                .filter(step -> step.kind() == PlanStep.Kind.SET_ACL)
                .filter(step -> PublicPlan.isProtected(step.before()) && !PublicPlan.isProtected(step.after()))
                .map(PlanStep::path)
                .toList();
        if (!opened.isEmpty()) {
            all.add("the new ACLs let everybody read " + opened.size() + " protected znodes, such as "
                    + opened.getFirst());
        }
        List<String> open = new ArrayList<>(plan.openSecrets());
        if (!open.isEmpty()) {
            open.removeIf(RuleProtection.of(apply.tree(), plan.root())::surelyCovers);
        }
        open.forEach(path -> all.add("the secret " + path + " is readable without a login"));
        this.warnings = List.copyOf(all);
    }

    static Scope scope(CallerTree tree, String root, boolean isPruning) {
        return new Scope(root, Scope.NO_OWNER, isPruning, true, List.of(), Integer.MAX_VALUE, tree.identities());
    }

    /** Plans to make a subtree match a source. */
    public static Proposal ofImport(CallerTree tree, Upload source, String root, Others others)
            throws InterruptedException {
        Declaration declared = source.declaration();
        if (!declared.profile().isEmpty()) {
            throw ShellFailure.usage("The file belongs to the profile " + declared.profile()
                    + ", which only the shell can check; apply it there, or remove the profile from its $source");
        }
        source.checkSizeAt(root, tree.identities());
        Scope plain = scope(tree, root, others == Others.PRUNE);
        Scope scope = declared.record().isEmpty() ? plain : plain.withMarker(declared.record());
        try {
            Planner planner = new Planner(scope, tree);
            NavigableMap<String, FetchedZnode> actual = planner.read(tree, count -> {});
            Markers markers = planner.markers(tree, actual);
            Plan plan = planner.plan(source.tree(), actual, markers);
            PlanSlips.refuseForgottenAcls(tree, source.tree(), plan);
            List<String> warnings = new ArrayList<>();
            if (!declared.root().isEmpty() && !declared.root().equals(root)) {
                warnings.add("the file belongs to " + declared.root() + ", but goes to " + root);
            }
            warnings.addAll(onOwners(plan, markers));
            Permissions permissions = new Permissions(tree, scope.identities());
            return new Proposal(
                    scope,
                    plan,
                    Apply.prepare(permissions, plan.changes(), actual, tree.transactionBytesMax()),
                    warnings);
        } catch (KeeperException failed) {
            throw KeeperFailures.of(failed);
        }
    }

    /** The shell would check or write a record in these cases. A record that the caller may not read has no name. */
    private static Set<String> onOwners(Plan plan, Markers markers) {
        Set<String> warnings = new TreeSet<>();
        for (PlanStep step : plan.changes()) {
            String owned = step.path();
            while (markers.ownerOf(owned).isEmpty() && !owned.equals(plan.root())) {
                owned = ZnodePaths.parent(owned);
            }
            String owner = markers.ownerOf(owned).or(markers::ownerAbove).orElse("");
            if (!owner.isEmpty()) {
                String top = markers.ownerOf(owned).isPresent()
                        ? owned
                        : markers.rootAbove().orElse(owned);
                warnings.add("the source '" + owner + "' owns " + top + ", so its next apply can undo this");
            } else if (step.kind() == PlanStep.Kind.DELETE) {
                warnings.add("no source owns " + owned + ", so other programs may have written the znodes to delete");
            }
            if (step.isSecret() && step.kind() == PlanStep.Kind.CREATE && !markers.isSecret(step.path())) {
                warnings.add("no record will list the secret " + step.path() + ", so later plans show its data");
            }
        }
        return warnings;
    }

    /**
     * Plans to bring back a subtree.
     *
     * @param past the result of a query for its restore, which has the root
     */
    public static Proposal ofRestore(
            CallerTree tree, List<PastRecord> past, String root, Others others, Set<Restoration.Option> options)
            throws InterruptedException {
        NavigableMap<String, FetchedZnode> earlier = new TreeMap<>(ZnodePaths.ORDER);
        Map<String, Integer> numbers = new HashMap<>();
        for (PastRecord record : past) {
            if (record instanceof PastRecord.Found found) {
                earlier.put(found.path(), SavedZnodes.fetched(found.path(), found.znode(), found.children()));
            } else if (record instanceof PastRecord.Sequence sequence) {
                numbers.merge(sequence.path(), sequence.next(), Math::max);
            }
        }
        Markers earlierMarkers = Markers.of(earlier.values());
        earlier.keySet().removeIf(path -> !ZnodePaths.isWithin(root, path));
        Original original = Original.of(earlier.values());
        DesiredTree desired =
                DesiredTree.of(root, original.znodes(), earlierMarkers).withNumbers(root, numbers);
        Map<String, Long> czxids = original.znodes().stream()
                .collect(Collectors.toMap(
                        FetchedZnode::path, znode -> znode.stat().getCzxid()));
        Scope scope = scope(tree, root, others == Others.PRUNE);
        try {
            List<ACL> above = Restoration.aclAbove(tree, root);
            Planner planner = new Planner(scope, tree);
            NavigableMap<String, FetchedZnode> actual = planner.read(tree, count -> {});
            Plan plan = new Restoration(czxids, options)
                    .guard(planner.restoration(desired, actual, planner.markers(tree, actual)), above);
            Permissions permissions = new Permissions(tree, scope.identities());
            return new Proposal(
                    scope,
                    plan,
                    Apply.prepareRestore(permissions, plan, tree.transactionBytesMax()),
                    original.remarks());
        } catch (KeeperException failed) {
            throw KeeperFailures.of(failed);
        }
    }

    /**
     * Returns the steps in their order. Indented, the lines of a value can be hundreds of times as long as the value, so
     * the steps after one of these limits have no lines.
     */
    public List<Change> changes(long linesCharsMax, Duration timeMax) {
        List<Change> changes = new ArrayList<>();
        long beginNanos = System.nanoTime();
        long chars = 0;
        for (PlanStep step : plan.changes()) {
            boolean hasRoom = chars <= linesCharsMax && System.nanoTime() - beginNanos < timeMax.toNanos();
            List<String> lines = hasRoom ? PlanText.linesOf(step) : List.of(PlanText.line(step));
            chars += lines.stream().skip(1).mapToLong(String::length).sum();
            changes.add(change(step, chars <= linesCharsMax ? lines : lines.subList(0, 1)));
        }
        return changes;
    }

    private static Change change(PlanStep step, List<String> lines) {
        return new Change(
                step.kind(),
                step.path(),
                lines.getFirst().substring(("+ " + step.path() + " ").length()),
                lines.stream()
                        .skip(1)
                        .map(line -> line.substring(PlanText.INDENT.length()))
                        .toList());
    }

    /** Returns what the user must accept. */
    public List<String> warnings() {
        return warnings;
    }

    /** Returns the number of transactions. An interrupted plan leaves the earlier ones applied. */
    public int transactionCount() {
        return apply.transactionCount();
    }

    /**
     * Returns a text that changes with the steps and the warnings, and with each write to a znode that a step replaces.
     * Sequence numbers are no part of it: a lock may come and go during the review, and the newer number is the safe one.
     */
    public String fingerprint() {
        StringBuilder steps = new StringBuilder();
        for (PlanStep step : plan.changes()) {
            if (step.kind() == PlanStep.Kind.SET_SEQUENCE) {
                continue;
            }
            FetchedZnode before = plan.actual().get(step.path());
            steps.append(Digest.of(Content.of(String.join(
                    "\n",
                    step.kind() + step.path(),
                    before == null
                            ? ""
                            : before.stat().getMzxid() + " " + before.stat().getAversion(),
                    Digest.of(step.after().content()),
                    step.after().kind().text(),
                    AclText.text(step.after().acl())))));
        }
        warnings.forEach(steps::append);
        return Digest.of(Content.of(steps.toString()));
    }

    /** Returns the file with which the shell's {@code rollback} undoes the plan once it has run. */
    public String rollbackFile() throws InterruptedException {
        var _ = RollbackFile.check(plan);
        try {
            RollbackFile.Target target =
                    new RollbackFile.Target("", apply.tree().identity(plan.root()));
            return RollbackFile.text(Json.object(Map.of()), target, scope, plan, apply);
        } catch (KeeperException failed) {
            throw KeeperFailures.of(failed);
        }
    }

    /** Writes the changes. A failure says how many steps were applied. */
    public void run() throws InterruptedException {
        Written progress = new Written();
        try {
            apply.run(progress);
        } catch (KeeperException failed) {
            throw progress.explain(KeeperFailures.of(failed));
        } catch (ShellFailure failed) {
            // The failure of a step that the server has answered has that number already.
            throw failed.status().equals(ExitStatus.NO_CONNECTION) ? progress.explain(failed) : failed;
        }
    }

    /** Counts the steps that have been acknowledged. */
    private final class Written implements Apply.Progress {
        private int count;

        @Override
        public void sending(int steps) {
            // Only a reply tells anything.
        }

        @Override
        public void written(int steps) {
            count = steps;
        }

        ShellFailure explain(ShellFailure failure) {
            return failure.withMessage(failure.getMessage() + "; at least " + count + " of " + apply.stepCount()
                    + " steps were applied. Plan again to finish");
        }
    }
}
