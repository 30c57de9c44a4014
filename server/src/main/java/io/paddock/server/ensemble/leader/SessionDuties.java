package io.paddock.server.ensemble.leader;

import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.ensemble.protocol.SessionReport;
import io.paddock.server.ensemble.protocol.SessionReport.Heard;
import io.paddock.server.ensemble.replica.Leadership;
import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.request.apply.EntryApplier;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.write.ServerRequester;
import io.paddock.server.request.write.WriteBatcher;
import io.paddock.session.Owner;
import io.paddock.session.Session;
import io.paddock.session.SessionTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps sessions alive or expires them. Each server reports the sessions of its clients to the leader; the leader expires those that no server
 * reported in time.
 *
 * <p>The timer's thread calls {@link #run}, and the apply thread reports attached and ended sessions.
 */
public final class SessionDuties implements EntryApplier.SessionListener {

    private static final Logger LOG = LoggerFactory.getLogger(SessionDuties.class);

    /** Ephemerals of expired sessions that one entry may remove, so that other writes do not wait long. */
    private static final int EPHEMERALS_AT_ONCE = 10_000;

    private static final int HEX = 16;
    private static final int OPERATOR_TIMEOUT_S = 10;

    private final PublishedState published;
    private final WriteBatcher batcher;
    private final SessionClock clock;
    private final ExpiryPace pace = new ExpiryPace(EPHEMERALS_AT_ONCE);
    private final ServerStatistics statistics;
    private final Owner self;
    private final Predicate<SessionReport> leader;
    private final Set<Long> expiring = ConcurrentHashMap.newKeySet();
    private long reportedNanos = System.nanoTime();

    /**
     * @param self this server, as the requester of its own writes
     * @param leader sends a report to the leader; false if it cannot be reached
     * @param statistics counts expired sessions
     * @param tickMs {@code tickTime}; if the clock is not used for longer, this process was stopped
     */
    public SessionDuties(
            PublishedState published,
            WriteBatcher batcher,
            Owner self,
            Predicate<SessionReport> leader,
            ServerStatistics statistics,
            int tickMs) {
        this.leader = leader;
        this.statistics = statistics;
        this.published = published;
        this.batcher = batcher;
        this.self = self;
        this.clock = new SessionClock(tickMs);
    }

    /** This server has become the leader. */
    public void startLeading() {
        clock.reset();
        expiring.clear();
        pace.reset();
    }

    /** Reports or expires sessions, depending on this server's role. */
    public void run(Leadership.ServingRole standing, long term) {
        List<Heard> heard = heardHere();
        switch (standing) {
            case LEADING -> {
                heard(heard);
                expire();
            }
            // A server that is catching up still has its clients, and a leader that would expire them.
            case FOLLOWING, ALONE -> {
                if (!leader.test(new SessionReport(term, heard))) {
                    LOG.debug("could not report {} sessions: the leader cannot be reached", heard.size());
                }
            }
        }
    }

    /** Clients of these sessions sent something, to this server or to another one. Any thread. */
    public void heard(List<Heard> sessions) {
        long now = nowMs();
        for (Heard session : sessions) {
            clock.heard(session.sessionId(), now);
        }
    }

    @Override
    public void attached(Session session) {
        clock.attached(session, nowMs());
    }

    @Override
    public void ended(long sessionId) {
        clock.forget(sessionId);
        expiring.remove(sessionId);
    }

    /** The sessions whose clients sent something to this server since the last call. */
    private List<Heard> heardHere() {
        long since = reportedNanos;
        reportedNanos = System.nanoTime();
        return published.attached().values().stream()
                .filter(pipeline -> pipeline.lastHeardNanos() - since >= 0)
                .map(pipeline ->
                        new Heard(pipeline.sessionId(), pipeline.owner().connection()))
                .toList();
    }

    /** The time until the leader expires the session if its client stays silent. */
    public long remainingMs(Session session) {
        return clock.remainingMs(session, nowMs());
    }

    /** Proposes to expire silent sessions; those with very many ephemerals {@link ExpiryPace one after the other}. */
    private void expire() {
        long now = nowMs();
        if (!clock.isAnyDue(now)) {
            return;
        }
        List<Session> due = due(now);
        due.forEach(session -> expiring.add(session.id()));
        for (Session session : due) {
            LOG.info("expiring {}", session);
            batcher.add(ServerRequester.write(
                    self,
                    new Command.ExpireSession(session.id(), session.owner()),
                    outcome -> ended(session, outcome.error())));
        }
    }

    /** Expires a session for an operator. {@code argument} is its id as {@code 0x...}. Blocks until that is applied. */
    public ErrorCode expire(String argument) {
        long id;
        try {
            id = Long.parseUnsignedLong(argument.startsWith("0x") ? argument.substring(2) : argument, HEX);
        } catch (NumberFormatException wrong) {
            LOG.debug("invalid session id", wrong);
            return ErrorCode.BAD_ARGUMENTS;
        }
        Optional<Session> session = find(id);
        if (session.isEmpty()) {
            return ErrorCode.NO_NODE;
        }
        return apply(new Command.ExpireSession(id, session.get().owner()));
    }

    /** Like {@link #expire(String)}, but first applies everything that is committed, so that the session is known here. */
    public ErrorCode catchUpAndExpire(long id) {
        ErrorCode caughtUp = apply(new Command.Sync());
        return caughtUp == ErrorCode.OK ? expire(Long.toHexString(id)) : caughtUp;
    }

    private ErrorCode apply(Command command) {
        CompletableFuture<ErrorCode> ended = new CompletableFuture<>();
        batcher.add(ServerRequester.write(self, command, outcome -> ended.complete(outcome.error())));
        batcher.move();
        return ended.completeOnTimeout(ErrorCode.OPERATION_TIMEOUT, OPERATOR_TIMEOUT_S, TimeUnit.SECONDS)
                .join();
    }

    private Optional<Session> find(long id) {
        published.lock().lockShared();
        try {
            return published.sessions().session(id);
        } finally {
            published.lock().unlockShared();
        }
    }

    private List<Session> due(long now) {
        published.lock().lockShared();
        try {
            SessionTable sessions = published.sessions();
            List<Session> all = new ArrayList<>();
            sessions.forEach(all::add);
            List<Session> over = clock.expired(all, now);
            over.removeIf(session -> expiring.contains(session.id()));
            return pace.next(over, session -> sessions.ephemeralCount(session.id()), now);
        } finally {
            published.lock().unlockShared();
        }
    }

    private void ended(Session session, ErrorCode outcome) {
        expiring.remove(session.id());
        pace.ended(session, nowMs());
        if (outcome == ErrorCode.OK) {
            statistics.count(Counter.STALE_SESSIONS_EXPIRED);
        }
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
