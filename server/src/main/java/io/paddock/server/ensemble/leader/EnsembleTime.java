package io.paddock.server.ensemble.leader;

import io.paddock.command.ClockHistory;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.EntryCodec;
import io.paddock.command.FormatFeature;
import io.paddock.command.Setback;
import io.paddock.command.SteadyTime;
import io.paddock.machine.CoordinationMachine;
import io.paddock.server.request.write.EntryClock;
import io.paddock.tree.ZnodeStat;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The times that this server writes into the log as the leader, based on its clocks and those of the other servers. An
 * entry has a wall time for the znodes ({@link LogClock}), and a steady time for their ages ({@link SteadyClock}). Any thread.
 */
public final class EnsembleTime implements EntryClock {

    /** The time that a new leader waits for the clocks of the others. */
    private static final long WAIT_TIMEOUT_MS = 200;

    /** The other servers need this long to tell a new leader of a jump that it has missed, see {@link JumpWitness}. */
    private static final int REPORT_TICKS = 3;

    /** Has no effect in that format, and serves to get an entry written. */
    private static final ControlRecord MARK = new ControlRecord.RequestFormat(FormatFeature.CLOCK_JUMPS.since());

    private final int self;
    private final int tickMs;
    private final TimeHost host;
    private final ServerClocks clocks;
    private final LogClock log;
    private final SteadyClock steady;
    private final JumpWitness witness;
    private final Suspensions suspensions;
    private volatile long ledSinceMs;

    /** The last other leader that this server has seen, or -1. It may be the only server with a count. */
    private volatile int followed = -1;

    /** The last doubt that this server has found in the state. */
    private final AtomicLong knownDoubtMs = new AtomicLong();

    /** The servers that have answered in time since this one last became the leader. */
    private final Set<Integer> answered = ConcurrentHashMap.newKeySet();

    private record Stamp(long timeMs, SteadyTime steady) {}

    /**
     * @param self this server's id
     * @param tickMs {@code tickTime}: clocks that differ by less are the same
     */
    public EnsembleTime(int self, int tickMs, TimeHost host) {
        this.self = self;
        this.tickMs = tickMs;
        this.host = host;
        this.clocks = new ServerClocks(self, host::clockMs, host::nanos, tickMs, this::read);
        this.log = new LogClock(clocks::nowMs, host::nanos, tickMs, clocks::isConfirmed);
        this.witness = new JumpWitness(
                clocks::nowMs, this::monotonicMs, () -> host.machine().metadata());
        this.suspensions = new Suspensions(() -> ClockPair.read(host::clockMs, host::nanos));
        this.steady = new SteadyClock(this::monotonicMs, () -> suspensions.look() > 0, () -> witness.doubt(0));
    }

    private long monotonicMs() {
        return ClockPair.toMs(host.nanos());
    }

    private ClockHistory history() {
        return host.machine().metadata().clock();
    }

    private CompletionStage<OptionalLong> read(int server) {
        long askedMs = monotonicMs();
        return host.read(server).thenApply(reading -> {
            if (!host.leads() && monotonicMs() - askedMs <= SteadyClock.ANSWER_MS_MAX) {
                steady.hear(
                        reading.steady(),
                        askedMs,
                        host.leader().equals(OptionalInt.of(server)),
                        history().run());
                answered.add(server);
            }
            return reading.clockMs();
        });
    }

    /** This server has found a leader, possibly the same as before a time without one. Does not block. */
    public void leaderFound(int leader) {
        // An election may follow a suspension, which a correction of the clock would hide from the next check.
        var _ = suspensions.look();
        if (leader != self) {
            followed = leader;
            steady.unconfirm();
            if (needsCount()) {
                clocks.outdate();
            }
            // A server that has just started must know the others' clocks by the time it serves.
            Future<?> _ = clocks.readUnlessCurrent(host.others());
        }
    }

    /**
     * This server becomes the leader. May wait for the clocks of the others.
     *
     * @param lastMs the latest time in the log
     * @return the batches for its first entry. A server that has just started sees a jump only in the log
     */
    public List<byte[]> lead(long term, long lastMs) {
        if (needsCount() || isJump(clocks.nowMs(), currentCount()) || lastMs - clocks.nowMs() > tickMs) {
            clocks.outdate();
        }
        // Without the count of another server, a clock that is ahead would pass for downtime.
        long waitMs = lacksCount() ? SteadyClock.ANSWER_MS_MAX : WAIT_TIMEOUT_MS;
        answered.clear();
        host.await(clocks.readUnlessCurrent(host.others()), waitMs);
        log.lead(lastMs);
        boolean haveMostAnswered = 2 * answered.size() >= host.others().size();
        steady.lead(term, haveMostAnswered && (followed < 0 || answered.contains(followed)));
        ledSinceMs = monotonicMs();
        // This reading also fixes the downtime, so that no jump before the first write passes for it.
        return needsEntry(next()) ? List.of(ControlCodec.encode(MARK)) : List.of();
    }

    private SteadyTime currentCount() {
        return ifCurrent(steady.now());
    }

    private SteadyTime ifCurrent(SteadyTime count) {
        return history().isKnown() && count.run() >= history().run() ? count : SteadyTime.NONE;
    }

    private boolean lacksCount() {
        return history().isKnown() && !currentCount().isKnown();
    }

    private boolean needsCount() {
        return lacksCount() || (history().isKnown() && steady.isUnconfirmed());
    }

    private boolean isJump(long timeMs, SteadyTime count) {
        return count.isKnown() && Math.abs(timeMs - count.ms() - history().skewMs()) > Setback.IGNORED_MS;
    }

