package io.paddock.shell.command.znode;

import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.znode.KnownZnodes.Gap;
import io.paddock.shell.command.znode.PendingChange.Change;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.program.ExitHook;
import io.paddock.shell.program.ProgramRun;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * Runs a program after changes, one run at a time, for {@code watch PATH -- PROGRAM}. With {@code --file}, it first
 * updates the {@link WatchedFile}, and the program is optional. For a single call, by the thread that runs commands.
 *
 * <p>The program succeeds on the newest state, or the command fails. So a failed run stays due, and {@link WatchScan}
 * finds what events do not show: after each gap in the connection, and periodically. An update of the file reads all
 * znodes anyway, and takes the place of that scan.
 */
final class ProgramWatch {
    private static final long RETRY_MS = 1_000;
    private static final long PAUSE_S_MAX = 60;
    private static final int CHECKS_PER_SESSION_TIMEOUT = 6;

    private final Invocation call;
    private final String root;
    private final List<String> program;
    private final long timeoutMs;
    private final Optional<WatchedFile> file;
    private final boolean isFollowing;
    private final WatchScan scan;
    private final PendingChange changes;
    private final Trouble rejection = new Trouble();
    private final Trouble refusal = new Trouble();
    private Optional<ZooKeeper> watching = Optional.empty();

    /** The client of the last complete check. */
    private Optional<ZooKeeper> client = Optional.empty();

    private boolean hasBegun;
    private boolean isOutageReported;
    private long checkAtNanos = System.nanoTime();
    private long runsLeft;
    private int lastStatus;
    private Optional<Failed> failed = Optional.empty();

    /** The changes since the last successful run, and when the program runs for them again. */
    private record Failed(Change change, long pauseS, long repeatAtNanos) {}

    ProgramWatch(Invocation call) {
        this.call = call;
        this.root = call.path(0);
        this.program = call.argumentsFrom(1);
        this.timeoutMs = call.number("--timeout", Long.MAX_VALUE);
        this.runsLeft = call.number("-n", Long.MAX_VALUE);
        this.file = call.value("--file").map(name -> new WatchedFile(call, name));
        this.isFollowing = call.has("-f") || file.isPresent();
        this.scan = new WatchScan(root, isFollowing, call.output());
        this.changes = new PendingChange(file.isPresent() ? _ -> {} : scan::changed);
    }

    /** Returns after the number of runs that the options name, and fails with the status of the last one. */
    void run() throws InterruptedException {
        if (timeoutMs <= 0) {
            throw call.usage("--timeout must be above 0");
        }
        // The first change may come months later.
        if (!program.isEmpty() && !ProgramRun.isRunnable(program.get(0))) {
            throw ShellFailure.refused("Cannot run '" + program.get(0) + "': no such executable file");
        }
        try {
            while (runsLeft > 0) {
                step();
            }
        } finally {
            watching.ifPresent(last -> WatchCommand.stop(last, root, changes));
        }
        if (lastStatus != 0) {
            throw ShellFailure.silent(ExitStatus.ofChild(lastStatus));
        }
    }

    private void step() throws InterruptedException {
        long nowNanos = System.nanoTime();
        long untilCheckNanos = checkAtNanos - nowNanos;
        long untilRepeatNanos =
                failed.map(last -> last.repeatAtNanos - nowNanos).orElse(Long.MAX_VALUE);
        Optional<Change> change = Optional.empty();
        try {
            if (changes.hasGap() || untilCheckNanos <= 0) {
                check();
                return;
            }
            change = changes.take(Math.min(untilCheckNanos, untilRepeatNanos));
            if (change.isPresent() && needsRun(change.get())) {
                Change next = change.get();
                runFor(failed.map(last -> last.change.then(next)).orElse(next));
                runsLeft--;
                scheduleRepeat(next);
            } else if (untilRepeatNanos <= 0 && !changes.hasGap()) {
                Change again = failed.orElseThrow().change;
                runFor(again);
                scheduleRepeat(again);
            }
            return;
        } catch (KeeperException e) {
            awaitServers(KeeperFailures.of(e));
        } catch (ShellFailure failure) {
            awaitServers(failure);
        }
        change.ifPresent(changes::add);
    }

