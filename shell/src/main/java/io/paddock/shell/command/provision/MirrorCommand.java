package io.paddock.shell.command.provision;

import io.paddock.shell.command.DoubtfulPath;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.Place;
import io.paddock.shell.command.PlanWriter;
import io.paddock.shell.command.ProvisionOptions;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Slips;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;

/**
 * Changes a subtree to match another one, on the same or on other servers, once or continuously. For a single call, by
 * the thread that runs commands.
 */
public final class MirrorCommand implements ShellCommand {
    private static final long RETRY_MS = 1_000;

    private boolean hasCopied;

    @Override
    public Syntax syntax() {
        Syntax syntax = PlanWriter.options(ProvisionOptions.scope(Syntax.named(
                "mirror", "Changes a subtree to match another, also on other servers. Leaves out ephemerals.")));
        return Slips.wholeTree(ProvisionOptions.exposure(syntax))
                .flag("keep mirroring changes until stopped by Ctrl-C", "--continuous")
                .flag("only print the plan", "--dry-run")
                .flag("continue the sequence numbers of sequential znodes (the default)", "--numbers")
                .argument(Syntax.PATH + " from", "a path, or HOST:PORT/path")
                .argument(Syntax.PATH + " to", "a path, or HOST:PORT/path")
                .example("mirror /app zk2:2181/app --prune", "once, asks first")
                .example("mirror zk2:2181/app /app --continuous --yes", "until Ctrl-C");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        if (ProvisionOptions.isPruning(call)) {
            call.argumentsFrom(0).forEach(typed -> DoubtfulPath.check(call, typed));
        }
        if (call.argument(0).isEmpty()) {
            throw call.usage("The source is empty; name the subtree to mirror");
        }
        if (call.argument(1).isEmpty()) {
            throw call.usage("The target is empty; name the subtree of the mirror");
        }
        PlanWriter writer = new PlanWriter(call);
        if (!call.has("--continuous")) {
            try (Place from = Place.of(call, call.argument(0));
                    Place to = Place.of(call, call.argument(1))) {
                checkPlaces(call, from, to);
                new MirrorTarget(call, writer, from, to).copyAll(MirrorSource.readOnce(call, from));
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
            checkPlaces(call, from, to);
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

    /** Compares everything once, and then copies what changes. Returns when events may have been lost. */
    private void follow(Invocation call, PlanWriter writer, Place from, Place to)
            throws KeeperException, InterruptedException {
        try (MirrorWatch watch = new MirrorWatch(from, to)) {
            watch.start();
            MirrorSource source = new MirrorSource(call, from, watch);
            MirrorTarget target = new MirrorTarget(call, writer, from, to, watch::expect);
            target.copyAll(source.readAll());
            hasCopied = true;
            call.output().remark("Mirroring " + from.shown() + " to " + to.shown());
            while (true) {
                Set<String> changed = watch.take(source.nanosUntilSweep());
                if (watch.isLost()) {
                    return;
                }
                Set<String> swept = source.sweepIfDue();
                if (!changed.isEmpty() || !swept.isEmpty()) {
                    target.copyPart(source.readPart(changed, swept));
                }
            }
        }
    }

    private void checkPlaces(Invocation call, Place from, Place to) throws InterruptedException {
        if (from.isWithin(to) || to.isWithin(from)) {
            throw call.usage("The source and the target overlap");
        }
        // A mirror from one root to another is how a whole ensemble moves.
        if (!hasCopied && !from.path().equals("/")) {
            Slips.checkRoot(call, to);
        }
    }
}
