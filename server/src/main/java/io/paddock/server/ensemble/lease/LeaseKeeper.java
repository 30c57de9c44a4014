package io.paddock.server.ensemble.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.raft.RaftNode;
import io.paddock.server.ensemble.lease.LeaseRule.Standing;
import io.paddock.server.ensemble.protocol.LeaseGrant;
import io.paddock.server.ensemble.protocol.LeaseRequest;
import io.paddock.server.ensemble.protocol.LeaseRequest.Silence;
import io.paddock.server.ensemble.protocol.SessionReport;
import io.paddock.server.ensemble.protocol.SessionReport.Heard;
import io.paddock.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Renews the lease of this server with its reports of sessions, and grants leases while it leads. Only the timer's thread
 * calls {@link #renew}. The other methods are thread-safe, and only {@link #announceStop} waits.
 */
public final class LeaseKeeper implements ClientLease {
    /** After a change of the leader, the first requests may find it unready. */
    private static final int HURRIED_REQUESTS = 20;

    private static final long HURRIED_PAUSE_MS = 50;

    /** A server that cannot announce its tick for so many renewals serves anyway: unequal ticks are rare. */
    private static final int UNANNOUNCED_RENEWALS_MAX = HURRIED_REQUESTS + 10;

    private static final int STOP_NOTICES_MAX = 10;

    private final int self;
    private final long firstConnection;
    private final LeaseRule rule;
    private final RaftNode raft;
    private final Host host;
    private final ServerLease lease = new ServerLease();
    private final SessionSilences silences;
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private final FormerLeaders formerLeaders;
    private final CountDownLatch successorKnows = new CountDownLatch(1);
    private volatile SessionClock clock;

    /** All requests after this time say that this server stops. */
    private volatile long stoppingMs = Long.MAX_VALUE;

    private long sentMs = Long.MIN_VALUE;
    private long foundMs;
    private int hurriesLeft;
    private boolean isHurrying;
    private boolean hasInherited;
    private int unannouncedRenewals;
    private long appliedIndex;
    private long progressMs = Long.MIN_VALUE;

    /** When a thread of this process has last looked at the lease. */
    @GuardedBy("this")
    private long runningMs = nowMs();

    @GuardedBy("this")
    private long resumedMs = Long.MIN_VALUE / 4;

    /** The server around the leases. */
    public interface Host {
        /** See {@link io.paddock.server.process.LoopPulse#stoppedAt}. */
        OptionalLong stoppedNanos();

        /** Returns the sessions whose clients were heard from since the last call, even if they have left. */
        List<Heard> takeHeard(OptionalLong stoppedNanos);

        /** Passes on all sessions. No entry is applied meanwhile. */
        void forEachSession(Consumer<Session> action);

        /** See {@link ServerTicks#longestMs}. */
        long longestTickMs();

        /** Tells the other servers this one's tick if that is due. Returns whether one of them has got it. */
        boolean announceTick();

        /** Sends a request to the leader, if there is a connection. */
        void request(LeaseRequest request);

        /** Runs a task in the timer's thread. */
        void later(long delayMs, Runnable task);

        /** Called when a report may have let a session expire. Any thread. */
        void expiriesMayBeDue();
    }

    /** @param firstConnection no connection of this start has a lower number, and none of an earlier one a higher */
    public LeaseKeeper(int self, long firstConnection, LeaseRule rule, RaftNode raft, Host host) {
        this.self = self;
        this.firstConnection = firstConnection;
        this.rule = rule;
        this.raft = raft;
        this.host = host;
        silences = new SessionSilences(rule);
        formerLeaders = new FormerLeaders(self, rule, host::longestTickMs);
        clock = new SessionClock(-1, rule, host::longestTickMs, formerLeaders, nowMs());
    }

    /** Called when this server has become the leader of {@code term}. Returns the clock that gets the reports. */
    public SessionClock startLeading(long term) {
        formerLeaders.startLeading(lease.startMs(), raft.endedLeaderTerm(), nowMs());
        clock = new SessionClock(term, rule, host::longestTickMs, formerLeaders, nowMs());
        return clock;
    }

    /**
     * Tells the leader that this server stops, if it has ever led, so that no expiry waits for its return. Waits for up to half a
     * second, and returns false if the leader has not answered by then.
     *
     * @param timer runs a task in the timer's thread, although the periodic tasks have ended
     */
    public boolean announceStop(Executor timer) throws InterruptedException {
        if (clock.term() < 0) {
            return true;
        }
        stoppingMs = nowMs();
        for (int notices = 0; notices < STOP_NOTICES_MAX; notices++) {
            timer.execute(this::renew);
            if (successorKnows.await(HURRIED_PAUSE_MS, TimeUnit.MILLISECONDS)) {
                return true;
            }
        }
        return false;
    }

    /** Called on each server when a session was created. */
    public void created(Session session) {
        attached(session, 0);
    }

    /** Called on each server when a session was resumed. */
    public void resumed(Session session) {
        attached(session, rule.isStandalone() ? 0 : doubtMs());
    }

    /** Returns how long the slowest server may take to notice that a session has moved. */
    private long doubtMs() {
        return rule.staleMs() * host.longestTickMs() / rule.tickMs();
    }

    private void inherit(Session session) {
        if (session.owner().server() == self && session.owner().connection() < firstConnection) {
            silences.inherited(session.id(), session.owner().connection(), session.timeoutMs(), doubtMs(), nowMs());
        }
    }

    private void attached(Session session, long doubtMs) {
        if (session.owner().server() == self && session.owner().connection() >= firstConnection) {
            silences.attached(session.id(), session.owner().connection(), session.timeoutMs(), doubtMs, nowMs());
        } else {
            silences.forget(session.id());
        }
    }

    /** Called on each server when a session has ended. */
    public void ended(long sessionId) {
        silences.forget(sessionId);
    }

    /** Renews the lease at once, and again until that succeeds. Call it when this server has found a leader. */
    public void leaderFound() {
        host.later(0, () -> {
            foundMs = nowMs();
            hurriesLeft = HURRIED_REQUESTS;
            renew();
            if (!isHurrying) {
                isHurrying = true;
                host.later(HURRIED_PAUSE_MS, this::hurry);
            }
        });
    }

    private void hurry() {
        noteApplied();
        isHurrying = hurriesLeft-- > 0 && lease.currentMs() < foundMs;
        if (isHurrying) {
            renew();
            host.later(HURRIED_PAUSE_MS, this::hurry);
        }
    }

    /** Reports this server's sessions to the leader, which answers with a lease. */
    public void renew() {
        long beganMs = nowMs();
        // A grant names its request by this time.
        if (beganMs <= sentMs || !raft.isRunning()) {
            return;
        }
        var _ = resumedMs(beganMs);
        noteApplied();
        if (!host.announceTick() && awaitsAnnouncement()) {
            return;
        }
        OptionalLong stoppedNanos = host.stoppedNanos();
        List<Heard> heard = host.takeHeard(stoppedNanos);
        long term = raft.term();
        sentMs = nowMs();
        noteSilences(heard, stoppedNanos, term);
        // A request before the first grant of a term covers no time, so the ages can wait.
        OptionalLong acknowledgedMs = lease.acknowledgedMs(term);
        boolean leads = raft.isLeaderReady();
        List<Silence> ages = new ArrayList<>();
        if (leads || acknowledgedMs.isPresent()) {
            ages.addAll(silences.report(term, acknowledgedMs.orElse(Long.MIN_VALUE), sentMs));
        }
        if (!leads) {
            ages.addAll(follow(term, acknowledgedMs.isPresent()));
        }
        SessionReport report = lease.report(term, heard, sentMs);
        // A Raft that restarts may already be in a later term than the one that was closed.
        if (!raft.isRunning()) {
            return;
        }
        if (leads) {
            grant(self, new LeaseRequest(report, firstConnection, sentMs, OptionalLong.of(beganMs), ages))
                    .ifPresent(this::granted);
            clock.served(lease.startMs(), progressMs, nowMs());
        } else {
            OptionalLong coveredMs = acknowledgedMs.isPresent() ? lease.leaderTimeAt(beganMs) : OptionalLong.empty();
            host.request(new LeaseRequest(report, firstConnection, sentMs, coveredMs, ages));
        }
    }

    /** Returns what the leader of this term has yet to learn about former leaders. */
    private List<Silence> follow(long term, boolean isAcknowledged) {
        raft.leader().stream()
                .filter(leader -> leader != self)
                .forEach(
                        leader -> formerLeaders.follows(leader, term, lease.startMs(), raft.endedLeaderTerm(), sentMs));
        // A leader that has just been deposed may have acknowledged its own request.
        if (isAcknowledged && term > clock.term()) {
            formerLeaders.handedOver();
        }
        List<Silence> news = new ArrayList<>(term > clock.term() ? formerLeaders.handover(sentMs) : List.of());
        if (!isAcknowledged) {
            news.addAll(formerLeaders.recollection(sentMs));
        }
        if (sentMs >= stoppingMs || !lease.hasStarted()) {
            news.add(formerLeaders.endOfProcess());
        }
        return news;
    }

    private void noteSilences(List<Heard> heard, OptionalLong stoppedNanos, long term) {
        long applied = raft.appliedIndex();
        // The lease is that of the previous request, so the progress must be as old.
        long servedMs = Math.min(lease.startMs(), progressMs);
        if (applied != appliedIndex || applied >= raft.lastIndex()) {
            appliedIndex = applied;
            progressMs = sentMs;
        }
        if (stoppedNanos.isPresent()) {
            servedMs = Math.min(servedMs, TimeUnit.NANOSECONDS.toMillis(stoppedNanos.getAsLong()));
        }
        silences.served(lease.startTerm(), servedMs);
        if (!hasInherited && standing(LeaseRule.ANY_TIMEOUT) == Standing.SERVED) {
            hasInherited = true;
            host.forEachSession(this::inherit);
        }
        silences.heard(heard, term, sentMs);
        stoppedNanos.ifPresent(nanos -> silences.stopped(TimeUnit.NANOSECONDS.toMillis(nanos)));
        silences.prune();
    }

    /** A follower takes its first lease only when the others know for how long it will serve with it. */
    private boolean awaitsAnnouncement() {
        return !lease.hasStarted()
                && !raft.isLeaderReady()
                && raft.leader().isPresent()
                && unannouncedRenewals++ < UNANNOUNCED_RENEWALS_MAX;
    }

    /** Records the report of a server, and returns its lease if this server leads the same term and hears a quorum. */
    public Optional<LeaseGrant> grant(int server, LeaseRequest request) {
        SessionClock current = clock;
        if (request.report().term() != current.term()) {
            return Optional.empty();
        }
        // The ages come first: the report may prove a silence that they excuse.
        List<Silence> ofClients =
                request.silences().stream().filter(one -> !one.isOfServer()).toList();
        current.silent(server, request.firstConnection(), ofClients, nowMs());
        long nowMs = nowMs();
        current.reported(server, request.firstConnection(), request.report().sessions(), request.coveredMs(), nowMs);
        // This comes last, because it may release all sessions that have waited for this server.
        current.reached(server, request.silences(), nowMs);
        if (server != self && current.mayBeDue(nowMs)) {
            host.expiriesMayBeDue();
        }
        return raft.quorumContact(current.term(), server)
                .map(contact ->
                        new LeaseGrant(current.term(), request.sentMs(), nowMs, contact.ageMs(), contact.index()));
    }

    /** Takes the leader's answer to a request. */
    public void granted(LeaseGrant grant) {
        lease.renew(grant, nowMs());
        if (grant.sentMs() >= stoppingMs && grant.term() > clock.term()) {
            successorKnows.countDown();
        }
        noteApplied();
    }

    private void noteApplied() {
        lease.applied(raft.appliedIndex());
        wakeWaiting();
    }

    private void wakeWaiting() {
        if (standing(LeaseRule.ANY_TIMEOUT) == Standing.SERVED) {
            // A task may add itself again.
            for (int left = waiting.size(); left > 0; left--) {
                Optional.ofNullable(waiting.poll()).ifPresent(Runnable::run);
            }
        }
    }

    @Override
    public Standing standing(int timeoutMs) {
        long nowMs = nowMs();
        return rule.standing(timeoutMs, nowMs - lease.startMs(), nowMs - lease.currentMs());
    }

    @Override
    public long remainingMs(int timeoutMs) {
        return Math.max(0, lease.startMs() + rule.lapseMs(timeoutMs) - nowMs());
    }

    @Override
    public long reprieveMs() {
        long nowMs = nowMs();
        return Math.max(0, resumedMs(nowMs) + rule.reprieveMs() - nowMs);
    }

    /** Returns when this process has last resumed. The timer calls this twice in each step, so a longer gap is a pause. */
    private synchronized long resumedMs(long nowMs) {
        if (nowMs - runningMs > rule.stepMs()) {
            resumedMs = nowMs;
            leaderFound();
        }
        runningMs = Math.max(runningMs, nowMs);
        return resumedMs;
    }

    @Override
    public long lingerMs(int timeoutMs) {
        return rule.lingerMs(timeoutMs);
    }

    @Override
    public void afterRenewal(Runnable task) {
        waiting.add(task);
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
