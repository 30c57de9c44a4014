package io.paddock.shell.command;

import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.provision.DesiredTree;
import io.paddock.shell.provision.Plan;
import io.paddock.shell.provision.PlanText;
import io.paddock.shell.provision.Planner;
import io.paddock.shell.provision.Scope;
import io.paddock.shell.tree.FetchedZnode;
import io.paddock.shell.tree.HiddenAcl;
import io.paddock.shell.tree.SubtreeReader.Detail;
import io.paddock.shell.tree.ZnodePaths;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/**
 * Changes a subtree to match another one, on the same or on other servers, once or continuously. For a single call, by
 * the thread that runs commands.
 */
final class MirrorCommand implements ShellCommand {
    private static final long QUIET_MS = 200;
    private static final long BUSY_MS_MAX = 2_000;
    private static final long LOOK_MS = 10_000;
    private static final long RETRY_MS = 1_000;

    private boolean hasCopied;

    @Override
    public Syntax syntax() {
        return PlanWriter.options(ProvisionOptions.scope(Syntax.named(
                        "mirror", "Changes a subtree to match another, also on other servers. Leaves out ephemerals.")))
                .flag("keep mirroring changes until stopped by Ctrl-C", "--continuous")
                .flag("only print the plan", "--dry-run")
                .flag("continue the sequence numbers of sequential znodes in the copy", "--numbers")
                .argument(Syntax.PATH + " from", "a path, or HOST:PORT/path")
                .argument(Syntax.PATH + " to", "a path, or HOST:PORT/path")
                .example("mirror /app zk2:2181/app --prune --adopt --yes", "once")
                .example("mirror zk2:2181/app /app --continuous --yes", "until Ctrl-C");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        if (ProvisionOptions.isPruning(call)) {
            call.argumentsFrom(0).forEach(typed -> DoubtfulPath.check(call, typed));
        }
        PlanWriter writer = new PlanWriter(call);
        if (!call.has("--continuous")) {
            try (Place from = Place.of(call, call.argument(0));
                    Place to = Place.of(call, call.argument(1))) {
                refuseOverlap(call, from, to);
                copy(call, writer, from, to);
            }
            return;
        }
        if (call.has("--dry-run")) {
            throw call.usage("--continuous cannot be combined with --dry-run");
        }
        while (true) {
            followUntilLost(call, writer);
            TimeUnit.MILLISECONDS.sleep(RETRY_MS);
        }
    }

    /** After the first copy, a lost connection or a concurrent change does not end the command. */
    private void followUntilLost(Invocation call, PlanWriter writer) throws KeeperException, InterruptedException {
        try (Place from = Place.of(call, call.argument(0));
                Place to = Place.of(call, call.argument(1))) {
            refuseOverlap(call, from, to);
            follow(call, writer, from, to);
        } catch (ShellFailure failure) {
            goOnAfter(call, failure);
        } catch (KeeperException e) {
            goOnAfter(call, KeeperFailures.of(e));
        }
    }

    private void goOnAfter(Invocation call, ShellFailure failure) {
        boolean isPassing = failure.status().equals(ExitStatus.NO_CONNECTION) || failure.isOvertaken();
        if (!hasCopied || !isPassing) {
            throw failure;
        }
        call.output().remark(failure.getMessage() + "; trying again");
    }

    /** Copies after a change, once no more changes arrive for a moment. Also checks from time to time. */
    private void follow(Invocation call, PlanWriter writer, Place from, Place to)
            throws KeeperException, InterruptedException {
        Semaphore changed = new Semaphore(0);
        Watcher watcher = event -> changed.release();
        ZooKeeper source = from.zooKeeper();
        long session = source.getSessionId();
        source.addWatch(from.path(), watcher, AddWatchMode.PERSISTENT_RECURSIVE);
        try {
            copy(call, writer, from, to);
            hasCopied = true;
            call.output().remark("Mirroring " + from.shown() + " to " + to.shown());
            // The shell may replace its session, and the new one has no such watch.
            while (from.zooKeeper().getSessionId() == session) {
                if (changed.tryAcquire(LOOK_MS, TimeUnit.MILLISECONDS)) {
                    awaitQuiet(changed);
                }
                copy(call, writer, from, to);
            }
        } finally {
            source.removeWatches(from.path(), watcher, Watcher.WatcherType.Any, true, (rc, p, ctx) -> {}, null);
        }
    }

    private static void awaitQuiet(Semaphore changed) throws InterruptedException {
        long busyUntil = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BUSY_MS_MAX);
        do {
            changed.drainPermits();
        } while (System.nanoTime() < busyUntil && changed.tryAcquire(QUIET_MS, TimeUnit.MILLISECONDS));
    }

    private static void refuseOverlap(Invocation call, Place from, Place to) throws InterruptedException {
        if (from.isWithin(to) || to.isWithin(from)) {
            throw call.usage("The source and the target overlap");
        }
    }

    private static void copy(Invocation call, PlanWriter writer, Place from, Place to)
            throws KeeperException, InterruptedException {
        Scope scope = ProvisionOptions.scope(call, to.path(), "mirror of " + from.shown());
        Collection<FetchedZnode> source = Subtree.read(
                        call,
                        from.zooKeeper(),
                        from.path(),
                        Detail.ALL,
                        path -> !ZnodePaths.isWithin("/zookeeper", path))
                .values();
        HiddenAcl.refuse(source, "");
        DesiredTree desired = DesiredTree.of(from.zooKeeper(), from.path(), source);
        Plan plan = ProvisionOptions.plan(call, to.zooKeeper(), scope, desired);
        if (!call.has("--continuous")) {
            ProvisionOptions.announce(call, plan);
        } else if (!plan.isEmpty()) {
            printTotals(call, plan);
        }
        if (!call.has("--dry-run")) {
            writer.write(to.zooKeeper(), servers(call, to), scope, plan, desired.revision());
            if (call.has("--numbers")) {
                // If the plan had nothing to write, its data is still current.
                Map<String, FetchedZnode> copies = plan.isEmpty() && !plan.isMarkerStale()
                        ? plan.actual()
                        : ProvisionOptions.actual(call, to.zooKeeper(), new Planner(scope));
                new SequenceNumbers(call).copy(source, from, to, copies);
            }
        } else if (!plan.isEmpty()) {
            throw ShellFailure.silent(ExitStatus.DIFFERENT);
        }
    }

    /** The output of a mirror that runs for days ends up in a log, which is no place for data. */
    private static void printTotals(Invocation call, Plan plan) {
        if (call.output().isJson()) {
            call.output().json(PlanText.totalsJson(plan));
        } else {
            call.output().line(PlanText.totals(plan));
        }
    }

    private static String servers(Invocation call, Place place) {
        String typed = place.shown();
        String servers = typed.substring(0, typed.length() - place.path().length());
        return servers.isEmpty() ? call.session().servers() : servers;
    }
}
