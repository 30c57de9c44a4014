package io.paddock.server.ensemble.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.server.ensemble.protocol.LeaseRequest.Silence;
import io.paddock.server.ensemble.protocol.SessionReport.Heard;
import io.paddock.session.Owner;
import io.paddock.session.Session;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Decides, for the leader of one term, which sessions have expired. A session has if each server that may have its client
 * has reported it silent for its timeout, or has itself been silent for {@link LeaseRule#graceMs}.
 *
 * <p>A session's clock runs only while the ensemble would accept its client: the leader holds a lease itself, and entries
 * are applied. That also excludes the time in which the leader's process was suspended. The servers report only the silence
 * that they have not caused, see {@link io.paddock.server.request.ClientSilence}.
 *
 * <p>If the leader's own lease has lapsed, each session gets its timeout and half a tick from the renewal. A shorter
 * outage only stops the clock. If it restarted the clock, disks that stall again and again would keep a dead client's lock
 * for ever.
 *
 * <p>A new leader starts each session from its full timeout, until its server reports its {@link SessionSilences age}. The
 * absence of {@link FormerLeaders} can delay an expiry further.
 *
 * <p>Thread-safe. The time is an argument, in ms of a monotonic clock.
 */
public final class SessionClock {
    private static final long NEVER_MS = Long.MIN_VALUE / 4;
    /** Stands for the servers that had a client before the clock started. It never reports. */
    private static final Owner UNKNOWN = new Owner(-1, 0);

    private final long term;
    private final LeaseRule rule;
    private final LongSupplier longestTickMs;
    private final FormerLeaders formerLeaders;
    private final long startMs;

    @GuardedBy("this")
    private final Map<Long, Activity> sessions = new HashMap<>();

    /** The starts of each server, by their first connections. A start knows nothing of the clients of earlier ones. */
    @GuardedBy("this")
    private final Map<Integer, NavigableMap<Long, Reporter>> reporters = new HashMap<>();

    /** The start of the leader's own lease. */
    @GuardedBy("this")
    private long leaseMs;

    /** The last time at which the leader had that lease and no entry was stuck. */
    @GuardedBy("this")
    private long servedMs;

    /** The clocks of the sessions include all outages up to this time. */
    @GuardedBy("this")
    private long settledMs;

    /** Whether {@link #sessions} has all that existed at {@link #startMs}. */
    @GuardedBy("this")
    private boolean isComplete;

    /** The ages that have arrived before {@link #isComplete}. Their servers do not repeat them. */
    @GuardedBy("this")
    private final List<Age> earlyAges = new ArrayList<>();

    @GuardedBy("this")
    private final Set<Long> earlyHeard = new HashSet<>();

    /** No session can expire before this time. */
    @GuardedBy("this")
    private long dueMs = NEVER_MS;

    private static final class Activity {
        /** When the silence that counts began. It is in the future while the client has extra time. */
        private long heardMs;

        private int timeoutMs;
        private Owner owner;
        /** A late request can move a session away from its client, whose server need not notice that. */
        private List<Owner> others;

        /** Whether the session is older than the term, and nothing is known about its client yet. */
        private boolean isPresumed;

        /** Whether a later start of the owner's server has reported the age, so that the owner need not. */
        private boolean isOrphan;

        /** Whether the client has had its time to reconnect, or had missed a ping before this term. A sign of life resets it. */
        private boolean isGivenUp;

        Activity(long heardMs, Session session, List<Owner> others) {
            this.heardMs = heardMs;
            this.timeoutMs = session.timeoutMs();
            this.owner = session.owner();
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

    /** A client's silence as it has arrived from a server. */
    private record Age(int server, long firstConnection, Silence silence, long arrivedMs) {}

    /**
     * Creates an empty clock for a leader that has just become ready.
     *
     * @param longestTickMs the longest tick of any server
     */
    public SessionClock(
            long term, LeaseRule rule, LongSupplier longestTickMs, FormerLeaders formerLeaders, long nowMs) {
        this.formerLeaders = formerLeaders;
        this.term = term;
        this.rule = rule;
        this.longestTickMs = longestTickMs;
        startMs = nowMs;
        leaseMs = nowMs;
        servedMs = nowMs;
        settledMs = nowMs;
    }

    /** Returns the only term in which its expiries may enter the log. */
    public long term() {
        return term;
    }

    /** Records that a session was created or resumed, possibly with another timeout. */
    public synchronized void attached(Session session, long nowMs) {
        Activity activity = sessions.get(session.id());
        if (activity == null) {
            sessions.put(session.id(), new Activity(nowMs, session, isComplete ? List.of() : List.of(UNKNOWN)));
        } else {
            // The former server keeps its connection for a moment, see LeaseRule#lingerMs.
            boolean hasMoved = activity.owner.server() != session.owner().server();
            activity.heardMs =
                    Math.max(activity.heardMs, nowMs + (hasMoved ? slowest().stepMs() : 0));
            activity.isPresumed = false;
            activity.isOrphan = false;
            activity.isGivenUp = false;
            activity.mayBeAt(activity.owner);
            activity.owner = session.owner();
            activity.timeoutMs = session.timeoutMs();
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
                if (!isComplete) {
                    earlyHeard.add(session.sessionId());
                }
                continue;
            }
            activity.isPresumed = false;
            activity.isGivenUp = false;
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

    /** Records for how long clients of a server have been silent. The time on the way does not count. */
    public synchronized void silent(int server, long firstConnection, List<Silence> silences, long nowMs) {
        if (!silences.isEmpty()) {
            // The ages leave out an outage already.
            served(leaseMs, servedMs, nowMs);
        }
        for (Silence silence : silences) {
            Age age = new Age(server, firstConnection, silence, nowMs);
            if (isComplete) {
                take(age);
            } else {
                earlyAges.add(age);
            }
        }
    }

    /**
     * Only the owner's age can shorten a session, and only the timeout that this leader has presumed. A client whose handshake
     * has waited for the election has a step to complete it. A restarted server speaks for its earlier start only if that
     * one has ended before this term.
     */
    @GuardedBy("this")
    private void take(Age age) {
        Activity activity = sessions.get(age.silence().sessionId());
        if (activity == null) {
            return;
        }
        Owner place = new Owner(age.server(), age.silence().owner());
        long sinceMs = age.arrivedMs() - age.silence().ageMs();
        boolean replacesPresumption = activity.isPresumed && activity.owner.equals(place);
        boolean isOrphan = place.connection() < age.firstConnection();
        if (isOrphan && (!replacesPresumption || sinceMs > startMs)) {
            return;
        }
        if (replacesPresumption) {
            activity.heardMs = Math.max(sinceMs, startMs + slowest().stepMs() - activity.timeoutMs);
            activity.isOrphan = isOrphan;
            activity.isGivenUp = startMs - sinceMs > activity.timeoutMs / 2;
            activity.others = List.of();
        } else {
            activity.heardMs = Math.max(activity.heardMs, Math.min(sinceMs, age.arrivedMs()));
            if (!activity.owner.equals(place)) {
                activity.mayBeAt(place);
            }
        }
        activity.isPresumed = false;
        dueMs = Math.min(dueMs, activity.heardMs + activity.timeoutMs);
    }

    /**
     * Records that a server has reported, which ends the wait for it if it is a former leader.
     *
     * <p>ZooKeeper's leader would have gone on serving the clients that were cut off with it. Here they may have lost their
     * connections, so they get their timeout again. That happens once, and only if they had missed no ping before.
     */
    synchronized void reached(int server, List<Silence> silences, long nowMs) {
        OptionalLong absentMs = formerLeaders.reported(server, silences, nowMs);
        if (absentMs.isEmpty()) {
            return;
        }
        for (Activity activity : sessions.values()) {
            boolean mayBeDisconnected = nowMs - absentMs.getAsLong() > rule.lapseMs(activity.timeoutMs);
            boolean hadPinged = absentMs.getAsLong() - activity.heardMs <= activity.timeoutMs / 2;
            if (mayBeDisconnected && hadPinged && !activity.isGivenUp) {
                activity.heardMs = Math.max(activity.heardMs, nowMs);
                activity.isGivenUp = true;
            }
        }
    }

    private LeaseRule slowest() {
        return rule.withTick(longestTickMs.getAsLong());
    }

    /**
     * Records how well the ensemble serves, and takes an outage off the clocks of the sessions that it concerns. Call it at
     * each renewal of the leader's lease, also at one that fails.
     *
     * @param newLeaseMs the start of the leader's lease
     * @param progressMs when the leader has last applied an entry, or had none to apply
     */
    public synchronized void served(long newLeaseMs, long progressMs, long nowMs) {
        if (!accepts(LeaseRule.SHORTEST_TIMEOUT, nowMs)) {
            for (Activity activity : sessions.values()) {
                activity.heardMs = Math.max(activity.heardMs, afterOutage(activity, nowMs));
            }
        }
        leaseMs = Math.max(leaseMs, newLeaseMs);
        servedMs = Math.max(servedMs, Math.min(leaseMs, progressMs));
        settledMs = nowMs;
    }

    @GuardedBy("this")
    private boolean accepts(int timeoutMs, long nowMs) {
        return nowMs - servedMs <= rule.holdMs(timeoutMs);
    }

    /**
     * A client that was sent away gets its whole timeout again, after the other servers have renewed their leases. Shorter
     * outages only stop the clock, so that a series of them does not keep the locks of a dead client for ever.
     */
    @GuardedBy("this")
    private long afterOutage(Activity activity, long nowMs) {
        if (nowMs - leaseMs > rule.lapseMs(activity.timeoutMs)) {
            return nowMs + rule.stepMs() / 2;
        }
        long refusedMs = nowMs - Math.max(settledMs, servedMs + rule.holdMs(activity.timeoutMs));
        return Math.min(nowMs, activity.heardMs + refusedMs);
    }

    /** Forgets a session that was closed. */
    public synchronized void forget(long sessionId) {
        sessions.remove(sessionId);
    }

    /** Returns how long a client may remain silent. This is its full timeout if nothing is recorded. */
    public synchronized long remainingMs(Session session, long nowMs) {
        Activity activity = sessions.get(session.id());
        if (activity == null) {
            return session.timeoutMs();
        }
        // A former leader that has reported within a step is not absent.
        long sinceMs = Math.max(activity.heardMs, formerLeaders.restartMs(nowMs - rule.stepMs()));
        return session.timeoutMs() - Math.max(0, nowMs - sinceMs);
    }

    /** Returns whether a session may be silent for its timeout, so that the time or a report may let it expire. */
    public synchronized boolean mayBeDue(long nowMs) {
        return nowMs > dueMs;
    }

    /**
     * Returns whether any session may have expired, which avoids checking all of them each time. If so, the caller must
     * call {@link #expired} next with the current sessions.
     */
    public synchronized boolean isAnyDue(long nowMs) {
        if (nowMs <= dueMs) {
            return false;
        }
        // A session that is attached in the meantime brings it forward again.
        dueMs = Long.MAX_VALUE;
        return true;
    }

    /** Returns the sessions that have expired. {@code all} must include those that were attached before {@code nowMs}. */
    public synchronized List<Session> expired(Iterable<Session> all, long nowMs) {
        if (!isComplete) {
            complete(all, nowMs);
        }
        LeaseRule slowest = slowest();
        List<Session> expired = new ArrayList<>();
        int longestMs = 0;
        for (Session session : all) {
            Activity activity = activityOf(session, nowMs);
            long endMs = activity.heardMs + session.timeoutMs();
            if (nowMs > endMs
                    && accepts(session.timeoutMs(), nowMs)
                    && isGoneEverywhere(session, activity, slowest, nowMs)) {
                expired.add(session);
            }
            dueMs = Math.min(dueMs, endMs);
            longestMs = Math.max(longestMs, session.timeoutMs());
        }
        long oldestMs = nowMs - slowest.graceMs(longestMs);
        reporters.values().forEach(starts -> starts.values().removeIf(start -> start.arrivedMs() < oldestMs));
        return expired;
    }

    @GuardedBy("this")
    private void complete(Iterable<Session> all, long nowMs) {
        for (Session session : all) {
            activityOf(session, nowMs);
        }
        for (Age age : earlyAges) {
            take(age);
        }
        earlyAges.clear();
        earlyHeard.clear();
        isComplete = true;
    }

    @GuardedBy("this")
    private Activity activityOf(Session session, long nowMs) {
        Activity activity = sessions.get(session.id());
        if (activity == null) {
            activity = new Activity(nowMs, session, List.of(UNKNOWN));
            activity.isPresumed = !earlyHeard.contains(session.id());
            sessions.put(session.id(), activity);
        }
        return activity;
    }

    @GuardedBy("this")
    private boolean isGoneEverywhere(Session session, Activity activity, LeaseRule slowest, long nowMs) {
        long sinceMs = Math.max(activity.heardMs, formerLeaders.restartMs(activity.heardMs + session.timeoutMs()));
        // A restart may itself end while another former leader is absent.
        sinceMs = Math.max(sinceMs, formerLeaders.restartMs(sinceMs + session.timeoutMs()));
        boolean isGone = nowMs > sinceMs + session.timeoutMs()
                && (activity.isOrphan || isGoneAt(session.owner(), sinceMs, session.timeoutMs(), slowest, nowMs));
        for (Owner other : activity.others) {
            isGone &= isGoneAt(other, sinceMs, session.timeoutMs(), slowest, nowMs);
        }
        return isGone;
    }

    @GuardedBy("this")
    private boolean isGoneAt(Owner place, long heardMs, int timeoutMs, LeaseRule slowest, long nowMs) {
        NavigableMap<Long, Reporter> starts = reporters.get(place.server());
        Map.Entry<Long, Reporter> start = starts == null ? null : starts.floorEntry(place.connection());
        if (start == null) {
            return nowMs > startMs + slowest.firstGraceMs(timeoutMs);
        }
        Reporter reporter = start.getValue();
        return reporter.coveredMs() > heardMs + timeoutMs || nowMs > reporter.arrivedMs() + slowest.graceMs(timeoutMs);
    }
}
