package io.paddock.ratis.server.impl;

import io.paddock.ratis.server.leader.LeaderState.StepDownReason;
import io.paddock.ratis.util.TimeDuration;

/**
 * Lets a leader that has committed its own removal step down. It then ends like a follower that was removed.
 *
 * <p>Ratis closes the server at once. It holds the server's lock meanwhile and waits for the appenders and the log's
 * writer, which may need that lock.
 */
final class RemovedLeader {
    private static final long STOP_CHECK_MS = 100;

    private RemovedLeader() {}

    /** Ratis sleeps under the server's lock, so a stop would wait for it. {@link #stepDown} pauses instead. */
    static TimeDuration skipSleep(TimeDuration unused) {
        return TimeDuration.ZERO;
    }

    static void stepDown(RaftServerImpl server) {
        pauseForAppenders(server);
        long term = server.getState().getCurrentTerm();
        server.getRole().getLeaderState().ifPresent(leader -> leader.stepDown(term, StepDownReason.FORCE));
    }

    /** Gives them an election timeout to send the commit, unless the server stops. */
    private static void pauseForAppenders(RaftServerImpl server) {
        long leftMs = server.properties().minRpcTimeoutMs();
        try {
            while (leftMs > 0 && server.getRole().getLeaderState().isPresent()) {
                Thread.sleep(Math.min(leftMs, STOP_CHECK_MS));
                leftMs -= STOP_CHECK_MS;
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
