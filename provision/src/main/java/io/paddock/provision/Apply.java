package io.paddock.provision;

import io.paddock.provision.tree.AclChange;
import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.Batches;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.Tree;
import io.paddock.provision.tree.ZnodeKind;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * The requests that execute a plan. Every command that copies znodes writes through this class. Used by one thread.
 *
 * <p>Preparing them changes nothing, and fails if the server would reject one; {@code plan} stops there. Each request
 * requires that its znode has not changed since it was read.
 *
 * <p>Data is written in transactions below the size limit of a request: parents first, then sequence numbers, and
 * deletions last. The first transaction also checks the owner's marker, so if two clients apply at once, the second one
 * fails. The last one writes the marker. {@link AclSchedule} places the changes of ACLs around them.
 */
public final class Apply {
    /** The default of {@code jute.maxbuffer}. */
    private static final int REQUEST_BYTES_USUAL = 0xfffff;

    /** The bytes that {@link Tree#isWriteAllowed} adds for the path and the ACL, which a step counts itself. */
    private static final int REST_BYTES = 4096;

    private static final int ACL_ENTRY_BYTES = 12;
    private static final Batches.Limit UNCUT = new Batches.Limit(Integer.MAX_VALUE, Integer.MAX_VALUE);

    /** After these errors, a request may or may not have been applied. */
    private static final Set<KeeperException.Code> UNANSWERED = Set.of(
            KeeperException.Code.CONNECTIONLOSS,
            KeeperException.Code.SESSIONEXPIRED,
            KeeperException.Code.SESSIONMOVED,
            KeeperException.Code.OPERATIONTIMEOUT,
            KeeperException.Code.REQUESTTIMEOUT);

    private final Permissions permissions;
    private final int bytesMax;
    private final AclSchedule acls;
    private final DeletionGuard deletions;
    private final List<Batches.Step> writes = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> lostKinds = new ArrayList<>();

    /** The numbers that rise at the end of the first transaction that creates their znode or a child, by path. */
    private final Map<String, Integer> earlyNumbers = new LinkedHashMap<>();

    /** For each change by its kind and path, the number of the first step that makes it. */
    private final Map<String, Integer> stepNumbers = new HashMap<>();

    /** The parents that the plan lacks, and that are created for it. */
    private final List<PlanStep> parents = new ArrayList<>();

    private final List<String> rejectedAcls = new ArrayList<>();

    private boolean isMarking;

    /** Follows the requests of an apply. Steps count from 1. */
    public interface Progress {
        /** Precedes a transaction or a group of ACLs that ends with this step. An exception keeps it from being sent. */
        void sending(int steps) throws InterruptedException;

        /** Follows the reply: exactly so many steps are written. */
        void written(int steps);
    }

    private Apply(Permissions permissions, int bytesMax, AclSchedule acls, DeletionGuard deletions) {
        this.permissions = permissions;
        this.bytesMax = bytesMax;
        this.acls = acls;
        this.deletions = deletions;
    }

    /** Prepares a plan and its marker, which is only asked for if it is written. */
    public static Apply prepare(Permissions permissions, Scope scope, Plan plan, Supplier<Marker> marker, int bytesMax)
            throws KeeperException, InterruptedException {
        List<PlanStep> steps = new ArrayList<>(plan.changes());
        if (!plan.isEmpty() || plan.isMarkerStale() || MarkerSteps.mayAddOrigin(permissions, scope, plan)) {
            steps.addAll(MarkerSteps.of(permissions, scope, plan, marker.get()));
        }
        Apply apply = prepare(permissions, steps, plan.actual(), bytesMax);
        FetchedZnode there = plan.actual().get(scope.marker());
        if (there != null) {
            apply.writes.add(
                    0, new Batches.Step(Op.check(there.path(), there.stat().getVersion()), there.path(), 0));
        }
        apply.isMarking = steps.size() > plan.changes().size();
        return apply;
    }

    /**
     * Prepares steps in their order. Missing parents are created without data and with an open ACL.
     *
     * @param actual at least the znodes that the steps change or delete
     * @param bytesMax the size of a transaction
     */
    public static Apply prepare(
            Permissions permissions, List<PlanStep> changes, Map<String, FetchedZnode> actual, int bytesMax)
            throws KeeperException, InterruptedException {
        return prepareSteps(permissions, changes, actual, bytesMax, false);
    }

    /** Prepares a restore. If the server can raise numbers, no writer gets a used one between two transactions. */
    public static Apply prepareRestore(Permissions permissions, Plan plan, int bytesMax)
            throws KeeperException, InterruptedException {
        return prepareSteps(permissions, plan.changes(), plan.actual(), bytesMax, true);
    }

