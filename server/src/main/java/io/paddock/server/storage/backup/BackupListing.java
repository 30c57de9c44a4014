package io.paddock.server.storage.backup;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Lists the backups in a thread of its own. Their directory is often on a share, where any call may wait without end.
 * So at most one listing runs, and nobody waits for it beyond a deadline that counts from its begin: a share that hangs
 * costs one thread, and delays no later caller. Thread-safe.
 */
final class BackupListing {
    /** A directory hangs if it has not answered for this time. */
    private static final Duration ANSWER_MAX = Duration.ofSeconds(10);

    /** A statistic waits this long for a new listing, and otherwise uses the last one. */
    private static final Duration STATISTIC_WAIT = Duration.ofMillis(100);

    private final BackupFolder folder;
    private final Backups.Host host;

    @GuardedBy("this")
    private Attempt attempt = new Attempt(CompletableFuture.completedFuture(List.of()), 0);

    private volatile List<SavedBackup> last = List.of();
    private volatile boolean isUnreadable;

    private record Attempt(CompletableFuture<List<SavedBackup>> result, long beginNanos) {}

    BackupListing(BackupFolder folder, Backups.Host host) {
        this.folder = folder;
        this.host = host;
    }

    /** Returns the present backups, the newest first. Fails if the directory hangs. */
    List<SavedBackup> current() throws IOException {
        try {
            // A listing that is under way may lack the newest file.
            var _ = awaitEnd(latest(), ANSWER_MAX);
            Attempt own = begin();
            if (!awaitEnd(own, ANSWER_MAX)) {
                throw new IOException(folder.path() + " has not answered for " + ANSWER_MAX.toSeconds() + " s");
            }
            return own.result().get();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof UncheckedIOException cause ? cause.getCause() : new IOException(failed);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while listing " + folder.path());
        }
    }

    /** Returns the state for statistics, and has it renewed. */
    Backups.Directory recent() {
        Attempt running = begin();
        try {
            var _ = awaitEnd(running, STATISTIC_WAIT);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        return new Backups.Directory(
                last, isUnreadable, !running.result().isDone() && leftNanos(running, ANSWER_MAX) <= 0);
    }

    /** Returns the size of the backups at the last listing. Does not wait. */
    long bytes() {
        return last.stream().mapToLong(SavedBackup::bytes).sum();
    }

    private synchronized Attempt latest() {
        return attempt;
    }

    private synchronized Attempt begin() {
        if (attempt.result().isDone()) {
            attempt = new Attempt(
                    CompletableFuture.supplyAsync(this::list, host.listing()),
                    host.nanoTime().getAsLong());
        }
        return attempt;
    }

    private boolean awaitEnd(Attempt running, Duration timeout) throws InterruptedException {
        try {
            var _ = running.result().get(leftNanos(running, timeout), TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException failed) {
            return true;
        } catch (TimeoutException late) {
            return false;
        }
    }

    private long leftNanos(Attempt running, Duration timeout) {
        return timeout.toNanos() - (host.nanoTime().getAsLong() - running.beginNanos());
    }

    private List<SavedBackup> list() {
        try {
            // NFS can list a directory from its cache, but always asks its server for the free space.
            var _ = host.freeBytes().applyAsLong(folder.path());
            last = List.copyOf(withoutReplaced());
            isUnreadable = false;
            return last;
        } catch (IOException unreadable) {
            isUnreadable = true;
            throw new UncheckedIOException(unreadable);
        } catch (UncheckedIOException unreadable) {
            isUnreadable = true;
            throw unreadable;
        }
    }

    private List<SavedBackup> withoutReplaced() throws IOException {
        try {
            return folder.saved();
        } catch (NoSuchFileException replaced) {
            // A new backup has just replaced the oldest one.
            return folder.saved();
        }
    }
}
