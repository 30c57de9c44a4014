package io.paddock.server.ensemble.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.server.ensemble.protocol.SessionReport.Heard;
import io.paddock.session.Owner;
import io.paddock.session.Session;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Decides, for the leader of one term, which sessions have expired. A session has if each server that may have its client
 * has reported it silent for its timeout, or has itself been silent for {@link LeaseRule#graceMs}.
 *
 * <p>The clock starts with its first query, and again if it was not queried for too long: the process was suspended, and
 * did not receive reports. Thread-safe. The time is an argument, in ms of a monotonic clock.
 */
public final class SessionClock {
    private static final long NEVER_MS = Long.MIN_VALUE / 4;
    /** Stands for the servers that had a client before the clock started. It never reports. */
    private static final Owner UNKNOWN = new Owner(-1, 0);

    private final long term;
    private final LeaseRule rule;
    private final long pauseMs;

    @GuardedBy("this")
    private final Map<Long, Activity> sessions = new HashMap<>();

    /** The starts of each server, by their first connections. A start knows nothing of the clients of earlier ones. */
    @GuardedBy("this")
    private final Map<Integer, NavigableMap<Long, Reporter>> reporters = new HashMap<>();

    @GuardedBy("this")
    private long startMs = NEVER_MS;

    @GuardedBy("this")
    private long askedMs = NEVER_MS;

    /** Whether {@link #sessions} has all that existed at {@link #startMs}. */
    @GuardedBy("this")
    private boolean isComplete;

    /** No session can expire before this time. */
    @GuardedBy("this")
    private long dueMs = NEVER_MS;

    private static final class Activity {
        private long heardMs;
        private Owner owner;
        /** A late request can move a session away from its client, whose server need not notice that. */
        private List<Owner> others;

        Activity(long heardMs, Owner owner, List<Owner> others) {
            this.heardMs = heardMs;
            this.owner = owner;
            this.others = others;
        }

        void mayBeAt(Owner other) {
            List<Owner> more = new ArrayList<>(others);
            more.removeIf(known -> known.server() == other.server());
            more.add(other);
            others = more;
        }
    }

    /**
     * The reports of one start of a server.
     *
     * @param arrivedMs when the last one arrived; no lease of that server starts later
     * @param coveredMs they have every session that it has heard from before this time
     */
    private record Reporter(long arrivedMs, long coveredMs) {}

    /** Creates an empty clock. Each start costs the grace, so it ignores the pauses that a lease outlasts. */
    public SessionClock(long term, LeaseRule rule) {
        this(term, rule, rule.stepMs());
    }

    /**
     * Creates an empty clock.
     *
     * @param pauseMs a time between two queries that shows that the process was suspended
     */
    public SessionClock(long term, LeaseRule rule, long pauseMs) {
        this.term = term;
        this.rule = rule;
        this.pauseMs = pauseMs;
    }

    /** Returns the only term in which its expiries may enter the log. */
    public long term() {
        return term;
    }

    /** Records that a session was created or resumed, possibly with another timeout. */
    public synchronized void attached(Session session, long nowMs) {
        Activity activity = sessions.get(session.id());
        if (activity == null) {
            sessions.put(session.id(), new Activity(nowMs, session.owner(), isComplete ? List.of() : List.of(UNKNOWN)));
        } else {
            activity.mayBeAt(activity.owner);
            activity.owner = session.owner();
            activity.heardMs = nowMs;
        }
        dueMs = Math.min(dueMs, nowMs + session.timeoutMs());
    }

    /**
     * Records a report. It may name sessions that have ended.
     *
     * @param firstConnection the first {@link Owner#connection} of the reporting start
     * @param coveredMs see {@link io.paddock.server.ensemble.protocol.LeaseRequest#coveredMs}
     */
    public synchronized void reported(
            int server, long firstConnection, List<Heard> heard, OptionalLong coveredMs, long nowMs) {
        for (Heard session : heard) {
            Activity activity = sessions.get(session.sessionId());
            if (activity == null) {
                continue;
            }
            activity.heardMs = Math.max(activity.heardMs, nowMs);
            if (activity.owner.server() == server && activity.owner.connection() == session.owner()) {
                activity.others = List.of();
            } else {
                activity.mayBeAt(new Owner(server, session.owner()));
            }
        }
        reporters
                .computeIfAbsent(server, id -> new TreeMap<>())
                .merge(
                        firstConnection,
                        new Reporter(nowMs, Math.min(nowMs, coveredMs.orElse(NEVER_MS))),
                        (one, other) -> new Reporter(
                                Math.max(one.arrivedMs(), other.arrivedMs()),
                                Math.max(one.coveredMs(), other.coveredMs())));
    }

    /** Forgets a session that was closed. */
    public synchronized void forget(long sessionId) {
        sessions.remove(sessionId);
    }

    /** Returns how long a client may remain silent. This is its full timeout if nothing is recorded. */
    public synchronized long remainingMs(Session session, long nowMs) {
        Activity activity = sessions.get(session.id());
        return session.timeoutMs() - (activity == null ? 0 : nowMs - activity.heardMs);
    }

    /** Returns whether a session is silent for its timeout, so that a report may let it expire. */
    public synchronized boolean awaitsReports(long nowMs) {
        return isComplete && nowMs > dueMs;
    }

    /**
     * Returns whether any session may have expired, which avoids checking all of them each time. If so, the caller must
     * call {@link #expired} next with the current sessions.
     */
    public synchronized boolean isAnyDue(long nowMs) {
        if (nowMs - askedMs > pauseMs) {
            sessions.clear();
            isComplete = false;
            dueMs = NEVER_MS;
        }
        askedMs = nowMs;
        if (nowMs <= dueMs) {
            return false;
        }
        // A session that is attached in the meantime brings it forward again.
        dueMs = Long.MAX_VALUE;
        return true;
    }

    /** Returns the sessions that have expired. {@code all} must include those that were attached before {@code nowMs}. */
    public synchronized List<Session> expired(Iterable<Session> all, long nowMs) {
        startMs = isComplete ? startMs : nowMs;
        isComplete = true;
        List<Session> expired = new ArrayList<>();
        int longestMs = 0;
        for (Session session : all) {
            Activity activity = sessions.computeIfAbsent(
                    session.id(), id -> new Activity(nowMs, session.owner(), List.of(UNKNOWN)));
            long endMs = activity.heardMs + session.timeoutMs();
            if (nowMs > endMs && isGoneEverywhere(session, activity, nowMs)) {
                expired.add(session);
            }
            dueMs = Math.min(dueMs, endMs);
            longestMs = Math.max(longestMs, session.timeoutMs());
        }
        long oldestMs = nowMs - rule.graceMs(longestMs);
        reporters.values().forEach(starts -> starts.values().removeIf(start -> start.arrivedMs() < oldestMs));
        return expired;
    }

    @GuardedBy("this")
    private boolean isGoneEverywhere(Session session, Activity activity, long nowMs) {
        boolean isGone = isGoneAt(session.owner(), activity.heardMs, session.timeoutMs(), nowMs);
        for (Owner other : activity.others) {
            isGone &= isGoneAt(other, activity.heardMs, session.timeoutMs(), nowMs);
        }
        return isGone;
    }

    @GuardedBy("this")
    private boolean isGoneAt(Owner place, long heardMs, int timeoutMs, long nowMs) {
        NavigableMap<Long, Reporter> starts = reporters.get(place.server());
        Map.Entry<Long, Reporter> start = starts == null ? null : starts.floorEntry(place.connection());
        Reporter reporter = start == null ? new Reporter(NEVER_MS, NEVER_MS) : start.getValue();
        return reporter.coveredMs() > heardMs + timeoutMs
                || nowMs > Math.max(startMs, reporter.arrivedMs()) + rule.graceMs(timeoutMs);
    }
}