    /** Updates the file, if there is one. Returns false if its text has stayed the same. */
    private boolean needsRun(Change change) throws KeeperException, InterruptedException {
        if (file.isEmpty()) {
            return true;
        }
        WatchedFile.Outcome outcome = file.get().update(call.session().zooKeeperOfAnySession());
        if (outcome == WatchedFile.Outcome.UNSTEADY) {
            changes.add(change);
        }
        return outcome == WatchedFile.Outcome.CHANGED;
    }

    private void scheduleRepeat(Change change) {
        if (lastStatus == 0 || runsLeft == 0) {
            failed = Optional.empty();
            return;
        }
        long pauseS = failed.map(last -> Math.min(2 * last.pauseS, PAUSE_S_MAX)).orElse(1L);
        Change due = failed.map(last -> last.change.then(change)).orElse(change);
        failed = Optional.of(new Failed(due, pauseS, System.nanoTime() + TimeUnit.SECONDS.toNanos(pauseS)));
        call.output().remark("Running " + program.get(0) + " again in " + pauseS + " s");
    }

    /** Once the watch has begun, it outlasts any outage. */
    private void awaitServers(ShellFailure failure) throws InterruptedException {
        boolean isPassing = failure.status().equals(ExitStatus.NO_CONNECTION)
                || failure.kind().equals(KeeperException.Code.THROTTLEDOP.name());
        if (!hasBegun || !isPassing || isRejectedForGood()) {
            throw failure;
        }
        if (isSessionRefusedForGood()) {
            throw ShellFailure.noConnection("The servers accept new sessions, but not that of this watch, as happens"
                    + " when their data has been replaced; start the watch again");
        }
        if (!isOutageReported) {
            call.output().remark(failure.getMessage() + "; still trying");
            isOutageReported = true;
        }
        changes.openGap();
        TimeUnit.MILLISECONDS.sleep(RETRY_MS);
    }

    /** A server that stops during a handshake seems to reject the certificate too, but not for a session timeout. */
    private boolean isRejectedForGood() {
        return rejection.lasts(call.session().isRejected(), call.session().timeoutMs());
    }

    /**
     * A server refuses a client that has seen a newer zxid than its own, and the client then tries without end. A server
     * that only lags catches up within a session timeout.
     */
    private boolean isSessionRefusedForGood() throws InterruptedException {
        return refusal.lasts(call.session().isAloneRefused(), call.session().timeoutMs());
    }

    private void check() throws KeeperException, InterruptedException {
        ZooKeeper zooKeeper = call.session().zooKeeperOfAnySession();
        long connection = changes.connection();
        Gap gap = changes.hasGap() ? Gap.CONNECTION : Gap.NONE;
        if (!client.equals(Optional.of(zooKeeper))) {
            gap = Gap.SESSION;
        }
        if (gap != Gap.NONE) {
            // A new session may be on a server that lags behind the state of the last run.
            zooKeeper.sync(root);
            zooKeeper.addWatch(
                    root, changes, isFollowing ? AddWatchMode.PERSISTENT_RECURSIVE : AddWatchMode.PERSISTENT);
            watching = Optional.of(zooKeeper);
        }
        boolean hasMissed =
                file.isPresent() ? gap != Gap.NONE || file.get().isCheckDue() : scan.findsMissedChange(zooKeeper, gap);
        client = Optional.of(zooKeeper);
        changes.closeGap(connection);
        // The outage may be the reason why the last run has failed.
        boolean isRetried = gap != Gap.NONE && failed.isPresent();
        // An earlier watch may have ended between its file and its program.
        boolean runsAtStart = call.has("--initial") || file.isPresent();
        if (hasBegun ? hasMissed || isRetried : runsAtStart) {
            changes.add(new Change(PendingChange.SUBTREE, root));
        }
        if (!hasBegun) {
            call.output().remark("Watching " + root + (isFollowing ? " and its descendants" : ""));
        }
        hasBegun = true;
        isOutageReported = false;
        rejection.end();
        refusal.end();
        checkAtNanos = System.nanoTime()
                + TimeUnit.MILLISECONDS.toNanos(zooKeeper.getSessionTimeout()) / CHECKS_PER_SESSION_TIMEOUT;
    }

