package io.paddock.ratis.server.impl;

/**
 * Limits the time for which a leadership transfer keeps the leader from taking writes. Ratis refuses them as long as it
 * waits for the outcome, which a target with a stalled disk never brings about.
 */
final class TransferPause {

    private static final long PAUSE_MS_MIN = 1_000;
    private static final long NANOS_IN_MS = 1_000_000;

    private volatile long beginNanos;

    /** Called before a transfer that finds no other one in progress. */
    void begin() {
        beginNanos = System.nanoTime();
    }

    static boolean isSteppingDown(TransferLeadership transfer) {
        return transfer.isSteppingDown$ratis()
                && (System.nanoTime() - transfer.pause.beginNanos) / NANOS_IN_MS
                        < Math.max(PAUSE_MS_MIN, transfer.server.properties().minRpcTimeoutMs());
    }
}
