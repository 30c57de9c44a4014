package io.paddock.shell.command.znode;

import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.LocalNames;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.program.ChildProcess;
import io.paddock.shell.program.ExitHook;
import io.paddock.shell.session.Lease;
import io.paddock.shell.session.LeaseTimes;
import io.paddock.shell.session.OtherSession;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;

/**
 * Runs a program while holding a lock ({@code lock}) or while being the leader ({@code elect}).
 *
 * <p>The program runs only as long as the {@link Lease} of its znode lasts. With {@code elect}, the shell then becomes a
 * candidate again. For a single call, by the thread that runs commands.
 */
public final class LockCommand implements ShellCommand {
    private static final long RETRY_MS = 1_000;
    private static final String STANDING_AGAIN = "; standing for election again";

    private final String name;
    private boolean hasStood;
    private volatile boolean isShellExiting;

    public LockCommand(String name) {
        this.name = name;
    }

    @Override
    public Syntax syntax() {
        boolean isLock = isLock();
        return Syntax.named(
                        name,
                        isLock
                                ? "Runs a program while holding a lock. Exits with its status."
                                : "Runs a program while this machine is the leader. Exits with its status.")
                .value("ms", "give up after this time, and exit with status 1", "--timeout")
                .value("ms", "the time between SIGTERM and SIGKILL (default: up to 2000)", "--grace")
                .flag("when the program exits, let its children run on without the lock", "--leave-children")
                .argument(Syntax.PATH, "the znode under which the contenders queue")
                .rest("command", "after --, the program and its arguments; it gets a fencing token in PADDOCK_FENCE")
                .status(ExitStatus.REFUSED, "the time of --timeout is over")
                .status(
                        ExitStatus.NO_CONNECTION,
                        isLock
                                ? "no connection; or the lock was lost, and the shell has stopped the program"
                                : "no connection at the start; after a later loss, the shell queues again")
                .statusOfProgram("the status of the program")
                .example(
                        isLock ? "lock /locks/backup -- ./backup.sh" : "elect /leaders/cron -- ./cron.sh",
                        isLock ? "one at a time" : "one leader at a time, with failover")
                .example(name + " --timeout 0 /x -- true", "exits with 1 if another client is first");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String queue = call.path(0);
        List<String> program = call.argumentsFrom(1);
        if (program.isEmpty()) {
            throw call.usage("No program to run: add -- and the program");
        }
        call.session().writes().omitCommand();
        while (true) {
            try {
                contend(call, queue, program);
                return;
            } catch (ShellFailure failure) {
                standAgainOrFail(call, failure);
            } catch (KeeperException.ConnectionLossException
                    | KeeperException.SessionExpiredException
                    | KeeperException.SessionMovedException e) {
                standAgainOrFail(call, KeeperFailures.of(e));
            }
        }
    }

    private boolean isLock() {
        return name.equals("lock");
    }

    /** A candidate tries again until it is stopped, no matter how long the servers do not answer. */
    private void standAgainOrFail(Invocation call, ShellFailure failure) throws InterruptedException {
        if (isShellExiting) {
            throw ShellFailure.silent(ExitStatus.INTERRUPTED);
        }
        if (isLock() || !hasStood || !failure.status().equals(ExitStatus.NO_CONNECTION)) {
            throw failure;
        }
        call.output().remark(failure.getMessage() + STANDING_AGAIN);
        TimeUnit.MILLISECONDS.sleep(RETRY_MS);
    }

    private void contend(Invocation call, String queue, List<String> program)
            throws KeeperException, InterruptedException {
        try (OtherSession session = call.session().open(call.session().servers())) {
            LeaseTimes times = times(call, session.zooKeeper().getSessionTimeout());
            ChildProcess child = new ChildProcess(times.graceMs());
            ExitHook hook = releaseOnExit(child, session);
            try (hook;
                    child) {
                // A candidate may wait for months, during which an upgrade removes the watchdog's jar.
                child.startWatchdog(call.host().watchdogMain());
                String label = "pid " + ProcessHandle.current().pid() + " on "
                        + LocalNames.host(call.host().environment());
                Contender contender = new Contender(session, queue, label.getBytes(StandardCharsets.UTF_8));
                String path = contender.enter();
                hasStood = true;
                try (Lease lease = Lease.start(session, path, times)) {
                    Map<String, String> variables = new HashMap<>(call.session().variables());
                    variables.put("PADDOCK_LOCK", path);
                    variables.put("PADDOCK_FENCE", Long.toString(contender.fence(path)));
                    child.awaitWatchdog();
                    awaitTurn(call, queue, contender);
                    if (!lease.awaitFresh()) {
                        throw lost(lease, queue, "not started");
                    }
                    ChildProcess.Orphans orphans =
                            call.has("--leave-children") ? ChildProcess.Orphans.LEAVE : ChildProcess.Orphans.STOP;
                    finish(call, queue, lease, child.run(program, variables, lease::stopAtNanos, orphans));
                }
            }
        }
    }

    private LeaseTimes times(Invocation call, int sessionTimeoutMs) {
        LeaseTimes usual = LeaseTimes.of(sessionTimeoutMs);
        long graceMs = Math.max(0, call.number("--grace", usual.graceMs()));
        if (graceMs > usual.graceMsMax()) {
            throw ShellFailure.usage("With --grace " + graceMs + ", the program could outlive its session of "
                    + sessionTimeoutMs + " ms. Use at most " + usual.graceMsMax()
                    + ", or put a longer --timeout before '"
                    + name + "'; the servers' maxSessionTimeout limits it");
        }
        return new LeaseTimes(sessionTimeoutMs, graceMs);
    }

    /** A shell that gets a signal stops its program, and then leaves the queue without waiting for the expiry. */
    private ExitHook releaseOnExit(ChildProcess child, OtherSession session) {
        return ExitHook.add("release-lock", () -> {
            isShellExiting = true;
            child.close();
            session.close();
        });
    }

    private static void awaitTurn(Invocation call, String queue, Contender contender)
            throws KeeperException, InterruptedException {
        boolean isFirst = contender.awaitFirst(
                call.number("--timeout", Long.MAX_VALUE / 1_000_000),
                before -> call.output().progress("Waiting for " + queue + " (" + before + " ahead in the queue)"));
        call.output().endProgress();
        if (!isFirst) {
            throw ShellFailure.refused("Another client holds " + queue);
        }
    }

    private static void finish(Invocation call, String queue, Lease lease, ChildProcess.End end) {
        if (end.cause() == ChildProcess.Cause.DEADLINE) {
            throw lost(lease, queue, "stopped");
        }
        if (end.cause() == ChildProcess.Cause.WATCHDOG_LOST) {
            throw ShellFailure.refused("The watchdog was killed; the program was stopped");
        }
        if (end.hadOrphans()) {
            call.output().remark("Stopped the processes that the program left behind; --leave-children keeps them");
        }
        if (end.status() != 0) {
            throw ShellFailure.silent(ExitStatus.ofChild(end.status()));
        }
    }

    private static ShellFailure lost(Lease lease, String queue, String outcome) {
        String cause = lease.isDeleted() ? "The znode of this shell was deleted" : "The session was lost";
        return ShellFailure.noConnection(
                cause + ", so another client may hold " + queue + "; the program was " + outcome);
    }
}
