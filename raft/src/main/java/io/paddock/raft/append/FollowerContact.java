package io.paddock.raft.append;

import io.paddock.raft.transport.Receipt;

/**
 * Dates the {@link Confirmations} of one follower by the leader's clock. A heartbeat arrives after it was sent, and after
 * the previous one by the interval that the follower has measured. So one that waits behind entries on a slow link still
 * counts from its arrival. Times are from {@link System#nanoTime}. Thread-safe.
 */
final class FollowerContact {
    /** The follower's clock may be faster by one in so many. */
    private static final int DRIFT_DIVISOR = 1_000;

    private final int follower;
    private final Confirmations confirmations;
    private volatile Heartbeat last = new Heartbeat(-1, 0);

    /** @param arrivedNanos it has not arrived earlier */
    private record Heartbeat(long callId, long arrivedNanos) {
        long plus(long elapsedNanos, long nowNanos) {
            return arrivedNanos + Math.min(elapsedNanos - elapsedNanos / DRIFT_DIVISOR, nowNanos - arrivedNanos);
        }
    }

    FollowerContact(int follower, Confirmations confirmations) {
        this.follower = follower;
        this.confirmations = confirmations;
    }

    /** Called when the follower has accepted a heartbeat. */
    void answered(long callId, long sentNanos, long intervalNanos, long applied, long nowNanos) {
        Heartbeat previous = last;
        boolean isInOrder = previous.callId() >= 0 && previous.callId() < callId;
        long afterPrevious = isInOrder ? previous.plus(intervalNanos, nowNanos) : sentNanos;
        long arrivedNanos = afterPrevious - sentNanos > 0 ? afterPrevious : sentNanos;
        last = new Heartbeat(callId, arrivedNanos);
        confirmations.add(follower, arrivedNanos, applied);
    }

    /** Called while heartbeats wait behind a large request. */
    void received(Receipt receipt, long nowNanos) {
        Heartbeat heartbeat = last;
        if (receipt.callId() == heartbeat.callId()) {
            confirmations.add(follower, heartbeat.plus(receipt.elapsedNanos(), nowNanos), receipt.applied());
        }
    }
}
