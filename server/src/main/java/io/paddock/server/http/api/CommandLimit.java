package io.paddock.server.http.api;

import io.paddock.outcome.ErrorCode;
import io.paddock.server.storage.ScratchDirectory;
import io.paddock.server.storage.zookeeper.SnapshotConversion;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Admits one run of a command at a time, and none for a while after a successful one. Thread-safe. */
final class CommandLimit {
    private final long intervalNanos;
    private final Path directory;
    private final AtomicBoolean isRunning = new AtomicBoolean();
    private volatile long nextNanos = System.nanoTime();

    /** @param directory for the temporary files of a run */
    CommandLimit(int intervalMs, Path directory) {
        this.intervalNanos = TimeUnit.MILLISECONDS.toNanos(intervalMs);
        this.directory = directory;
    }

    /** Begins a run, or fails with status 429. */
    Run begin() throws Failure, IOException {
        if (!isRunning.compareAndSet(false, true)) {
            throw busy("this command is already running on this server");
        }
        try {
            long leftNanos = nextNanos - System.nanoTime();
            if (leftNanos > 0) {
                throw busy("admin.rateLimiterIntervalInMS allows this command again in "
                        + (TimeUnit.NANOSECONDS.toSeconds(leftNanos) + 1) + " s");
            }
            return new Run(new ScratchDirectory(directory, directory.toFile()::getUsableSpace));
        } catch (Failure | IOException failed) {
            isRunning.set(false);
            throw failed;
        }
    }

    static Failure busy(String message) {
        return new Failure(Failure.BUSY, Failure.nameOf(ErrorCode.THROTTLED_OP), message);
    }

    /** An admitted run. Owned by one thread. */
    final class Run implements Closeable {
        /** Four runs can convert a file at the same time. */
        private static final int HEAP_SHARE = 16;

        private final ScratchDirectory scratch;
        private boolean isClosed;

        private Run(ScratchDirectory scratch) {
            this.scratch = scratch;
        }

        ScratchDirectory scratch() {
            return scratch;
        }

        SnapshotConversion conversion() {
            return new SnapshotConversion(scratch, Runtime.getRuntime().maxMemory() / HEAP_SHARE);
        }

        /** Ends the run and begins the pause. Call it before the reply is complete, which the next request may follow. */
        void succeed() throws IOException {
            nextNanos = System.nanoTime() + intervalNanos;
            close();
        }

        @Override
        public void close() throws IOException {
            if (!isClosed) {
                isClosed = true;
                try {
                    scratch.close();
                } finally {
                    isRunning.set(false);
                }
            }
        }
    }
}
