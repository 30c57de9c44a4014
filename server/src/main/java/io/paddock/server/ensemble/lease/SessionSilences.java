package io.paddock.server.ensemble.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.server.ensemble.protocol.LeaseRequest.Silence;
import io.paddock.server.ensemble.protocol.SessionReport.Heard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Knows for how long the clients of this server have been silent, also after their connections have closed, and across
 * elections. Only the time in which this server has read its sockets, held a lease and applied entries counts.
 *
 * <p>A leader counts by itself, and needs these ages in two cases: it is new, or this server has not read its sockets. A lack of
 * leases alone is never reported, or a sick server could keep the locks of dead clients for ever.
 *
 * <p>An <i>age</i> grows only between two leases of one term that are at most a tick apart. It starts again if the lease
 * has lapsed: once for each sign of life, or each time after {@code syncLimit}. The server reports an age in these cases,
 * until the leader has answered:
 *
 * <ul>
 *   <li>The leader has not heard the client in its term, and the age exceeds half of the timeout. The age replaces the
 *       timeout that the leader has presumed, but leaves a tick from the election for a waiting handshake. No other age
 *       shortens a session, and only the connection that owns the session counts.
 *   <li>An event loop or the process has stopped, and the client had missed no ping. The clock stands at least until it
 *       counts from the beginning of that stop, because the client may have got an event just then. A loop that stays
 *       stuck does not hold the clock for longer.
 * </ul>
 *
 * <p>A late request can move a session away from its client, whose server then serves it for as long as that server may
 * lag. So the age of a resumed session starts that much later, 10 s by default, unless its client is heard more than a
 * tick after the move. A restarted server counts the sessions of its earlier start in the same way, from its first lease.
 * Their ages count only if they began before the leader's term, and then need no report that covers them.
 *
 * <p>An age changes no margin of a lock. It only gives a new leader the knowledge of its predecessor, and the expiry still
 * needs a report that covers the silence, or the timeout and a tick without a lease of that start.
 *
 * <p>Thread-safe. The time is an argument, in ms of a monotonic clock.
 */
final class SessionSilences {
    private static final long NEVER_MS = Long.MIN_VALUE / 4;
    private static final long UNSENT = Long.MAX_VALUE;

    /** A snapshot ends sessions without a notice. They are forgotten after so many times their grace. */
    private static final int KEPT_GRACES = 4;

    private final LeaseRule rule;

    @GuardedBy("this")
    private final Map<Long, Client> clients = new LinkedHashMap<>();

    /** The last time at which this server is known to have served. */
    @GuardedBy("this")
    private long servedMs = NEVER_MS;

    /** The term of the lease with which it did. */
    @GuardedBy("this")
    private long servedTerm = -1;

    /** Whether an event loop or the process has stopped after {@link #servedMs}. */
    @GuardedBy("this")
    private boolean hasStopped;

    private static final class Client {
        private final long session;
        private final long connection;
        private final int timeoutMs;
        private final long attachedMs;
        private long heardMs;
        private boolean wasHeard;

        /** When the silence would have begun without the interruptions up to {@code servedMs}. */
        private long sinceMs;

        /** Whether a former server may still have the client. */
        private boolean isInDoubt;

        /** Whether a lapsed lease has given it a new timeout. It can be disconnected only once until it is heard again. */
        private boolean isDismissed;

        /** The start of the silence that the leader of {@link #reportedTerm} was last sent. */
        private long reportedMs;

        private long reportedTerm = -1;
        private boolean isOwed;
        /** When the first request with what is owed was sent. */
        private long sentMs = UNSENT;

        Client(long session, long connection, int timeoutMs, long nowMs) {
            this.session = session;
            this.connection = connection;
            this.timeoutMs = timeoutMs;
            attachedMs = nowMs;
            heardMs = nowMs;
            sinceMs = nowMs;
            reportedMs = nowMs;
        }
    }

    SessionSilences(LeaseRule rule) {
        this.rule = rule;
    }

    /**
     * Records a session of this server.
     *
     * @param doubtMs for how long another server may still serve its client, if a late request has moved it here
     */
    synchronized void attached(long session, long connection, int timeoutMs, long doubtMs, long nowMs) {
        Client client = new Client(session, connection, timeoutMs, nowMs);
        client.sinceMs += doubtMs;
        client.isInDoubt = doubtMs > 0;
        clients.put(session, client);
    }

