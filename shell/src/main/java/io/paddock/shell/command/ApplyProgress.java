package io.paddock.shell.command;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.provision.Apply;
import io.paddock.provision.Journal;
import io.paddock.shell.line.CommandLineText;
import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/**
 * Follows the requests of one apply. It shows the progress, keeps the {@link Journal} of the rollback file, and reports
 * what was written if the apply ends early, also by a signal.
 *
 * <p>Guarded by its lock, because a shutdown hook calls it too.
 */
final class ApplyProgress implements Apply.Progress {
    private static final int BAR_WIDTH = 30;

    private final Invocation call;
    private final Apply apply;
    private final int shownSteps;
    private final @Nullable RandomAccessFile backup;
    private final String remedy;

    @GuardedBy("this")
    private Journal journal;

    @GuardedBy("this")
    private boolean isOver;

    private ApplyProgress(
            Invocation call, Apply apply, int shownSteps, @Nullable RandomAccessFile backup, String remedy) {
        this.call = call;
        this.apply = apply;
        this.shownSteps = shownSteps;
        this.backup = backup;
        this.remedy = remedy;
        this.journal = new Journal(0, 0, apply.stepCount());
    }

    /**
     * Sends the requests of an apply that has no rollback file.
     *
     * @param shownSteps the number that the progress bar reaches
     */
    static void run(Invocation call, Apply apply, int shownSteps) throws KeeperException, InterruptedException {
        boolean isCopy = call.name().equals("cp") || call.name().equals("mv");
        String remedy = isCopy
                ? "To finish, run the command again with -f"
                : "No rollback file has these changes. To finish, plan and run it again";
        new ApplyProgress(call, apply, shownSteps, null, remedy).run();
    }

    /** Sends the requests of an apply whose rollback file is written. */
    static void run(Invocation call, Apply apply, int shownSteps, Path backup)
            throws KeeperException, InterruptedException {
        try (RandomAccessFile file = new RandomAccessFile(backup.toFile(), "rwd")) {
            new ApplyProgress(
                            call,
                            apply,
                            shownSteps,
                            file,
                            "To undo them, run: rollback " + CommandLineText.quoted(backup.toString()))
                    .run();
        } catch (IOException e) {
            throw unwritable(backup, e);
        } catch (UncheckedIOException e) {
            throw unwritable(backup, Objects.requireNonNull(e.getCause()));
        }
    }

    private static ShellFailure unwritable(Path backup, IOException cause) {
        return ShellFailure.refused("Cannot update the rollback file " + backup + ": " + FileFailures.reason(cause));
    }

    private void run() throws KeeperException, InterruptedException {
        Thread hook = new Thread(this::end, "apply-report");
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            throw new InterruptedException();
        }
        try {
            apply.run(this);
        } finally {
            end();
            remove(hook);
        }
    }

    private static void remove(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            // The hook runs now, and finds nothing left to report.
        }
    }

    @Override
    public synchronized void sending(int steps) throws InterruptedException {
        if (isOver || Thread.interrupted()) {
            throw new InterruptedException();
        }
        Journal next = new Journal(journal.written(), steps, journal.all());
        save(next);
        journal = next;
    }

    @Override
    public synchronized void written(int steps) {
        journal = new Journal(steps, steps, journal.all());
        call.output().progress(bar((long) shownSteps * steps / journal.all(), shownSteps));
    }

    private synchronized void end() {
        if (isOver) {
            return;
        }
        isOver = true;
        call.output().endProgress();
        if (journal.sent() > 0 && !journal.isComplete()) {
            int unknown = journal.sent() - journal.written();
            call.output()
                    .remark("Incomplete: " + journal.written() + " of " + journal.all() + " steps were written"
                            + (unknown > 0 ? ", and perhaps the next " + unknown : "") + ". " + remedy);
        }
        save(journal);
    }

    private void save(Journal state) {
        try {
            if (backup != null) {
                state.writeTo(backup);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String bar(long done, int all) {
        int filled = (int) (BAR_WIDTH * done / all);
        return "[" + "#".repeat(filled) + ".".repeat(BAR_WIDTH - filled) + "] " + done + " of " + all;
    }
}
