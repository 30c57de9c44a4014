package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.compare.report.Margin;
import io.paddock.cluster.compare.report.Mark;
import io.paddock.cluster.workload.OfficialClient.StateChange;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.zookeeper.Watcher.Event.KeeperState;

/**
 * The observations of the holder of a lock, and of the client that waits for it. The holder uses the lock whenever it is connected,
 * so a disconnection from which it returns is no warning. All times are those of {@link System#nanoTime}.
 *
 * @param timeoutMs the holder's session timeout
 * @param states what the holder's client reported, from its first connection on
 * @param passedNanos when the waiter got the lock; empty if the holder kept it
 * @param endNanos the end of the observation
 */
record LockHistory(int timeoutMs, List<StateChange> states, OptionalLong passedNanos, long endNanos) {
    private static final long NANOS_PER_MS = 1_000_000;

    Margin margin() {
        if (passedNanos.isEmpty()) {
            return new Margin(timeoutMs, OptionalLong.empty());
        }
        List<Period> connections = connections();
        long warnedNanos = connections.get(connections.size() - 1).toNanos();
        return new Margin(
                timeoutMs, OptionalLong.of(Math.floorDiv(passedNanos.getAsLong() - warnedNanos, NANOS_PER_MS)));
    }

    /** Returns a lane of the timeline, which shows who had the lock. */
    List<Mark> marks(Journal journal) {
        List<Mark> marks = new ArrayList<>();
        connections().forEach(each -> marks.add(mark(journal, Mark.Kind.FIRST_HOLDER, each)));
        if (passedNanos.isPresent()) {
            long passed = passedNanos.getAsLong();
            marks.add(mark(journal, Mark.Kind.NEXT_HOLDER, new Period(passed, endNanos)));
            for (Period each : connections()) {
                if (each.toNanos() - passed > 0) {
                    long from = each.fromNanos() - passed > 0 ? each.fromNanos() : passed;
                    marks.add(mark(journal, Mark.Kind.TWO_HOLDERS, new Period(from, each.toNanos())));
                }
            }
        }
        return marks;
    }

    private Mark mark(Journal journal, Mark.Kind kind, Period period) {
        return new Mark(
                "lock " + margin().timeout(),
                kind,
                journal.ms(period.fromNanos()),
                journal.ms(period.toNanos()),
                kind.title());
    }

    private List<Period> connections() {
        List<Period> periods = new ArrayList<>();
        for (int i = 0; i < states.size(); i++) {
            if (states.get(i).state() == KeeperState.SyncConnected) {
                long toNanos = i + 1 < states.size() ? states.get(i + 1).nanos() : endNanos;
                periods.add(new Period(states.get(i).nanos(), toNanos));
            }
        }
        return periods;
    }

    private record Period(long fromNanos, long toNanos) {}
}
