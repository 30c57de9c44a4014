package io.paddock.server.ensemble.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.server.ensemble.protocol.LeaseGrant;
import io.paddock.server.ensemble.protocol.SessionReport;
import io.paddock.server.ensemble.protocol.SessionReport.Heard;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The lease of this server, and the sessions that a leader has yet to hear of. The time is an argument, in ms of a
 * monotonic clock. Thread-safe; reading the lease takes no lock.
 */
public final class ServerLease {
    private static final long NEVER_MS = Long.MIN_VALUE / 4;
    /** A server that lags by more grants skips some, which only makes its state seem older. */
    private static final int UNAPPLIED_MAX = 64;

    /** A successor of the leader may lack the sessions that were reported after the start of the lease. */
    @GuardedBy("this")
    private final Map<Long, Reported> sessions = new LinkedHashMap<>();

    @GuardedBy("this")
    private final Deque<Unapplied> unapplied = new ArrayDeque<>();

    @GuardedBy("this")
    private long term = -1;

    /** When the newest report was sent that the leader of {@link #term} has got. */
    @GuardedBy("this")
    private long acknowledgedMs = NEVER_MS;

    /** That leader's clock is ahead of this one by at least so much. */
    @GuardedBy("this")
    private OptionalLong leadMs = OptionalLong.empty();

    /** The term of the grant that has set {@link #startMs}. */
    @GuardedBy("this")
    private long startTerm = -1;

    private volatile long startMs = NEVER_MS;
    private volatile long currentMs = NEVER_MS;

    private record Reported(Heard session, long sinceMs) {}

    private record Unapplied(long index, long startMs) {}

    /** Adds the sessions that were heard from since the last call. Returns those that the leader of this term lacks. */
    public synchronized SessionReport report(long newTerm, List<Heard> heard, long nowMs) {
        if (newTerm != term) {
            term = newTerm;
            acknowledgedMs = NEVER_MS;
            leadMs = OptionalLong.empty();
            // The new leader's log can be shorter.
            unapplied.clear();
        }
        sessions.values().removeIf(reported -> reported.sinceMs() <= startMs);
        heard.forEach(session -> sessions.put(session.sessionId(), new Reported(session, nowMs)));
        long knownMs = acknowledgedMs;
        return new SessionReport(
                term,
                sessions.values().stream()
                        .filter(reported -> reported.sinceMs() > knownMs)
                        .map(Reported::session)
                        .toList());
    }

    /** Returns when the newest request was sent that the leader of this term has answered, if there is one. */
    synchronized OptionalLong acknowledgedMs(long ofTerm) {
        return ofTerm == term && acknowledgedMs != NEVER_MS ? OptionalLong.of(acknowledgedMs) : OptionalLong.empty();
    }

    /** Returns a time that the clock of the last report's leader had reached at {@code ownMs}, if that is known. */
    public synchronized OptionalLong leaderTimeAt(long ownMs) {
        return leadMs.isPresent() ? OptionalLong.of(ownMs + leadMs.getAsLong()) : leadMs;
    }

    /** Takes a grant. The lease is dated by its request, however long either was on its way. */
    public synchronized void renew(LeaseGrant grant, long nowMs) {
        if (grant.term() == term && grant.sentMs() > acknowledgedMs) {
            acknowledgedMs = grant.sentMs();
            leadMs = OptionalLong.of(grant.leaderMs() - nowMs);
            if (grant.sentMs() - grant.ageMs() > startMs) {
                startMs = grant.sentMs() - grant.ageMs();
                startTerm = term;
            }
            if (unapplied.size() < UNAPPLIED_MAX) {
                unapplied.add(new Unapplied(grant.index(), grant.sentMs() - grant.ageMs()));
            }
        }
    }

    /** Takes the index of the last entry that this server has applied. */
    public synchronized void applied(long index) {
        while (!unapplied.isEmpty() && unapplied.element().index() <= index) {
            currentMs = Math.max(currentMs, unapplied.remove().startMs());
        }
    }

    /** Returns whether this server has ever had a lease. */
    boolean hasStarted() {
        return startMs != NEVER_MS;
    }

    /** Returns the start of the lease. The leader has heard this server since, and no successor was elected before. */
    public long startMs() {
        return startMs;
    }

    /** Returns the term of the leader that has granted the lease. */
    synchronized long startTerm() {
        return startTerm;
    }

    /** Returns the start of the newest lease whose entries this server has applied. */
    public long currentMs() {
        return currentMs;
    }
}
