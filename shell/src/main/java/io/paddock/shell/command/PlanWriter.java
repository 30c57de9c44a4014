package io.paddock.shell.command;

import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.provision.Apply;
import io.paddock.shell.provision.Plan;
import io.paddock.shell.provision.RollbackFile;
import io.paddock.shell.provision.Scope;
import io.paddock.shell.tree.Batches;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.function.IntConsumer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * Executes plans for a command: asks for confirmation, saves a backup, and writes. Only for the thread that runs
 * commands.
 */
final class PlanWriter {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS").withZone(ZoneOffset.UTC);
    private static final int BAR_WIDTH = 30;

    private final Invocation call;
    private boolean isBackupWanted;

    /** Creates a writer, which saves a backup of what its first plan replaces unless an option disables that. */
    PlanWriter(Invocation call) {
        this.call = call;
        this.isBackupWanted = !call.has("--no-backup");
    }

    /** Adds the options that this class supports. */
    static Syntax options(Syntax syntax) {
        return syntax.flag("do not ask for confirmation", "--yes", "-y")
                .value("file", "where to back up replaced data (default: paddock-backup-TIME.json)", "--backup")
                .flag("keep no rollback file", "--no-backup")
                .value(
                        "bytes",
                        "the maximum size of a transaction (default: " + Batches.BYTES_MAX + ")",
                        "--batch-bytes");
    }

    /** Executes a plan on the shell's own servers. For an empty plan, it writes only the marker, if that changes. */
    void write(Scope scope, Plan plan, String revision) throws KeeperException, InterruptedException {
        write(call.zooKeeper(), call.session().servers(), scope, plan, revision);
    }

    /** Executes a plan on other servers, whose name the backup contains. */
    void write(ZooKeeper zooKeeper, String servers, Scope scope, Plan plan, String revision)
            throws KeeperException, InterruptedException {
        if (plan.isEmpty()) {
            if (plan.isMarkerStale()) {
                apply(zooKeeper, scope, plan, revision, done -> {});
                call.output().remark("Recorded that '" + scope.source() + "' owns " + plan.root());
            }
            return;
        }
        boolean isAgreed = call.has("--yes") || call.host().isConfirmed("Apply these changes?");
        if (!isAgreed) {
            throw ShellFailure.refused("Cancelled; nothing was changed");
        }
        if (isBackupWanted) {
            keepBackup(servers, plan);
            isBackupWanted = false;
        }
        int all = plan.changes().size();
        try {
            apply(zooKeeper, scope, plan, revision, done -> call.output().progress(bar(done, all)));
        } finally {
            call.output().endProgress();
        }
        call.output().remark("Applied " + all + (all == 1 ? " change" : " changes"));
    }

    private void apply(ZooKeeper zooKeeper, Scope scope, Plan plan, String revision, IntConsumer progress)
            throws KeeperException, InterruptedException {
        new Apply(zooKeeper, scope, call.intValue("--batch-bytes", Batches.BYTES_MAX), progress)
                .run(plan, ProvisionOptions.marker(call, scope, plan, revision));
    }

    private void keepBackup(String servers, Plan plan) {
        Path file = Path.of(
                call.value("--backup").orElseGet(() -> "paddock-backup-" + STAMP.format(Instant.now()) + ".json"));
        RollbackFile.write(file, servers, plan);
        call.output().remark("The replaced data is saved in " + file);
    }

    private static String bar(int done, int all) {
        int filled = Math.min(BAR_WIDTH, (int) ((long) BAR_WIDTH * done / all));
        return "[" + "#".repeat(filled) + ".".repeat(BAR_WIDTH - filled) + "] " + Math.min(done, all) + " of " + all;
    }
}
