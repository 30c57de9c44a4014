package io.paddock.shell.session;

/**
 * Divides a session timeout among the steps of a {@link Lease}.
 *
 * <pre>
 * | two heartbeats | slack for outages | grace | margin |
 * ^ the leader heard of the session    ^ TERM  ^ KILL   ^ earliest expiry
 * </pre>
 *
 * @param timeoutMs the session timeout that the server has granted
 * @param graceMs the time that the holder needs to stop
 */
public record LeaseTimes(long timeoutMs, long graceMs) {
    private static final long DEFAULT_GRACE_MS = 2_000;
    private static final long HALF_DEFAULT_TICK_MS = 1_500;
    private static final long MARGIN_MS_MIN = 500;
    private static final long RECONNECT_MS_MIN = 5_000;

    /** Returns the times with the default grace period, which is shorter in a short session. */
    public static LeaseTimes of(long timeoutMs) {
        return new LeaseTimes(timeoutMs, Math.min(DEFAULT_GRACE_MS, new LeaseTimes(timeoutMs, 0).slackMs() / 3));
    }

    /** Returns the longest grace period that leaves a tenth of the timeout for slow replies. */
    public long graceMsMax() {
        return new LeaseTimes(timeoutMs, 0).slackMs() - timeoutMs / 10;
    }

    /** Returns the pause between heartbeats. Within half a tick, a server reports its sessions to the leader. */
    long heartbeatMs() {
        return Math.max(timeoutMs / 10, Math.min(HALF_DEFAULT_TICK_MS, timeoutMs / 4));
    }

    /** Returns the time from the leader's last contact until the holder must begin to stop. */
    long validMs() {
        long marginMs = Math.max(timeoutMs / 20, Math.min(MARGIN_MS_MIN, timeoutMs / 8));
        return timeoutMs - marginMs - graceMs;
    }

    /** Returns by how much heartbeats may be late. */
    long slackMs() {
        return validMs() - 2 * heartbeatMs();
    }

    /** Returns how long a heartbeat may stay unanswered before the client tries another server. */
    long reconnectMs() {
        return Math.max(RECONNECT_MS_MIN, timeoutMs / 5);
    }
}
