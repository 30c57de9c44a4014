package io.paddock.ratis.server.impl;

import io.paddock.ratis.util.TimeDuration;
import java.util.concurrent.TimeUnit;

/**
 * Ends a follower's election timeout when it is over. Ratis sleeps for a whole timeout between two checks, so it notices a
 * silent leader up to twice as late.
 */
final class ElectionTimer {

    /** The checks in one timeout while it is over, but the follower may not campaign yet. */
    private static final int OVERDUE_CHECKS = 20;

    private ElectionTimer() {}

    /** Called by the follower's own thread. Returns how much longer than intended the last sleep has taken. */
    static TimeDuration sleepUntilDue(TimeDuration timeout) throws InterruptedException {
        FollowerState follower = (FollowerState) Thread.currentThread();
        long timeoutNanos = timeout.toLong(TimeUnit.NANOSECONDS);
        long leftNanos = follower.server.getInfo().isListener()
                ? timeoutNanos
                : timeoutNanos - follower.getLastRpcTime().elapsedTime().toLong(TimeUnit.NANOSECONDS);
        TimeDuration extra = TimeDuration.valueOf(
                        leftNanos > 0 ? leftNanos : timeoutNanos / OVERDUE_CHECKS, TimeUnit.NANOSECONDS)
                .sleep();
        // This process was paused, so heartbeats may wait in its sockets, and the leader may have been paused too.
        while (extra.compareTo(follower.server.getSleepDeviationThreshold()) > 0) {
            extra = timeout.sleep();
        }
        return extra;
    }
}