    private static Apply prepareSteps(
            Permissions permissions,
            List<PlanStep> changes,
            Map<String, FetchedZnode> actual,
            int bytesMax,
            boolean isRestore)
            throws KeeperException, InterruptedException {
        Map<String, FetchedZnode> existing = new HashMap<>(actual);
        Set<String> created = new HashSet<>();
        List<PlanStep> steps = withParents(permissions.tree(), changes, existing, created);
        refuseRemainingChildren(steps, existing);
        Map<String, Integer> numbers = Sequences.missing(steps);
        boolean isAtOnce =
                (isRestore || !numbers.isEmpty()) && permissions.tree().raisesSequences();
        Apply apply = new Apply(
                permissions,
                bytesMax,
                AclSchedule.of(permissions, steps, existing, numbers.keySet(), isAtOnce),
                new DeletionGuard(permissions.tree(), steps, existing));
        Set<String> planned = changes.stream().map(PlanStep::path).collect(Collectors.toSet());
        steps.stream().filter(step -> !planned.contains(step.path())).forEach(apply.parents::add);
        QuotaForecast quotas = new QuotaForecast(permissions.tree(), steps);
        int firstDeletion = (int) steps.stream()
                .takeWhile(step -> step.kind() != PlanStep.Kind.DELETE)
                .count();
        if (isAtOnce && isRestore) {
            apply.earlyNumbers.putAll(Sequences.usedBefore(steps, existing));
        }
        apply.add(steps.subList(0, firstDeletion), quotas);
        if (isAtOnce) {
            // The creations have taken theirs from the early numbers.
            Map<String, Integer> rest = isRestore ? apply.earlyNumbers : Sequences.targets(steps);
            rest.forEach((path, next) -> apply.writes.add(Sequences.raising(permissions.tree(), path, next)));
        } else {
            numbers.forEach((parent, count) -> {
                String child = ZnodePaths.child(parent, Sequences.PASSING);
                while (existing.containsKey(child) || created.contains(child)) {
                    child += "-";
                }
                apply.writes.addAll(Sequences.passing(child, count, bytesMax));
                quotas.addPassing(child);
            });
        }
        apply.add(steps.subList(firstDeletion, steps.size()), quotas);
        apply.warnings.addAll(quotas.check());
        apply.refuseTooLarge();
        return apply;
    }

    /** Adds each parent to {@code existing}, or else to {@code created} and to the steps. */
    private static List<PlanStep> withParents(
            Tree tree, List<PlanStep> changes, Map<String, FetchedZnode> existing, Set<String> created)
            throws KeeperException, InterruptedException {
        List<PlanStep> steps = new ArrayList<>();
        for (PlanStep change : changes) {
            boolean isCreation = change.kind() == PlanStep.Kind.CREATE;
            if (isCreation) {
                created.add(change.path());
            }
            int at = steps.size();
            steps.add(change);
            if (!isCreation && change.kind() != PlanStep.Kind.DELETE) {
                continue;
            }
            String parent = ZnodePaths.parent(change.path());
            while (!existing.containsKey(parent) && !created.contains(parent)) {
                Optional<FetchedZnode> found = withoutData(tree, parent);
                if (found.isPresent()) {
                    existing.put(parent, found.get());
                } else if (parent.equals("/")) {
                    throw KeeperException.create(KeeperException.Code.NONODE, parent);
                } else {
                    created.add(parent);
                    steps.add(at, PlanStep.creating(parent, State.wanted(Content.NULL, ZooDefs.Ids.OPEN_ACL_UNSAFE)));
                    parent = ZnodePaths.parent(parent);
                }
            }
            if (existing.containsKey(parent) && existing.get(parent).isEphemeral()) {
                throw KeeperException.create(KeeperException.Code.NOCHILDRENFOREPHEMERALS, parent);
            }
        }
        return steps;
    }

    /** Returns a znode if it exists. Its ACL is empty if this session may not read it. */
    public static Optional<FetchedZnode> withoutData(Tree tree, String path)
            throws KeeperException, InterruptedException {
        Stat stat = new Stat();
        try {
            return Optional.of(new FetchedZnode(path, Content.NULL, tree.getACL(path, stat), stat));
        } catch (KeeperException.NoAuthException closed) {
            return Optional.of(new FetchedZnode(path, Content.NULL, List.of(), stat));
        } catch (KeeperException.NoNodeException missing) {
            return Optional.empty();
        }
    }

    private static void refuseRemainingChildren(List<PlanStep> steps, Map<String, FetchedZnode> existing) {
        Map<String, Integer> deletedChildren = new HashMap<>();
        for (PlanStep step : steps) {
            if (step.kind() == PlanStep.Kind.DELETE) {
                if (existing.get(step.path()).stat().getNumChildren() > deletedChildren.getOrDefault(step.path(), 0)) {
                    throw ShellFailure.overtaken(
                            step.path() + " has children that the plan does not delete; nothing was changed");
                }
                deletedChildren.merge(ZnodePaths.parent(step.path()), 1, Integer::sum);
            }
        }
    }

