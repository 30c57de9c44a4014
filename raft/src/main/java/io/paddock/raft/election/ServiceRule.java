package io.paddock.raft.election;

/**
 * Decides whether the ensemble has left this server behind, so that it must send its clients away. With <i>T</i> for
 * {@link io.paddock.raft.RaftTimeouts#progressMs}, that is so in three cases:
 *
 * <ul>
 *   <li>The server has applied nothing for 2 <i>T</i> since its leader got ahead of it, plus twice the time that the
 *       leader needed, or it lags by 10 s. The first clock stops while the events and replies of an entry are being
 *       queued.
 *   <li>The server has not heard both ports of a leader for 2 <i>T</i>, so its sessions are not reported to a leader that
 *       could expire them. It must have known of that leader for half a second, in which a returning link reconnects.
 *   <li>Its timer or its batcher has not run for 2 <i>T</i>, or an event loop has not run for 3 s longer than that.
 * </ul>
 *
 * <p>A leader applies this rule with <i>T</i>, compares itself with a quorum of the others, and transfers the leadership.
 * Two threads evaluate the rule. If both are stuck, the server's lease lapses.
 *
 * <p>Has no clock: the caller reports how much time has passed. Not thread-safe.
 */
final class ServiceRule {

    /** A server that serves applies an entry at most so long after its leader. */
    static final long LAG_MS = 10_000;

    /** A follower waits so many timeouts, because a leader that is at fault is replaced sooner. */
    private static final int FOLLOWER_TIMEOUTS = 2;

    /**
     * When a link returns, the first sign of the leader precedes the connections to both of its ports. One sign counts for
     * at least a second, so it suffices.
     */
    private static final long RECONNECT_MS = 500;

    private long applied = -1;
    /** The furthest that others were since this server has last applied an entry. */
    private long awaited = -1;
    /** The time that an entry has taken elsewhere when this server fell behind. */
    private long allowedMs;
    /** The entry whose way is being timed, and for how long. */
    private long timedIndex = -1;

    private long timedMs;
    private long reached = -1;
    /** How long the last timed entry has taken until it was applied somewhere. */
    private long usualMs;

    private long deliveries;
    private long behindMs;
    private long lagTarget = -1;
    private long lagMs;
    private boolean lags;
    private long leaderElsewhereMs;
    private boolean isCutOff;
    private long lateMs;

    /** Why a server is left behind. */
    enum Reason {
        NONE,
        /** It lacks entries that others have applied. */
        BEHIND,
        /** It does not hear a leader that exists. */
        CUT_OFF,
        /** Its own periodic work has stopped. */
        LATE
    }

    /**
     * How far this server and the others are.
     *
     * @param last the end of this server's log
     * @param elsewhere the last entry that the leader has applied. For a leader, how far a quorum without it has come
     */
    record Position(long applied, long last, long elsewhere) {}

    /**
     * The facts at one moment.
     *
     * @param isReceiving see {@link LeaderRule#isReceiving}
     * @param silentMs see {@link LeaderRule#silentMs}
     * @param hasLeaderElsewhere whether a leader has just sent something, or a voter has just reported one
     * @param lateMs see {@link io.paddock.raft.WritePath#lateMs}
     * @param deliveries see {@link io.paddock.raft.WritePath#deliveries}
     */
    record View(
            boolean leads,
            Position position,
            boolean isReceiving,
            long silentMs,
            boolean hasLeaderElsewhere,
            long lateMs,
            long deliveries) {}

    /**
     * Takes the current facts. A leader that is left behind should transfer the leadership, and any other server stop serving.
     *
     * @param stepMs the time since the last call in which this process has run
     * @param timeoutMs see {@link LeaderRule#timeoutMs}
     */
    Reason look(View view, long stepMs, long timeoutMs) {
        long limitMs = limitMs(view.leads(), timeoutMs);
        measureLag(view, stepMs);
        measureUsual(view.position(), stepMs);
        measureStandstill(view, stepMs);
        leaderElsewhereMs = view.hasLeaderElsewhere() ? leaderElsewhereMs + stepMs : 0;
        isCutOff = view.silentMs() >= limitMs && (isCutOff || leaderElsewhereMs >= RECONNECT_MS);
        lateMs = Math.min(lateMs + stepMs, view.lateMs());
        if (lags || behindMs >= limitMs + 2 * allowedMs) {
            return Reason.BEHIND;
        }
        if (lateMs >= limitMs) {
            return Reason.LATE;
        }
        return isCutOff ? Reason.CUT_OFF : Reason.NONE;
    }

    /** Returns how long a server may be behind. */
    static long limitMs(boolean leads, long timeoutMs) {
        return leads ? timeoutMs : FOLLOWER_TIMEOUTS * timeoutMs;
    }

    private void measureStandstill(View view, long stepMs) {
        Position now = view.position();
        boolean hasMoved = now.applied() != applied;
        boolean wasBehind = applied < awaited;
        applied = now.applied();
        // A deposed leader hears of nothing more while its vote waits for the disk.
        awaited = hasMoved || view.leads() ? now.elsewhere() : Math.max(awaited, now.elsewhere());
        if (hasMoved || !wasBehind || applied >= awaited) {
            allowedMs = usualMs;
            behindMs = 0;
        } else if (view.deliveries() == deliveries && (!view.isReceiving() || applied < now.last())) {
            behindMs += stepMs;
        }
        deliveries = view.deliveries();
    }

    private void measureUsual(Position now, long stepMs) {
        long furthest = Math.max(now.applied(), now.elsewhere());
        if (Math.min(timedIndex, now.last()) > furthest) {
            timedMs += stepMs;
        } else {
            usualMs = furthest == reached ? usualMs : timedMs;
            timedIndex = now.last();
            timedMs = 0;
        }
        reached = furthest;
    }

    /** A leader cannot lag far, because it proposes little more than it has applied. */
    private void measureLag(View view, long stepMs) {
        Position now = view.position();
        if (view.leads() || now.applied() >= lagTarget) {
            lags = !view.leads() && lagMs >= LAG_MS && now.applied() < now.elsewhere();
            lagTarget = view.leads() ? now.applied() : now.elsewhere();
            lagMs = 0;
        } else {
            lagMs += stepMs;
            lags |= lagMs >= LAG_MS;
        }
    }
}
