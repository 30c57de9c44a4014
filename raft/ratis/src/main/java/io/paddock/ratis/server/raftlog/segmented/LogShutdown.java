package io.paddock.ratis.server.raftlog.segmented;

import io.paddock.ratis.util.ConcurrentUtils;
import io.paddock.ratis.util.TimeDuration;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** Closes a log after its last fsync. Ratis' own way can deadlock, or fail a slow fsync. */
final class LogShutdown {
    private static final TimeDuration FLUSH_TIME_MAX = TimeDuration.ONE_MINUTE;

    private LogShutdown() {}

    /**
     * The thread that evicts segments from memory may be waiting for the log's lock, which Ratis holds while it waits for that thread. So this thread ends
     * before. Ratis also drops the entries that wait for the disk, although the state may have applied them.
     */
    static void close(SegmentedRaftLog log) throws IOException {
        log.cacheEviction.close();
        try {
            // The owner of the state finds out whether they are on disk.
            var _ = Backlog.awaitFlushed(log, log.getLastCommittedIndex(), FLUSH_TIME_MAX.toLong(TimeUnit.NANOSECONDS));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        log.close$ratis();
    }

    /**
     * Ratis gives the thread that writes the log three seconds and then closes its file, so that a slow flush ends as a
     * failed one and stops the server. So this waits for the thread first, and must wake it as Ratis would.
     */
    static void close(SegmentedRaftLogWorker writer) {
        writer.running = false;
        writer.queue.offer(new EmptyTask());
        ConcurrentUtils.shutdownAndWait(FLUSH_TIME_MAX, writer.workerThreadExecutor, null);
        writer.backlog.close();
        writer.close$ratis();
    }
}