    private void add(List<PlanStep> steps, QuotaForecast quotas) throws KeeperException, InterruptedException {
        for (PlanStep step : steps) {
            quotas.add(step);
            String path = step.path();
            Content content = step.after().content();
            int version = step.before().version();
            switch (step.kind()) {
                case CREATE -> addCreation(step);
                case SET ->
                    writes.add(
                            new Batches.Step(Op.setData(path, content.bytesOrNull(), version), path, content.size()));
                case DELETE -> writes.add(new Batches.Step(Op.delete(path, version), path, 0));
                case SET_ACL, SET_SEQUENCE -> {
                    // These have their own places in the order.
                }
            }
        }
    }

    private void addCreation(PlanStep step) throws KeeperException, InterruptedException {
        ZnodeKind kind = step.after().kind();
        if (!permissions.supports(kind)) {
            lostKinds.add(step.path() + " becomes persistent: the server does not support '" + kind.text() + "'"
                    + (kind.mode().isTTL() ? " without extendedTypesEnabled=true" : ""));
            kind = ZnodeKind.PERSISTENT;
        }
        List<ACL> acl = acls.atCreation(step);
        Content content = step.after().content();
        int aclBytes = acl.equals(ZooDefs.Ids.OPEN_ACL_UNSAFE)
                ? 0
                : AclText.text(acl).getBytes(StandardCharsets.UTF_8).length + ACL_ENTRY_BYTES * acl.size();
        List<Op> ops = new ArrayList<>(List.of(kind.create(step.path(), content, acl)));
        for (String path : List.of(ZnodePaths.parent(step.path()), step.path())) {
            Optional.ofNullable(earlyNumbers.remove(path))
                    .ifPresent(next -> ops.add(permissions.tree().raising(path, next)));
        }
        writes.add(new Batches.Step(ops, step.path(), content.size() + aclBytes));
    }

    private void refuseTooLarge() {
        writes.stream()
                .max(Comparator.comparingInt(Batches.Step::size))
                .filter(step -> step.size() > REQUEST_BYTES_USUAL)
                .filter(step -> !permissions.tree().isWriteAllowed(step.size() - REST_BYTES))
                .ifPresent(step -> {
                    throw ShellFailure.refused(step.path() + " is too large: " + step.bytes()
                            + " bytes exceed the server's limit (jute.maxbuffer)");
                });
    }

    /** Returns the tree that gets the requests. */
    public Tree tree() {
        return permissions.tree();
    }

    /** Returns a sentence for each permission that the requests need, unless everybody has it. */
    public List<String> needs() {
        return acls.restrictedNeeds();
    }

    /** Returns a sentence for each container or TTL znode that the server can only create as a persistent one. */
    public List<String> lostKinds() {
        return List.copyOf(lostKinds);
    }

    /** Returns what the server may reject. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Returns whether requests follow the last transaction. */
    public boolean endsWithAcls() {
        return !acls.late().isEmpty();
    }

    /** Returns the number of transactions that write znodes and sequence numbers. */
    public int transactionCount() {
        return Batches.cut(writes, Batches.Limit.ofBytes(bytesMax)).size();
    }

    /** Returns whether the requests write the marker. */
    public boolean isMarking() {
        return isMarking;
    }

    List<PlanStep> parents() {
        return List.copyOf(parents);
    }

    /** Returns the number of the first step that makes a change, or 0 if none does. */
    int stepOf(PlanStep.Kind kind, String path) {
        if (stepNumbers.isEmpty()) {
            int number = 0;
            for (AclChange change : acls.early()) {
                stepNumbers.put(PlanStep.Kind.SET_ACL + change.path(), ++number);
            }
            for (Batches.Step step : writes) {
                number++;
                switch (step.ops().get(0).getType()) {
                    case ZooDefs.OpCode.check -> {
                        // It writes nothing.
                    }
                    case ZooDefs.OpCode.setData ->
                        stepNumbers.put(PlanStep.Kind.SET + step.ops().get(0).getPath(), number);
                    case ZooDefs.OpCode.delete -> stepNumbers.put(PlanStep.Kind.DELETE + step.path(), number);
                    default -> stepNumbers.put(PlanStep.Kind.CREATE + step.path(), number);
                }
            }
            for (AclChange change : acls.late()) {
                stepNumbers.putIfAbsent(PlanStep.Kind.SET_ACL + change.path(), ++number);
            }
        }
        return stepNumbers.getOrDefault(kind + path, 0);
    }

