package io.paddock.server.ensemble.leader;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.session.Session;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records when the leader last heard from each session, through any server. Thread-safe. The time is an argument, in ms
 * of a monotonic clock.
 *
 * <p>A session that is not recorded gets its full timeout from the first query on. So a new leader, whose clock is
 * empty, gives every session its full timeout. The clock also starts again if it was not queried for too long: the
 * process was suspended and did not receive any pings.
 */
public final class SessionClock {

    private final long pauseMs;

    @GuardedBy("this")
    private final Map<Long, Long> heardMs = new HashMap<>();

    @GuardedBy("this")
    private long askedMs = Long.MIN_VALUE;

    /** No session can expire before this time. */
    @GuardedBy("this")
    private long dueMs = Long.MIN_VALUE;

    /**
     * Creates an empty clock.
     *
     * @param pauseMs a time between two queries that shows that the process was suspended
     */
    public SessionClock(long pauseMs) {
        this.pauseMs = pauseMs;
    }

    /** Forgets everything: each session gets its full timeout from the next query on. */
    public synchronized void reset() {
        heardMs.clear();
        askedMs = Long.MIN_VALUE;
        dueMs = Long.MIN_VALUE;
    }

    /** Records that a session was created or resumed, possibly with another timeout. */
    public synchronized void attached(Session session, long nowMs) {
        heardMs.put(session.id(), nowMs);
        dueMs = Math.min(dueMs, nowMs + session.timeoutMs());
    }

    /** Records that the client of a session was heard from. A report may arrive after its session has ended. */
    public synchronized void heard(long sessionId, long nowMs) {
        heardMs.replace(sessionId, nowMs);
    }

    /** Forgets a session that was closed. */
    public synchronized void forget(long sessionId) {
        heardMs.remove(sessionId);
    }

    /** Returns how long a client may remain silent. This is its full timeout if nothing is recorded. */
    public synchronized long remainingMs(Session session, long nowMs) {
        return session.timeoutMs() - (nowMs - heardMs.getOrDefault(session.id(), nowMs));
    }

    /**
     * Returns whether any session may have expired, which avoids checking all of them each time. If so, the caller must
     * call {@link #expired} next with the current sessions.
     */
    public synchronized boolean isAnyDue(long nowMs) {
        if (askedMs != Long.MIN_VALUE && nowMs - askedMs > pauseMs) {
            heardMs.clear();
            dueMs = Long.MIN_VALUE;
        }
        askedMs = nowMs;
        if (nowMs <= dueMs) {
            return false;
        }
        // A session that is attached in the meantime brings it forward again.
        dueMs = Long.MAX_VALUE;
        return true;
    }

    /** Returns the sessions whose timeout is over. */
    public synchronized List<Session> expired(Iterable<Session> sessions, long nowMs) {
        List<Session> expired = new ArrayList<>();
        for (Session session : sessions) {
            long endMs = heardMs.computeIfAbsent(session.id(), id -> nowMs) + session.timeoutMs();
            if (nowMs > endMs) {
                expired.add(session);
            }
            dueMs = Math.min(dueMs, endMs);
        }
        return expired;
    }
}
