package io.paddock.shell.command;

import io.paddock.provision.Apply;
import io.paddock.provision.Permissions;
import io.paddock.provision.Plan;
import io.paddock.provision.RollbackFile;
import io.paddock.provision.RuleProtection;
import io.paddock.provision.Scope;
import io.paddock.provision.tree.Batches;
import io.paddock.provision.tree.EnsembleIdentity;
import io.paddock.provision.tree.Tree;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.ClientTree;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * Executes plans for a command: asks for confirmation, saves a backup, and writes. Only for the thread that runs
 * commands.
 */
public final class PlanWriter {
    private final Invocation call;
    private boolean isBackupWanted;

    /** A continuous mirror does not repeat these with each change. */
    private Set<String> lastWarnings = Set.of();

    /** Creates a writer, which saves a backup of what its first plan replaces unless an option disables that. */
    public PlanWriter(Invocation call) {
        this.call = call;
        this.isBackupWanted = !call.has("--no-backup");
    }

    /** Adds the options that this class supports. */
    public static Syntax options(Syntax syntax) {
        return PlanDisplay.options(kindOption(syntax))
                .flag("do not ask for confirmation", "--yes", "-y")
                .status(ExitStatus.DIFFERENT, "an invalid command line, or with --dry-run a plan that has changes")
                .value("file", "the rollback file (default: in ~/.local/state/paddock/rollback)", "--backup")
                .flag("keep no rollback file", "--no-backup")
                .value(
                        "bytes",
                        "the maximum size of a transaction (default: " + Batches.BYTES_MAX + ")",
                        "--batch-bytes");
    }

    /** Adds the option that accepts a server without containers or TTLs. */
    public static Syntax kindOption(Syntax syntax) {
        return syntax.flag("create persistent znodes if the server lacks containers or TTLs", "--allow-persistent");
    }

    /** Checks that a plan can be executed, and prints its warnings. Changes nothing. */
    public Apply prepare(ZooKeeper zooKeeper, Scope scope, Plan plan, String revision)
            throws KeeperException, InterruptedException {
        return prepare(zooKeeper, scope, plan, () -> revision);
    }

    /** Does the same with a revision that takes long to compute, and that a plan without changes does not need. */
    public Apply prepare(ZooKeeper zooKeeper, Scope scope, Plan plan, Supplier<String> revision)
            throws KeeperException, InterruptedException {
        Apply apply = Apply.prepare(
                new Permissions(new ClientTree(zooKeeper), scope.identities()),
                scope,
                plan,
                () -> ProvisionOptions.marker(call, scope, plan, revision.get()),
                call.intValue("--batch-bytes", Batches.BYTES_MAX));
        return checked(plan, apply);
    }

    /** Like {@link #prepare}, as if this session had every permission. The result must not be run. */
    public Apply prepareForReview(ZooKeeper zooKeeper, Scope scope, Plan plan)
            throws KeeperException, InterruptedException {
        Apply apply = Apply.prepare(
                Permissions.assumed(new ClientTree(zooKeeper), scope.identities()),
                scope,
                plan,
                () -> ProvisionOptions.marker(call, scope, plan, ""),
                Batches.BYTES_MAX);
        warn(plan, apply);
        return apply;
    }

    /** Like {@link #prepare}, for a subtree that stays without an owner. */
    public Apply prepareWithoutMarker(ZooKeeper zooKeeper, Scope scope, Plan plan)
            throws KeeperException, InterruptedException {
        Permissions permissions = new Permissions(new ClientTree(zooKeeper), scope.identities());
        int bytesMax = call.intValue("--batch-bytes", Batches.BYTES_MAX);
        return checked(plan, Apply.prepare(permissions, plan.changes(), plan.actual(), bytesMax));
    }

    /** Like {@link #prepareWithoutMarker}, see {@link Apply#prepareRestore}. */
    public Apply prepareRestore(ZooKeeper zooKeeper, Scope scope, Plan plan)
            throws KeeperException, InterruptedException {
        return checked(
                plan,
                Apply.prepareRestore(
                        new Permissions(new ClientTree(zooKeeper), scope.identities()),
                        plan,
                        call.intValue("--batch-bytes", Batches.BYTES_MAX)));
    }

    private Apply checked(Plan plan, Apply apply) throws KeeperException, InterruptedException {
        if (isBackupWanted) {
            RollbackFile.check(plan).forEach(note -> call.output().remark("Note: " + note));
        }
        warn(plan, apply);
        return apply;
    }

