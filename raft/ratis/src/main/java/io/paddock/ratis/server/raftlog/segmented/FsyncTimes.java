package io.paddock.ratis.server.raftlog.segmented;

import java.io.IOException;

/** Reports each fsync of the log to its own server. Ratis' metrics belong to the process, and include the commit. */
public final class FsyncTimes {
    private FsyncTimes() {}

    /** A state machine that wants to know. */
    public interface Listener {
        /** Called by the log's thread after it has written and synced its buffer. */
        void logFlushed(long nanos);
    }

    static void flushOutStream(SegmentedRaftLogWorker worker) throws IOException {
        long begin = System.nanoTime();
        worker.flushOutStream$ratis();
        if (worker.stateMachine instanceof Listener listener) {
            listener.logFlushed(System.nanoTime() - begin);
        }
    }
}