    /**
     * Records a session of an earlier start of this server. Its client may have been heard until now.
     *
     * @param doubtMs as for {@link #attached}. It also exceeds the step that the earlier start's last lease needs
     */
    synchronized void inherited(long session, long connection, int timeoutMs, long doubtMs, long nowMs) {
        attached(session, connection, timeoutMs, doubtMs, nowMs);
        // It has no socket that could remain unread.
        Objects.requireNonNull(clients.get(session)).heardMs = NEVER_MS;
    }

    /** Forgets a session that has ended or moved to another server. */
    synchronized void forget(long session) {
        clients.remove(session);
    }

    /** Records the signs of life that the leader of {@code term} is about to get. */
    synchronized void heard(List<Heard> heard, long term, long nowMs) {
        for (Heard sign : heard) {
            Client client = clients.get(sign.sessionId());
            if (client == null) {
                continue;
            }
            // The first signs may belong to the late request itself.
            boolean hasAnswered = client.wasHeard && nowMs - client.attachedMs > rule.stepMs();
            client.isInDoubt &= !hasAnswered || sign.owner() != client.connection;
            client.wasHeard = true;
            client.sinceMs = client.isInDoubt ? Math.max(client.sinceMs, nowMs) : nowMs;
            client.heardMs = nowMs;
            client.reportedMs = nowMs;
            client.reportedTerm = term;
            client.isOwed = false;
            client.isDismissed = false;
        }
    }

    /** Records that this server has served at {@code atMs}, with a lease of {@code term}. An interruption before is left out. */
    synchronized void served(long term, long atMs) {
        if (atMs <= servedMs) {
            return;
        }
        if (hasStopped || term != servedTerm || atMs - servedMs > rule.stepMs()) {
            for (Client client : clients.values()) {
                client.sinceMs = sinceAfterInterruption(client, atMs);
                client.isDismissed |= atMs - servedMs > rule.lapseMs(client.timeoutMs);
            }
        }
        servedMs = atMs;
        servedTerm = term;
        hasStopped = false;
    }

    /** After {@code syncLimit}, ZooKeeper too has elected a leader, and a client may wait long between its attempts. */
    @GuardedBy("this")
    private long sinceAfterInterruption(Client client, long endMs) {
        long lengthMs = Math.max(0, endMs - servedMs);
        boolean startsAgain = lengthMs > rule.lapseMs(client.isDismissed ? LeaseRule.ANY_TIMEOUT : client.timeoutMs);
        return Math.max(client.sinceMs, startsAgain ? endMs : Math.min(endMs, client.sinceMs + lengthMs));
    }

    /**
     * Records that sockets have not been read since {@code beginMs}. A client that had missed no ping may have got an event
     * just then, so the leader must not count from an earlier time.
     */
    synchronized void stopped(long beginMs) {
        hasStopped = true;
        for (Client client : clients.values()) {
            if (client.reportedMs <= beginMs && beginMs - client.heardMs <= client.timeoutMs * 2L / 3) {
                owe(client);
            }
        }
    }

    private static void owe(Client client) {
        client.isOwed = true;
        client.sentMs = UNSENT;
    }

    /**
     * Returns the ages that the leader of {@code term} lacks. A new leader gets only those of clients that have missed a ping.
     *
     * @param acknowledgedMs when the newest request was sent that this leader has answered
     */
    synchronized List<Silence> report(long term, long acknowledgedMs, long nowMs) {
        boolean isServing = !hasStopped && term == servedTerm && nowMs - servedMs <= rule.stepMs();
        List<Silence> silences = new ArrayList<>();
        for (Client client : clients.values()) {
            if (client.reportedTerm != term) {
                // A stop that was reported to an earlier leader began before this one's full timeout.
                client.isOwed &= client.sentMs == UNSENT;
                if (isServing && nowMs - client.sinceMs > client.timeoutMs / 2) {
                    owe(client);
                }
            }
            client.isOwed &= client.sentMs > acknowledgedMs;
            if (client.isOwed && client.sentMs == UNSENT) {
                client.reportedMs = isServing ? client.sinceMs : sinceAfterInterruption(client, nowMs);
                client.reportedTerm = term;
                client.sentMs = nowMs;
            }
            if (client.isOwed) {
                silences.add(new Silence(client.session, client.connection, nowMs - client.reportedMs));
            }
        }
        return silences;
    }

    /** Forgets the sessions that must have ended. */
    synchronized void prune() {
        long untilMs = servedMs;
        clients.values().removeIf(client -> untilMs - client.sinceMs > KEPT_GRACES * rule.graceMs(client.timeoutMs));
    }
}
