package io.paddock.shell.command.dispatch;

import io.paddock.shell.command.CommandHost;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Reports an interrupted command once, after Ctrl-C at the prompt or a signal that ends the process. Thread-safe. */
final class CommandStop {
    /** Within this time, a command that is writing meets the closed gate. */
    private static final long WRITE_MS_MAX = 1_000;

    /** How long the exit then waits for an interrupted command to report its writes. */
    private static final long END_MS_MAX = 5_000;

    private final CommandHost host;
    private final boolean mayWrite;
    private final Thread thread = Thread.currentThread();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicBoolean isReported = new AtomicBoolean();

    /** Called by the command's thread. */
    CommandStop(CommandHost host, boolean mayWrite) {
        this.host = host;
        this.mayWrite = mayWrite;
    }

    /** Returns the failure with the writes so far, or a silent one if they were reported. */
    ShellFailure failure() {
        List<String> lines = new ArrayList<>(host.session().writes().report());
        lines.add(0, lines.isEmpty() && mayWrite ? "Stopped; no znode was changed" : "Stopped");
        return isReported.getAndSet(true)
                ? ShellFailure.silent(ExitStatus.INTERRUPTED)
                : ShellFailure.stopped().withMessage(String.join(System.lineSeparator(), lines));
    }

    /** Records that the command has described the interruption in its own words. */
    void markReported() {
        isReported.set(true);
    }

    /** Records that the command has printed its last line. */
    void end() {
        ended.countDown();
    }

    /** Lets a command that has written end in order. Any other may wait for input, and is not waited for. */
    void stopForExit(boolean hasWritten) {
        if (ended.getCount() == 0 || !(hasWritten || mayWrite)) {
            return;
        }
        try {
            if (hasWritten && !ended.await(WRITE_MS_MAX, TimeUnit.MILLISECONDS)) {
                thread.interrupt();
                // After the timeout, this thread reports in its place.
                var _ = ended.await(END_MS_MAX, TimeUnit.MILLISECONDS);
            }
            CommandRunner.report(host.output(), failure());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
