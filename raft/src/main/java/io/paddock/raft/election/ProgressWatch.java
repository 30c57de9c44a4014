package io.paddock.raft.election;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.raft.PeerGuard;
import io.paddock.raft.RaftTimeouts;
import io.paddock.raft.ReplacedLeader;
import io.paddock.raft.ReplacedLeader.Failure;
import io.paddock.raft.ReplicatedState;
import io.paddock.raft.Stall;
import io.paddock.raft.WritePath;
import io.paddock.raft.transport.FollowerNote;
import io.paddock.raft.transport.LeaderReports;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.impl.Pauses;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@link LeaderRule}, {@link ServiceRule} and {@link BacklogRule} on the state of Raft, and publishes their verdicts. Thread-safe: two
 * threads call {@link #look}, so that either may be stuck, and reading a verdict takes no lock.
 */
public final class ProgressWatch {

    private static final Logger LOG = LoggerFactory.getLogger(ProgressWatch.class);

    /** A look may be so late. Nobody else is to blame for a further delay, such as a restart of Ratis. */
    private static final long DELAY_MS_MAX = 100;
    /** How long a replaced leader gets the leadership only by winning an election. */
    private static final long PASSED_OVER_MS = 60_000;
    /** How long operators hear of a replaced leader. */
    private static final long REMEMBERED_MS = 300_000;

    /** A write of the guard's record takes fewer fsyncs. */
    private static final int RECORD_FSYNCS = 10;

    private static final long NEVER_MS = Long.MIN_VALUE / 2;

    private final RaftTimeouts timeouts;
    private final ReplicatedState state;
    private final IntFunction<FollowerNote> notes;
    private final Runnable wake;
    private final DiskSpeed speed = new DiskSpeed();
    private final AtomicLong probedMs = new AtomicLong(NEVER_MS);
    /** The last replacement of each server. */
    private final Map<Integer, Replaced> replaced = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private final LeaderRule leaderRule;

    @GuardedBy("this")
    private final ServiceRule serviceRule = new ServiceRule();

    @GuardedBy("this")
    private final BacklogRule backlogRule = new BacklogRule();

    @GuardedBy("this")
    private long lookedMs = nowMs();

    @GuardedBy("this")
    private Optional<Stall.Cause> handover = Optional.empty();

    @GuardedBy("this")
    private long handoverMs = NEVER_MS;

    @GuardedBy("this")
    private long flushed;

    @GuardedBy("this")
    private String lastWarning = "";

    private volatile Verdict verdict = new Verdict(-1, OptionalInt.empty(), Optional.empty(), false, false, 0);
    private volatile Optional<Stalled> stalled = Optional.empty();
    private volatile long confirmedMs = NEVER_MS;
    private volatile boolean hasServed;
    private volatile boolean isBacklogExceeded;

    /** This server's verdict on the leader of a term. */
    record Verdict(
            long term,
            OptionalInt leader,
            Optional<Failure> failure,
            boolean hasWorkingLeader,
            boolean isIdle,
            long silentMs) {}

    private record Stalled(Stall.Cause cause, long sinceMs) {}

    private record Replaced(int server, Failure failure, long term, long atMs) {}

    /**
     * @param notes returns what a follower has reported
     * @param wake lets the role thread look soon
     */
    public ProgressWatch(RaftTimeouts timeouts, ReplicatedState state, IntFunction<FollowerNote> notes, Runnable wake) {
        this.timeouts = timeouts;
        this.state = state;
        this.notes = notes;
        this.wake = wake;
        this.leaderRule = new LeaderRule(timeouts);
    }

    /** Returns the verdict on this server's disk. */
    public DiskSpeed diskSpeed() {
        return speed;
    }

    /** Called when this server leads or has caught up. Until then, it is expected to be behind. */
    public void hasServed() {
        hasServed = true;
    }

    /**
     * Applies the rules, and notifies the state when this server is left behind or keeps up again.
     *
     * @param pauseMs how long the calling thread has meant to wait since its last call
     */
    public synchronized void look(RaftServer.Division division, LeaderReports reports, PeerGuard guard, long pauseMs) {
        long now = nowMs();
        long stepMs = Math.min(Pauses.countedMs(division, now - lookedMs), pauseMs + DELAY_MS_MAX);
        lookedMs = now;
        ProgressSample sample = ProgressSample.of(division, reports);
        flushed = sample.flushed();
        leaderRule.look(sample.ofLeader(state.writePath()), stepMs);
        verdict = new Verdict(
                sample.term(),
                sample.leader(),
                leaderRule.failure(),
                leaderRule.hasWorkingLeader(),
                leaderRule.isIdle() && !sample.hasWork(),
                leaderRule.silentMs());
        boolean hasStalledData = sample.leads() && isStalled(Pauses.countedMs(division, guard.writingMs()));
        Optional<Stall.Cause> cause = causeOfStall(division, sample, hasStalledData, stepMs);
        boolean shutsOutPeer = hasStalledData && guard.keepsPeerWaiting();
        handover = sample.leads()
                ? cause.or(() -> Optional.of(Stall.Cause.DISK).filter(disk -> shutsOutPeer))
                : Optional.empty();
        publish(sample.leads() ? Optional.empty() : cause);
    }

    @GuardedBy("this")
    private Optional<Stall.Cause> causeOfStall(
            RaftServer.Division division, ProgressSample sample, boolean hasStalledData, long stepMs) {
        if (!hasServed && !sample.leads()) {
            return Optional.empty();
        }
        long timeoutMs = leaderRule.timeoutMs();
        ServiceRule.View view = new ServiceRule.View(
                sample.leads(),
                sample.leads() ? sample.behindQuorum(division, notes) : sample.behindLeader(),
                leaderRule.isReceiving(),
                leaderRule.silentMs(),
                Math.min(sample.reports().silentMs(), lookedMs - confirmedMs) < timeouts.progressMs(),
                state.writePath().lateMs(),
                state.writePath().deliveries());
        boolean isStoreFull = hasStalledData && sample.applied() < sample.committed();
        ServiceRule.Reason reason = serviceRule.look(view, stepMs, isStoreFull ? BacklogRule.LARGE_MS : timeoutMs);
        isBacklogExceeded = backlogRule.look(
                sample.backlog(division.getRaftLog()), stepMs, ServiceRule.limitMs(sample.leads(), timeoutMs));
        if (isBacklogExceeded) {
            return Optional.of(Stall.Cause.DISK);
        }
        return reason == ServiceRule.Reason.NONE ? Optional.empty() : Optional.of(sample.causeOf(reason, timeoutMs));
    }

    @GuardedBy("this")
    private void publish(Optional<Stall.Cause> cause) {
        Optional<Stalled> before = stalled;
        long sinceMs = before.map(Stalled::sinceMs).orElse(lookedMs);
        stalled = cause.map(now -> new Stalled(now, sinceMs));
        if (cause.isPresent() && before.isEmpty()) {
            warn(cause.get(), "disconnects its clients, so that they move to other servers");
            state.othersGoOn(cause.get().text());
        } else if (cause.isEmpty() && before.isPresent()) {
            LOG.info("this server is no longer left behind, after {} ms", lookedMs - sinceMs);
            lastWarning = "";
            state.keepsUp();
        }
    }

    /** Warns once of each stall and consequence, however often it is noticed. */
    synchronized void warn(Stall.Cause cause, String consequence) {
        String warning = cause + consequence + flushed;
        if (warning.equals(lastWarning)) {
            return;
        }
        lastWarning = warning;
        if (cause == Stall.Cause.DISK) {
            LOG.warn(
                    "the disk of this server has stalled: nothing was flushed after entry {}. Check the disk."
                            + " Meanwhile this server {}",
                    flushed,
                    consequence);
        } else {
            LOG.warn(
                    "the other servers go on, but {}. Meanwhile it {}"
                            + ". Check both ports between this server and the leader. If it does not apply or forward"
                            + " writes, take a thread dump with jstack, and restart it",
                    cause.text(),
                    consequence);
        }
    }

    /** Returns why this leader should transfer the leadership now, at most once in each timeout. */
    synchronized Optional<Stall.Cause> takeHandover() {
        if (handover.isEmpty() || lookedMs - handoverMs < timeouts.progressMs()) {
            return Optional.empty();
        }
        handoverMs = lookedMs;
        return handover;
    }

    /** Returns whether to ask the other voters now. */
    synchronized boolean takeQuestion() {
        return leaderRule.takeQuestion();
    }

    Verdict verdict() {
        return verdict;
    }

    /** Called when another server has trouble with the leader. This one finds out whether it would have too. */
    void tryWrite() {
        WritePath path = state.writePath();
        long now = nowMs();
        long last = probedMs.get();
        if (now - last >= timeouts.heartbeatMs() / 2 && probedMs.compareAndSet(last, now)) {
            path.probe();
            wake.run();
        }
    }

    /** Called when another voter has a leader that works. */
    void leaderConfirmed() {
        confirmedMs = nowMs();
    }

    /** Called when a quorum with this server has found that the leader has failed. */
    void replacing(Verdict found) {
        if (found.leader().isPresent() && found.failure().isPresent()) {
            int server = found.leader().getAsInt();
            replaced.put(server, new Replaced(server, found.failure().get(), found.term(), nowMs()));
        }
    }

    /** Returns whether this server must not be given the leadership yet. */
    boolean wasJustReplaced(int server) {
        return wasReplacedWithin(server, PASSED_OVER_MS);
    }

    /** Returns whether this server must not win an election yet, so that a sound voter comes first. */
    boolean isBeingReplaced(int server) {
        return wasReplacedWithin(server, 2 * timeouts.progressMs());
    }

    private boolean wasReplacedWithin(int server, long limitMs) {
        Replaced last = replaced.get(server);
        return last != null && nowMs() - last.atMs() < limitMs;
    }

    /** Returns whether this server leaves the election to others. It may have the only complete log, so not for long. */
    public boolean yields() {
        return stalled.filter(now -> now.cause() != Stall.Cause.NO_ENTRIES).isPresent()
                && verdict.silentMs() < 2 * timeouts.progressMs();
    }

    /** Returns whether the disk with the store has stalled, given {@link PeerGuard#writingMs}. The log may be on another one. */
    public boolean isStalled(long writingMs) {
        return writingMs >= 2 * timeouts.progressMs() + RECORD_FSYNCS * speed.atMostMs();
    }

    /** Returns whether this server has sent its clients away because of its backlog, so that no write waits for it. */
    boolean hasLeftForBacklog() {
        return isBacklogExceeded && stalled.isPresent();
    }

    /** Returns whether nothing is awaited, so that looks can be rare. */
    public boolean isIdle() {
        return verdict.isIdle();
    }

    /** Returns why this server is left behind. */
    public Optional<Stall> stall() {
        return stalled.map(now -> new Stall(now.cause(), verdict.leader(), nowMs() - now.sinceMs()));
    }

    /** Returns the leader that this server has helped to replace in the last minutes. */
    public Optional<ReplacedLeader> replacedLeader() {
        return replaced.values().stream()
                .max(Comparator.comparingLong(Replaced::term))
                .map(last -> new ReplacedLeader(last.server(), last.failure(), nowMs() - last.atMs()))
                .filter(last -> last.agoMs() < REMEMBERED_MS);
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
