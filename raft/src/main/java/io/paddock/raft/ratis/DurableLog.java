package io.paddock.raft.ratis;

import io.paddock.ratis.server.raftlog.RaftLog;
import io.paddock.ratis.server.raftlog.segmented.Backlog;
import java.io.IOException;
import java.util.Optional;

/** The rule that nothing on a server's disk gets ahead of its log. It outlives the runs of Ratis. Thread-safe. */
public final class DurableLog {
    /** The last entry that the state has got, if that was before its fsync. */
    private volatile Optional<Early> newest = Optional.empty();

    private record Early(RaftLog log, long index) {}

    /** Called by the apply thread before the state gets an entry. */
    void applying(RaftLog log, long index) {
        newest = index > log.getFlushIndex() ? Optional.of(new Early(log, index)) : Optional.empty();
    }

    /**
     * Waits until the log has an applied entry on disk.
     *
     * @throws IOException if the log was closed without it
     */
    public void await(long index) throws IOException {
        await(index, Long.MAX_VALUE);
    }

    /** Fails unless a closed log has all applied entries. */
    public void requireAll() throws IOException {
        await(Long.MAX_VALUE, 0);
    }

    private void await(long index, long timeoutNanos) throws IOException {
        Optional<Early> last = newest;
        if (last.isEmpty()) {
            return;
        }
        long due = Math.min(index, last.get().index());
        try {
            if (!Backlog.awaitFlushed(last.get().log(), due, timeoutNanos)) {
                throw new IOException("the log was closed before entry " + due + " was on disk");
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for the fsync of entry " + due, stopped);
        }
    }
}
