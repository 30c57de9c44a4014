package io.paddock.ratis.server.impl;

import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.util.TimeDuration;
import io.paddock.ratis.util.TimeoutExecutor;
import io.paddock.ratis.util.function.CheckedRunnable;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Leaves the time-out of a request for a snapshot to its sender. Ratis never cancels its timer, which keeps a closed
 * server and its buffers in memory, and fails whichever request is pending when it expires.
 */
public final class PurgeTimeout {
    private PurgeTimeout() {}

    /** Starts no timer. */
    static void skipTimer(
            TimeoutExecutor timers,
            TimeDuration timeout,
            CheckedRunnable<?> task,
            Logger log,
            Supplier<String> error) {}

    /** Fails the pending request, so that Ratis accepts the next one. */
    public static void expire(RaftServer.Division division) {
        ((RaftServerImpl) division).snapshotRequestHandler.timeout();
    }
}