    /** Prints what a plan cannot keep or protect. Fails for what the user has not accepted. */
    public void warn(Plan plan, Apply apply) throws KeeperException, InterruptedException {
        if (!apply.lostKinds().isEmpty() && !call.has("--allow-persistent")) {
            throw ShellFailure.refused(
                    apply.lostKinds().get(0) + "; nothing was changed. Add --allow-persistent to accept that");
        }
        Set<String> warnings = new LinkedHashSet<>(plan.warnings());
        warnings.addAll(apply.lostKinds());
        warnings.addAll(apply.warnings());
        List<String> open = new ArrayList<>(plan.openSecrets());
        if (!open.isEmpty()) {
            open.removeIf(RuleProtection.of(apply.tree(), plan.root())::surelyCovers);
        }
        open.forEach(path -> warnings.add(
                "the secret " + path + " is readable without a login; protect it with $acl or $subtreeAcl"));
        warnings.stream()
                .filter(warning -> !lastWarnings.contains(warning))
                .forEach(warning -> call.output().remark("Warning: " + warning));
        lastWarnings = warnings;
        if (!open.isEmpty() && call.has("--strict-secrets")) {
            throw ShellFailure.refused(
                    "--strict-secrets forbids open secrets such as " + open.get(0) + "; nothing was changed");
        }
    }

    /** Returns the warnings on the last plan. */
    public Set<String> warnings() {
        return Collections.unmodifiableSet(lastWarnings);
    }

    /**
     * Executes a prepared plan. For an empty plan, it writes only the marker, if that changes.
     *
     * @param servers their name, for the backup
     */
    public void write(String servers, Scope scope, Plan plan, Apply apply)
            throws KeeperException, InterruptedException {
        if (plan.isEmpty()) {
            if (plan.isMarkerStale()) {
                run(apply);
                String part = plan.ownership().isPartial() ? "what it creates below " : "";
                call.output().remark("Recorded that '" + scope.source() + "' owns " + part + plan.root());
            } else if (apply.isMarking()) {
                run(apply);
            }
            return;
        }
        confirm();
        writeConfirmed(servers, scope, plan, apply);
    }

    /** Fails unless the user agrees to the plan. */
    public void confirm() {
        if (!call.has("--yes") && !call.host().isConfirmed("Apply these changes?")) {
            throw ShellFailure.refused("Cancelled; nothing was changed");
        }
    }

    /** The rest of {@link #write} for a plan that is not empty, after {@link #confirm}. */
    public void writeConfirmed(String servers, Scope scope, Plan plan, Apply apply)
            throws KeeperException, InterruptedException {
        // The bar counts the changes that the user saw. Markers, parents and sequence numbers take more steps.
        int all = plan.changes().size();
        if (isBackupWanted) {
            EnsembleIdentity identity = apply.tree().identity(plan.root());
            Path backup = keepBackup(new RollbackFile.Target(servers, identity), scope, plan, apply);
            isBackupWanted = false;
            try {
                ApplyProgress.run(call, apply, all, backup);
            } catch (ShellFailure failed) {
                noteRejectedAcls(backup, apply.rejectedAcls());
                throw failed;
            }
            if (identity.clusterId().isEmpty()) {
                rebind(backup, identity, apply.tree(), plan.root());
            }
        } else {
            ApplyProgress.run(call, apply, all);
        }
        call.output().remark("Applied " + all + (all == 1 ? " change" : " changes"));
    }

    /** Sends the requests without a question or a backup, and shows the progress. */
    public void run(Apply apply) throws KeeperException, InterruptedException {
        ApplyProgress.run(call, apply, apply.stepCount());
    }

    /** The user must see the failure of the apply, so a failure here does not replace it. */
    private void noteRejectedAcls(Path backup, List<String> paths) throws InterruptedException {
        try {
            if (!paths.isEmpty()) {
                RollbackFile.addRejectedAcls(backup, paths);
            }
        } catch (IOException e) {
            call.output().remark("Warning: " + backup + " does not list the rejected ACLs: " + e.getMessage());
        }
    }

    /** The apply is complete, so a failure here must not look like one of the apply. */
    private void rebind(Path backup, EnsembleIdentity before, Tree tree, String root) throws InterruptedException {
        try {
            if (before.landmarks().isEmpty() || !tree.stillHas(before)) {
                RollbackFile.rebind(backup, before, tree.identity(root));
            }
        } catch (IOException | KeeperException e) {
            call.output().remark("Warning: " + backup + " may not recognize its ensemble: " + e.getMessage());
        }
    }

    private Path keepBackup(RollbackFile.Target target, Scope scope, Plan plan, Apply apply)
            throws InterruptedException {
        if (call.value("--backup").filter(String::isEmpty).isPresent()) {
            throw call.usage("--backup is empty; name the rollback file");
        }
        Path file = call.value("--backup")
                .map(Path::of)
                .orElseGet(() -> new RollbackDirectory(call.host().environment()).newFile(Instant.now()));
        RollbackFile.write(file, target, scope, plan, apply);
        call.output().remark("The replaced data is saved in " + file);
        return file;
    }
}
