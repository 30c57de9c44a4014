package io.paddock.server.ensemble.leader;

import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.server.ensemble.lease.FormerLeaders;
import io.paddock.server.ensemble.lease.LeaseRule;
import io.paddock.server.ensemble.lease.SessionClock;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes the expiries that the leader's {@link SessionClock} finds. Such an expiry belongs to its term: a leader that is cut
 * off gets no reports, and finds all sessions of other servers silent.
 *
 * <p>One thread calls {@link #expireSilent}, and the apply thread reports attached and ended sessions.
 */
public final class SessionDuties implements EntryApplier.SessionListener {

    private static final Logger LOG = LoggerFactory.getLogger(SessionDuties.class);

    /** Ephemerals of expired sessions that one entry may remove, so that other writes do not wait long. */
    private static final int EPHEMERALS_AT_ONCE = 10_000;

    private static final int HEX = 16;
    private static final int OPERATOR_TIMEOUT_S = 10;

    private final PublishedState published;
    private final WriteBatcher batcher;
    private final ServerStatistics statistics;
    private final Owner self;
    private final Runnable expireSoon;
    private volatile Tenure tenure;

    /**
     * @param self this server, as the requester of its own writes
     * @param statistics counts expired sessions
     * @param expireSoon lets that thread call {@link #expireSilent}, and does not wait for that
     */
    public SessionDuties(
            PublishedState published,
            WriteBatcher batcher,
            Owner self,
            ServerStatistics statistics,
            LeaseRule rule,
            Runnable expireSoon) {
        this.expireSoon = expireSoon;
        this.statistics = statistics;
        this.published = published;
        this.batcher = batcher;
        this.self = self;
        this.tenure = new Tenure(
                new SessionClock(0, rule, rule::tickMs, new FormerLeaders(self.server(), rule, rule::tickMs), nowMs()));
    }

    /** This server has become the leader of the clock's term. */
    public void startLeading(SessionClock clock) {
        tenure = new Tenure(clock);
    }

    @Override
    public void attached(Session session) {
        tenure.clock().attached(session, nowMs());
    }

    @Override
    public void ended(long sessionId) {
        Tenure current = tenure;
        current.clock().forget(sessionId);
        current.expiring().remove(sessionId);
    }

    /** The time until the leader expires the session if its client stays silent. */
    public long remainingMs(Session session) {
        return tenure.clock().remainingMs(session, nowMs());
    }

    /** Returns whether {@link #expireSilent} may have something to do. Takes no publish lock. */
    public boolean mayBeDue() {
        return tenure.clock().mayBeDue(nowMs());
    }

    /** Proposes to expire silent sessions; those with very many ephemerals {@link ExpiryPace one after the other}. */
    public void expireSilent() {
        expireSilent(nowMs());
    }

    void expireSilent(long now) {
        Tenure current = tenure;
        if (!current.clock().isAnyDue(now)) {
            return;
        }
        List<Session> due = due(current, now);
        due.forEach(session -> current.expiring().add(session.id()));
        for (Session session : due) {
            LOG.info("expiring {}", session);
            batcher.add(ServerRequester.writeIn(
                    current.clock().term(),
                    self,
                    new Command.ExpireSession(session.id(), session.owner()),
                    outcome -> ended(current, session, outcome)));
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

    private List<Session> due(Tenure current, long now) {
        published.lock().lockShared();
        try {
            SessionTable sessions = published.sessions();
            List<Session> all = new ArrayList<>();
            sessions.forEach(all::add);
            List<Session> over = current.clock().expired(all, now);
            over.removeIf(session -> current.expiring().contains(session.id()));
            return current.pace().next(over, session -> sessions.ephemeralCount(session.id()));
        } finally {
            published.lock().unlockShared();
        }
    }

    private void ended(Tenure decider, Session session, Outcome outcome) {
        decider.expiring().remove(session.id());
        if (decider.pace().ended(session)) {
            expireSoon.run();
        }
        if (outcome.closed() == session.id()) {
            statistics.count(Counter.STALE_SESSIONS_EXPIRED);
        }
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /**
     * The state of this server as the leader of one term. A thread that is late from an earlier term holds that term's
     * object, so it can neither use the new term nor change its clock.
     *
     * @param expiring the sessions whose expiry is proposed and not applied yet
     */
    private record Tenure(SessionClock clock, ExpiryPace pace, Set<Long> expiring) {
        Tenure(SessionClock clock) {
            this(clock, new ExpiryPace(EPHEMERALS_AT_ONCE), ConcurrentHashMap.newKeySet());
        }
    }
}
