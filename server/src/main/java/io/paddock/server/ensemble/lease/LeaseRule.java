package io.paddock.server.ensemble.lease;

/**
 * The rule that warns a client before its session can expire. All times are in ms.
 * docs/internals/architecture.md#leases derives the margins.
 *
 * @param tickMs {@code tickTime}
 * @param syncLimitMs the setting of that name, converted from ticks
 * @param isStandalone whether no other server can have clients
 */
public record LeaseRule(long tickMs, long syncLimitMs, boolean isStandalone) {
    /** Stands for a client that has no session yet. Only the limits of the server apply to it. */
    public static final int ANY_TIMEOUT = Integer.MAX_VALUE;

    /** Stands for the clients that are held and disconnected first. */
    public static final int SHORTEST_TIMEOUT = 1;

    /** Heartbeats and elections are no faster with a shorter tick. */
    private static final long STEP_MS_MIN = 1_000;

    private static final long STALE_MS_MIN = 10_000;

    /** Creates the rule of an ensemble. */
    public LeaseRule(long tickMs, long syncLimitMs) {
        this(tickMs, syncLimitMs, false);
    }

    /** How a server treats a client. */
    public enum Standing {
        SERVED,
        /** It gets no reply, so that its own timer runs if this server freezes. */
        HELD,
        /** It must be disconnected. */
        LAPSED
    }

    /**
     * Returns how a server treats a client with this session timeout.
     *
     * @param ageMs the time since the start of the server's lease
     * @param staleMs the time since the start of the newest lease whose entries the server has applied
     */
    public Standing standing(int timeoutMs, long ageMs, long staleMs) {
        if (ageMs > lapseMs(timeoutMs) || staleMs > staleMs()) {
            return Standing.LAPSED;
        }
        return ageMs > holdMs(timeoutMs) ? Standing.HELD : Standing.SERVED;
    }

    /** Returns for how long a server keeps its clients without applying the entries that its leases name. */
    long staleMs() {
        return Math.max(STALE_MS_MIN, lapseMs(ANY_TIMEOUT));
    }

    /** Returns the age of a lease after which a server sends nothing to such a client. */
    public long holdMs(int timeoutMs) {
        return Math.min(stepMs() + covered(timeoutMs) / 6, Math.max(syncLimitMs, stepMs() * 4 / 3));
    }

    /** Returns the age of a lease after which a server disconnects such a client. */
    public long lapseMs(int timeoutMs) {
        return Math.min(covered(timeoutMs) * 2 / 3, Math.max(syncLimitMs, stepMs() * 3));
    }

    /** Returns how long the leader keeps such a session after the last lease that its server can have. */
    public long graceMs(int timeoutMs) {
        return covered(timeoutMs) + stepMs();
    }

    /** Returns how long a new leader keeps such a session. */
    public long firstGraceMs(int timeoutMs) {
        return isStandalone ? timeoutMs : graceMs(timeoutMs);
    }

    /** Returns how long a server keeps the connection of such a session that has moved to another server. */
    public long lingerMs(int timeoutMs) {
        return Math.min(stepMs(), timeoutMs / 2);
    }

    /** Returns how long a server that resumes after a pause tries to renew a lapsed lease before it disconnects its clients. */
    long reprieveMs() {
        return stepMs() / 4;
    }

    /** Returns the rule of a server with another tick. Only its grace and step are meaningful. */
    LeaseRule withTick(long otherTickMs) {
        return new LeaseRule(otherTickMs, syncLimitMs, isStandalone);
    }

    /** Returns the time in which a sound server renews its lease at least once. */
    public long stepMs() {
        return Math.max(STEP_MS_MIN, tickMs);
    }

    /** A shorter lease would lapse between two renewals, so shorter sessions get this one. */
    private long covered(int timeoutMs) {
        return Math.max(timeoutMs, 2 * stepMs());
    }
}