    @Override
    public long nowMs() {
        return log.nowMs();
    }

    @Override
    public byte[] stamp(List<byte[]> batches) {
        Stamp stamp = next();
        List<byte[]> all = new ArrayList<>(batches);
        witness.unrecorded().map(ControlCodec::encode).ifPresent(all::add);
        long suspendedMs = history().isKnown() && isJump(stamp.timeMs(), stamp.steady()) ? suspensions.look() : 0;
        if (suspendedMs > 0) {
            all.add(ControlCodec.encode(new ControlRecord.Suspension(suspendedMs)));
        }
        return EntryCodec.encodeEntry(stamp.timeMs(), stamp.steady(), all);
    }

    private Stamp next() {
        CoordinationMachine state = host.machine();
        ClockHistory history = state.metadata().clock();
        ClockPair now = ClockPair.read(log::nowMs, host::nanos);
        long timeMs = now.clockMs();
        if (!history.isKnown()) {
            witness.look();
            // The first steady time fixes which earlier times are doubtful.
            if (!FormatFeature.CLOCK_JUMPS.isIn(state.format())
                    || witness.unrecorded().isPresent()
                    || (state.lastZxid() > 0 && clocks.mayDisagree())) {
                return new Stamp(timeMs, SteadyTime.NONE);
            }
        }
        return new Stamp(
                timeMs,
                steady.next(timeMs, now.monotonicMs(), history, state.position().timeMs()));
    }

    /** Returns how long ago a znode was last written, at least. Only for the leader. */
    public long ageMs(ZnodeStat stat) {
        ClockHistory history = history();
        Stamp now = next();
        if (history.isKnown()) {
            return now.steady().ms() - history.writtenMs(stat.mzxid(), stat.mtimeMs()) - ClockHistory.JUMP_MS;
        }
        long ageMs = witness.ageMs(stat.mtimeMs(), now.timeMs());
        long ledMs = monotonicMs() - ledSinceMs;
        if (ledMs < (long) REPORT_TICKS * tickMs) {
            return 0;
        }
        // A server whose clock differs from the others may not report a jump.
        return clocks.areInSync() ? ageMs : Math.min(ageMs, ledMs);
    }

    /** Reads the clocks of the others if one is unknown, and gets a jump into the log though nobody writes. The timer's thread. */
    public void check() {
        if (needsCount()) {
            clocks.outdate();
        }
        clocks.look(host.others(), host.leader());
        if (host.leads() && needsEntry(next())) {
            host.propose(ControlCodec.encode(MARK));
        }
        lookAsWitness();
        witness.unrecorded().map(ControlCodec::encode).ifPresent(host::propose);
        long suspendedMs = suspensions.look();
        if (clocks.isConfirmed() && !lacksCount() && !isJump(clocks.nowMs(), currentCount())) {
            suspensions.settle(suspendedMs);
        }
    }

    private boolean needsEntry(Stamp now) {
        return history().isKnown()
                ? isJump(now.timeMs(), now.steady())
                : now.steady().isKnown() && host.machine().lastZxid() > 0;
    }

    private void lookAsWitness() {
        long doubtMs = host.machine().metadata().clockDoubtMs();
        if (knownDoubtMs.getAndSet(doubtMs) != doubtMs) {
            clocks.outdate();
        }
        if (history().isKnown()) {
            return;
        }
        if (clocks.isConfirmed()) {
            witness.look();
        } else {
            // A clock that nobody confirms says nothing about the leader's, and may hide a jump.
            clocks.outdate();
        }
    }

    /** Reads the clocks of the others, with new requests for their statuses. The timer's thread. */
    public void compare() {
        clocks.compare(host.others(), host.leader());
    }

    /** Returns this server's count, for the other servers. */
    public SteadyTime steadyTime() {
        return steady.now();
    }

    /** Returns the present, for a query about the past. */
    public Present present() {
        lookAsWitness();
        OptionalLong errorMs = clocks.smallErrorMs();
        ClockPair now = ClockPair.read(host::clockMs, host::nanos);
        SteadyTime count = ifCurrent(steady.at(now.monotonicMs()));
        long clockMs = now.clockMs() - errorMs.orElse(0);
        long apartMs = Math.max(
                Math.abs(clocks.aheadMs()),
                Math.abs(clocks.aheadOfMs(host.leader().orElse(-1))));
        boolean differs = !count.isKnown() && errorMs.isEmpty() && apartMs > Math.max(tickMs, Setback.IGNORED_MS);
        // A new run may follow a jump of clocks that this server has not read since.
        boolean isStale = history().isKnown()
                ? !count.isKnown() && steady.now().isKnown()
                : clocks.isOutdated() || clocks.mayDisagree();
        boolean isUnchecked = !count.isKnown() && !clocks.knowsAnyOf(host.others());
        return new Present(
                clockMs,
                count,
                suspensions.look(),
                differs || isStale || isUnchecked || witness.unrecorded().isPresent());
    }

    /** See {@link ServerClocks#aheadMs}. */
    public long aheadMs() {
        return clocks.aheadMs();
    }

    /** Returns how far a time is ahead of the servers' clocks, or 0. */
    public long aheadOfClockMs(long timeMs) {
        return Math.max(0, timeMs - clocks.nowMs());
    }

    /** Returns by how much the time of the log has gone back within the last day, or 0. */
    public long recentSetbackMs() {
        Setback last = host.machine().metadata().setback();
        long agoMs = clocks.nowMs() - Math.max(last.toMs(), last.returnedMs());
        return agoMs < TimeUnit.DAYS.toMillis(1) ? last.lengthMs() : 0;
    }
}