    /** Returns the version of an ACL that the requests change, after the last of them. */
    int aclVersionAfter(String path) {
        return acls.versionAfter(path);
    }

    /** Returns the znodes whose ACLs the server has rejected in {@link #run}, if it has answered every request. */
    public List<String> rejectedAcls() {
        return List.copyOf(rejectedAcls);
    }

    /** Returns the number that the progress reaches. */
    public int stepCount() {
        return acls.early().size() + writes.size() + acls.late().size();
    }

    /**
     * Sends the requests. A failure names the znode that another client has changed, and the completed steps.
     */
    public void run(Progress progress) throws KeeperException, InterruptedException {
        deletions.checkOverwritten();
        setAcls(acls.early(), 0, progress);
        int done = acls.early().size();
        for (List<Batches.Step> transaction : Batches.cut(writes, Batches.Limit.ofBytes(bytesMax))) {
            deletions.check(transaction, done);
            progress.sending(done + transaction.size());
            try {
                Batches.write(permissions.tree(), withRaisesLast(transaction), UNCUT, count -> {});
            } catch (Batches.Refused e) {
                progress.written(done);
                boolean isParentGone = e.reason().code() == KeeperException.Code.NONODE
                        && e.step().ops().get(0) instanceof Op.Create;
                throw explain(
                        isParentGone
                                ? ZnodePaths.parent(e.step().path())
                                : e.step().path(),
                        e.reason(),
                        done);
            }
            done += transaction.size();
            progress.written(done);
        }
        setAcls(acls.late(), done, progress);
    }

    /** Each child that is created after a raise skips one more number. */
    private static List<Batches.Step> withRaisesLast(List<Batches.Step> transaction) {
        List<Batches.Step> ordered = new ArrayList<>();
        List<Batches.Step> raises = new ArrayList<>();
        for (Batches.Step step : transaction) {
            List<Op> ops = step.ops();
            if (ops.size() > 1 && ops.get(1) instanceof Op.SetData) {
                ordered.add(new Batches.Step(ops.get(0), step.path(), step.bytes()));
                raises.add(new Batches.Step(ops.subList(1, ops.size()), step.path(), 0));
            } else {
                ordered.add(step);
            }
        }
        ordered.addAll(raises);
        return ordered;
    }

    private void setAcls(List<AclChange> changes, int doneBefore, Progress progress) throws InterruptedException {
        int done = doneBefore;
        for (List<AclChange> group : Batches.groups(changes)) {
            progress.sending(done + group.size());
            List<KeeperException.Code> outcomes = permissions.tree().setAcls(group);
            int applied = Collections.frequency(outcomes, KeeperException.Code.OK);
            if (applied < group.size()) {
                throw aclFailure(group, outcomes, done, progress);
            }
            done += applied;
            progress.written(done);
        }
    }

    /** The changes after a failed one were under way already. If any of them was made, the whole group stays in doubt. */
    private ShellFailure aclFailure(
            List<AclChange> group, List<KeeperException.Code> outcomes, int doneBefore, Progress progress) {
        int first = (int)
                outcomes.stream().takeWhile(KeeperException.Code.OK::equals).count();
        for (int at = first; at < group.size(); at++) {
            if (UNANSWERED.contains(outcomes.get(at))) {
                return KeeperFailures.of(
                        KeeperException.create(outcomes.get(at), group.get(at).path()));
            }
        }
        for (int at = first; at < group.size(); at++) {
            if (outcomes.get(at) != KeeperException.Code.OK) {
                rejectedAcls.add(group.get(at).path());
            }
        }
        int applied = group.size() - rejectedAcls.size();
        if (applied == first) {
            progress.written(doneBefore + first);
        }
        String path = group.get(first).path();
        return explain(path, KeeperException.create(outcomes.get(first), path), doneBefore + applied);
    }

    static ShellFailure explain(String path, KeeperException reason, int doneBefore) {
        String overtaken = switch (reason.code()) {
            case BADVERSION -> path + " was changed by somebody else since the plan was made";
            case NODEEXISTS -> path + " was created by somebody else since the plan was made";
            case NONODE -> path + " was removed by somebody else since the plan was made";
            case NOTEMPTY -> path + " has children that the plan does not delete";
            default -> "";
        };
        String done = doneBefore == 0
                ? "nothing was changed"
                : "this transaction changed nothing, but " + doneBefore + " earlier steps were applied";
        if (overtaken.isEmpty()) {
            ShellFailure failure = KeeperFailures.of(reason);
            return failure.causing("Aborted: " + failure.getMessage() + "; " + done);
        }
        return ShellFailure.overtaken("Aborted: " + overtaken + "; " + done + ". Plan again.");
    }
}
