package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.compare.report.Mark;
import io.paddock.cluster.compare.report.Metric;
import io.paddock.cluster.compare.report.Side;
import io.paddock.cluster.faults.Evidence;
import io.paddock.cluster.faults.check.Anomalies;
import io.paddock.cluster.faults.check.RegisterOperation;
import io.paddock.cluster.history.Fate;
import io.paddock.cluster.workload.OfficialClient;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.Watcher.Event.KeeperState;

/** Turns the requests of the background clients into the numbers and the timeline of a report. Immutable. */
final class Measurements {
    /** Events of one kind that are closer than this form one bar. */
    private static final long JOIN_MS = 250;

    private final Evidence evidence;
    private final Journal journal;

    Measurements(Evidence evidence, Journal journal) {
        this.evidence = evidence;
        this.journal = journal;
    }

    Side side(String system) {
        List<RegisterOperation> writes = Anomalies.writes(evidence.operations());
        List<Long> acknowledged = times(writes.stream().map(RegisterOperation::answeredNanos));
        List<Long> uncertain = times(evidence.operations().stream()
                .filter(each -> each.fate() == Fate.UNKNOWN)
                .map(RegisterOperation::calledNanos));
        List<Long> stale = times(evidence.staleReads().stream().map(RegisterOperation::calledNanos));
        List<Long> disconnected = times(KeeperState.Disconnected);
        List<Long> expired = times(KeeperState.Expired);
        long endMs = journal.ms(evidence.endNanos());

        Map<String, Long> numbers = new LinkedHashMap<>();
        numbers.put(Metric.WRITE_PAUSE.column(), longestGap(acknowledged, endMs));
        journal.longestRestartMs().ifPresent(ms -> numbers.put(Metric.RESTART.column(), ms));
        numbers.put(
                Metric.STALE_AGE.column(),
                Anomalies.greatestStaleAge(evidence.operations()).toMillis());
        long lost = (long) evidence.lostWrites() + journal.lostWrites();
        if (lost > 0 || evidence.failure().isEmpty()) {
            numbers.put("lost writes", lost);
        }
        numbers.put("uncertain writes", (long) uncertain.size());
        numbers.put("stale reads", (long) stale.size());
        numbers.put(Metric.LOST_CONNECTIONS.column(), (long) disconnected.size());
        long[] margins = journal.margins().stream()
                .flatMapToLong(margin -> margin.ms().stream())
                .toArray();
        // A lock has a margin only if its holder's session has expired.
        numbers.put(
                Metric.EXPIRED_SESSIONS.column(), (long) expired.size() + margins.length + journal.expiredSessions());
        Arrays.stream(margins).min().ifPresent(ms -> numbers.put(Metric.LOCK_MARGIN.column(), ms));

        List<Mark> timeline = new ArrayList<>(journal.marks());
        timeline.addAll(bars("writes", Mark.Kind.ACKNOWLEDGED, acknowledged));
        timeline.addAll(bars("writes", Mark.Kind.UNCERTAIN, uncertain));
        timeline.addAll(bars("reads", Mark.Kind.STALE_READ, stale));
        timeline.addAll(bars("sessions", Mark.Kind.LOST_CONNECTION, disconnected));
        timeline.addAll(bars("sessions", Mark.Kind.EXPIRED_SESSION, expired));
        return new Side(
                system,
                numbers,
                timeline.stream()
                        .filter(mark -> mark.fromMs() <= endMs)
                        .map(mark -> new Mark(
                                mark.lane(), mark.kind(), mark.fromMs(), Math.min(mark.toMs(), endMs), mark.text()))
                        .toList(),
                journal.margins());
    }

    private List<Long> times(KeeperState state) {
        return times(evidence.stateChanges().stream()
                .filter(change -> change.state() == state)
                .map(OfficialClient.StateChange::nanos));
    }

    /** Returns sorted positions on the timeline, without those of the preparation and the checks. */
    private List<Long> times(Stream<Long> nanos) {
        return nanos.filter(each -> each - evidence.endNanos() <= 0)
                .map(journal::ms)
                .filter(ms -> ms >= 0)
                .sorted()
                .toList();
    }

    private static long longestGap(List<Long> times, long endMs) {
        long longest = 0;
        long previous = 0;
        for (long ms : times) {
            longest = Math.max(longest, ms - previous);
            previous = ms;
        }
        return Math.max(longest, endMs - previous);
    }

    private static List<Mark> bars(String lane, Mark.Kind kind, List<Long> times) {
        List<Mark> bars = new ArrayList<>();
        int first = 0;
        for (int next = 1; next <= times.size(); next++) {
            if (next == times.size() || times.get(next) - times.get(next - 1) > JOIN_MS) {
                bars.add(new Mark(
                        lane, kind, times.get(first), times.get(next - 1), kind.title() + " (" + (next - first) + ")"));
                first = next;
            }
        }
        return bars;
    }
}
