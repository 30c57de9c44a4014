package io.paddock.server.migration;

import io.paddock.server.process.SystemErrors;
import io.paddock.server.storage.zookeeper.HistoryChangedException;
import io.paddock.server.storage.zookeeper.ZooKeeperCopy;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import io.paddock.store.StoreFailureListener;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a copy of ZooKeeper's state up to date, and loads it anew when the files require that. Owned by one thread. */
final class FileFollower implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(FileFollower.class);

    private static final int AT_ONCE = 10_000;
    /** By then ZooKeeper has usually committed or dropped a transaction. Applying it shortens the switch. */
    private static final long HELD_MS_MAX = 15_000;
    /** A follower may begin a snapshot before it has logged the last transaction in it. */
    private static final long SNAPSHOT_AHEAD_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ZooKeeperFolders folders;
    private final Path directory;
    private final StoreFailureListener failures;
    private final TakeoverProgress progress;
    private final Runnable onLoad;
    private Optional<ZooKeeperCopy> copy = Optional.empty();
    private long levelNanos = System.nanoTime();

    FileFollower(
            ZooKeeperFolders folders,
            Path directory,
            StoreFailureListener failures,
            TakeoverProgress progress,
            Runnable onLoad) {
        this.onLoad = onLoad;
        this.folders = folders;
        this.directory = directory;
        this.failures = failures;
        this.progress = progress;
    }

    /** Reads on. Returns the copy if it has reached the end of the log. After an exception, the next call begins anew. */
    Optional<ZooKeeperCopy> advance() throws IOException {
        Optional<ZooKeeperCopy> current = advance(SNAPSHOT_AHEAD_NANOS);
        if (current.isPresent()) {
            current.get().applyHeldBefore(System.currentTimeMillis() - HELD_MS_MAX);
        }
        return current;
    }

    /** Returns the copy with everything that a stopped ZooKeeper has written. */
    ZooKeeperCopy readToTheEnd() throws IOException {
        Optional<ZooKeeperCopy> complete = Optional.empty();
        while (complete.isEmpty()) {
            complete = advance(0);
        }
        return complete.get();
    }

    private Optional<ZooKeeperCopy> advance(long snapshotAheadNanos) throws IOException {
        try {
            ZooKeeperCopy current = loaded();
            if (!current.follow(AT_ONCE)) {
                long lagS = TimeUnit.MILLISECONDS.toSeconds(Math.max(0, System.currentTimeMillis() - current.timeMs()));
                progress.report(
                        TakeoverProgress.Phase.FOLLOWING,
                        "Reading the log at " + ZooKeeperFolders.text(current.lastZxid()) + ", " + lagS + " s behind.");
                return Optional.empty();
            }
            if (!current.isBehindSnapshot()) {
                levelNanos = System.nanoTime();
            } else if (System.nanoTime() - levelNanos >= snapshotAheadNanos) {
                return beginAgain("ZooKeeper has a snapshot that is ahead of its log");
            }
            return copy;
        } catch (HistoryChangedException | NoSuchFileException changed) {
            return beginAgain(SystemErrors.explain(changed));
        } catch (IOException failed) {
            close();
            throw failed;
        }
    }

    private Optional<ZooKeeperCopy> beginAgain(String reason) throws IOException {
        LOG.info("importing ZooKeeper's newest snapshot again: {}", reason);
        close();
        return copy;
    }

    private ZooKeeperCopy loaded() throws IOException {
        if (copy.isEmpty()) {
            onLoad.run();
            progress.report(TakeoverProgress.Phase.IMPORTING, "Verifying the newest snapshot.");
            copy = Optional.of(ZooKeeperCopy.load(
                    folders,
                    directory,
                    failures,
                    (znodes, total) -> progress.report(
                            TakeoverProgress.Phase.IMPORTING, "Imported " + znodes + " of " + total + " znodes.")));
            levelNanos = System.nanoTime();
        }
        return copy.get();
    }

    /** Returns the copy, if there is one, for the caller to change and close. */
    Optional<ZooKeeperCopy> take() {
        Optional<ZooKeeperCopy> taken = copy;
        copy = Optional.empty();
        return taken;
    }

    @Override
    public void close() throws IOException {
        Optional<ZooKeeperCopy> taken = take();
        if (taken.isPresent()) {
            taken.get().close();
        }
    }
}
