package io.paddock.ratis.server.impl;

import io.paddock.ratis.server.leader.LeaderState.StepDownReason;

/**
 * Lets a leader that has committed its own removal step down. It then ends like a follower that was removed.
 *
 * <p>Ratis closes the server at once. It holds the server's lock meanwhile and waits for the appenders and the log's
 * writer, which may need that lock.
 */
final class RemovedLeader {
    private RemovedLeader() {}

    static void stepDown(RaftServerImpl server) {
        long term = server.getState().getCurrentTerm();
        server.getRole().getLeaderState().ifPresent(leader -> leader.stepDown(term, StepDownReason.FORCE));
    }
}