    private void runFor(Change change) throws KeeperException, InterruptedException {
        Map<String, String> variables = new HashMap<>(call.session().variables());
        if (file.isPresent()) {
            variables.put("PADDOCK_EVENT", PendingChange.SUBTREE);
            variables.put("PADDOCK_PATH", root);
            variables.put("PADDOCK_FILE", file.get().path().toString());
            lastStatus = program.isEmpty() ? 0 : execute(variables, file.get().bytes());
            return;
        }
        byte[] data = new byte[0];
        // The event must fit the data, which is newer.
        String event = change.event().equals("deleted") ? "created" : change.event();
        try {
            byte[] dataOrNull = call.session().zooKeeperOfAnySession().getData(change.path(), false, null);
            data = Objects.requireNonNullElse(dataOrNull, data);
        } catch (KeeperException.NoNodeException gone) {
            event = "deleted";
        } catch (KeeperException.NoAuthException closed) {
            if (change.path().equals(root)) {
                throw closed;
            }
            runFor(new Change(PendingChange.SUBTREE, root));
            return;
        }
        variables.put("PADDOCK_EVENT", event);
        variables.put("PADDOCK_PATH", change.path());
        lastStatus = execute(variables, data);
    }

    private int execute(Map<String, String> variables, byte[] data) throws InterruptedException {
        ProgramRun run = new ProgramRun();
        ExitHook hook = ExitHook.add("stop-program", run::close);
        try (hook;
                run) {
            long firstMs = call.has("--timeout") ? timeoutMs : call.session().timeoutMs();
            OptionalInt status = run.run(program, variables, data, firstMs);
            if (status.isEmpty() && !call.has("--timeout")) {
                call.output()
                        .remark("Warning: " + program.get(0) + " has run for " + firstMs
                                + " ms, and further changes wait for it. 'watch --timeout' stops a program that hangs");
                status = run.await(timeoutMs);
            }
            if (status.isEmpty()) {
                call.output().remark(program.get(0) + " has not ended within " + timeoutMs + " ms; stopping it");
            } else if (status.getAsInt() != 0) {
                call.output().remark(program.get(0) + " exited with status " + status.getAsInt());
            }
            return status.orElse(ExitStatus.REFUSED.code());
        } catch (IOException e) {
            String failure = ProgramRun.failureToStart(program.get(0), e);
            if (!ProgramRun.canStartAny()) {
                throw ShellFailure.refused(failure + ". This process can start no program at all, as happens after an"
                        + " update of Java; start the watch again");
            }
            call.output().remark(failure);
            return ExitStatus.REFUSED.code();
        }
    }

    /** Something that ends the watch only if it does not pass. */
    private static final class Trouble {
        private OptionalLong sinceNanos = OptionalLong.empty();

        /** Takes an observation, and returns whether all of them have shown the trouble for this time. */
        boolean lasts(boolean isPresent, long ms) {
            if (!isPresent) {
                end();
                return false;
            }
            long beginNanos = sinceNanos.orElseGet(System::nanoTime);
            sinceNanos = OptionalLong.of(beginNanos);
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNanos) >= ms;
        }

        void end() {
            sinceNanos = OptionalLong.empty();
        }
    }
}
