package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;

/** Waits until a znode exists, or until it is deleted. */
public final class WaitForCommand implements ShellCommand {
    private static final long RETRY_MS = 1_000;

    @Override
    public Syntax syntax() {
        return Syntax.named("wait-for", "Waits until a znode exists, or until it is deleted.")
                .flag("wait until it is deleted", "--gone")
                .value("ms", "give up after this time, and exit with status 1", "--timeout")
                .argument(Syntax.PATH, "the znode")
                .status(ExitStatus.REFUSED, "the time of --timeout is over")
                .example("wait-for /app/ready", "before starting a program that needs it")
                .example("wait-for --gone --timeout 60000 /maintenance", "waits for at most a minute");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String path = call.path(0);
        boolean isGoneWanted = call.has("--gone");
        long timeoutMs = call.number("--timeout", Long.MAX_VALUE / 1_000_000);
        long startNanos = System.nanoTime();
        LongSupplier millisLeft = () -> timeoutMs - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        Semaphore changed = new Semaphore(0);
        Watcher watcher = event -> changed.release();
        while (exists(call, watcher, millisLeft) == isGoneWanted) {
            long leftMs = millisLeft.getAsLong();
            if (leftMs <= 0) {
                throw ShellFailure.refused(path + (isGoneWanted ? " still exists" : " still does not exist") + " after "
                        + timeoutMs + " ms");
            }
            call.output().progress("Waiting for " + path + (isGoneWanted ? " to be deleted" : ""));
            // An expired session loses its watch, so check from time to time.
            boolean isChanged = changed.tryAcquire(Math.min(leftMs, RETRY_MS), TimeUnit.MILLISECONDS);
            if (isChanged) {
                changed.drainPermits();
            }
        }
        call.output().endProgress();
        if (call.output().isJson()) {
            call.output().json(Json.object("path", Json.string(path)).and("exists", Json.bool(!isGoneWanted)));
        }
    }

    /** Asks again after a lost connection or session, as long as time is left. */
    private static boolean exists(Invocation call, Watcher watcher, LongSupplier millisLeft)
            throws KeeperException, InterruptedException {
        while (true) {
            try {
                return call.session().zooKeeperOfAnySession().exists(call.path(0), watcher) != null;
            } catch (KeeperException.ConnectionLossException | KeeperException.SessionExpiredException lost) {
                if (millisLeft.getAsLong() <= 0) {
                    throw lost;
                }
            }
        }
    }
}
