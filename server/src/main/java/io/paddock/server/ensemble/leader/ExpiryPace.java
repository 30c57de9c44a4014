package io.paddock.server.ensemble.leader;

import io.paddock.session.Session;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * Decides which expired sessions to close at once and which later. Closing a session deletes its ephemerals on every
 * server, and no other write is applied meanwhile. So sessions are closed in batches, those with few ephemerals first.
 * A batch has as many ephemerals as this machine deletes in a twentieth of a second. A pause after each batch leaves
 * nine tenths of the time to other writes.
 *
 * <p>Thread-safe. The time is an argument, in ms of a monotonic clock.
 */
public final class ExpiryPace {

    /** The pause lasts this many times as long as the batch. */
    private static final int PAUSE = 9;

    /** Measured on the leader. If the servers share its processors, they need two or three times as long together. */
    private static final int LOT_MS = 50;

    private final int firstMax;
    private long lotMax;
    private long lot;
    private long begunMs;
    private long nextLotMs = Long.MIN_VALUE;

    /** The sessions of the current batch that are not closed yet. */
    private final Set<Long> underWay = new HashSet<>();

    private record Due(Session session, int ephemerals) {}

    /**
     * Creates a pace without a batch.
     *
     * @param firstMax the number of ephemerals in the first batch, and the minimum for later ones; the last session of
     *     a batch may have any number
     */
    public ExpiryPace(int firstMax) {
        this.firstMax = firstMax;
        this.lotMax = firstMax;
    }

    /**
     * Returns the sessions to close now. The caller must pass the others again later.
     *
     * @param over the expired sessions
     * @param ephemerals returns the number of ephemerals of a session; sessions without any never wait
     */
    public synchronized List<Session> next(List<Session> over, ToIntFunction<Session> ephemerals, long nowMs) {
        List<Due> due = new ArrayList<>(over.size());
        for (Session session : over) {
            due.add(new Due(session, ephemerals.applyAsInt(session)));
        }
        due.sort(Comparator.comparingInt(Due::ephemerals));
        long removedMax = !underWay.isEmpty() || nowMs < nextLotMs ? 0 : lotMax;
        long removed = 0;
        List<Session> next = new ArrayList<>(due.size());
        for (Due each : due) {
            if (each.ephemerals > 0 && removed >= removedMax) {
                break;
            }
            if (each.ephemerals > 0) {
                removed += each.ephemerals;
                underWay.add(each.session.id());
            }
            next.add(each.session);
        }
        if (removed > 0) {
            begunMs = nowMs;
            lot = removed;
        }
        return next;
    }

    /** Records that a session was closed, or that it will not be closed after all. */
    public synchronized void ended(Session session, long nowMs) {
        if (underWay.remove(session.id()) && underWay.isEmpty()) {
            long tookMs = nowMs - begunMs;
            nextLotMs = nowMs + PAUSE * tookMs;
            lotMax = Math.max(firstMax, lot * LOT_MS / Math.max(1, tookMs));
        }
    }
}
