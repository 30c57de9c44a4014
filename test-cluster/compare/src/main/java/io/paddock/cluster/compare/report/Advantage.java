package io.paddock.cluster.compare.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A measurement of one scenario in which a system is better by more than the noise. It never affects a verdict.
 *
 * @param timeout the session timeout of a lock margin, and otherwise empty
 */
record Advantage(String scenario, Metric metric, String system, long own, long other, String timeout) {
    /** Returns those of a section. A run that failed or ended early has no comparable measurements. */
    static List<Advantage> of(Section section, MachineLoad load) {
        List<Advantage> found = new ArrayList<>();
        if (section.isComparable()) {
            for (Metric metric : Metric.values()) {
                for (int i = 0; i < 2; i++) {
                    candidates(
                                    section.name(),
                                    metric,
                                    section.sides().get(i),
                                    section.sides().get(1 - i))
                            .filter(each -> metric.isBetter(each.own, each.other, load.pauseMs()))
                            .forEach(found::add);
                }
            }
        }
        return found;
    }

    private static Stream<Advantage> candidates(String scenario, Metric metric, Side side, Side rival) {
        if (metric == Metric.LOCK_MARGIN) {
            return margins(scenario, side, rival).stream();
        }
        Long own = side.measurements().get(metric.column());
        Long other = rival.measurements().get(metric.column());
        return own == null || other == null
                ? Stream.empty()
                : Stream.of(new Advantage(scenario, metric, side.system(), own, other, ""));
    }

    /** A margin grows with the session timeout, so only holders with the same timeout are comparable. */
    private static List<Advantage> margins(String scenario, Side side, Side rival) {
        List<Advantage> pairs = new ArrayList<>();
        for (Margin own : side.margins()) {
            rival.margins().stream()
                    .filter(other ->
                            other.timeoutMs() == own.timeoutMs() && own.ms().isPresent())
                    .flatMapToLong(other -> other.ms().stream())
                    .forEach(otherMs -> pairs.add(new Advantage(
                            scenario,
                            Metric.LOCK_MARGIN,
                            side.system(),
                            own.ms().orElseThrow(),
                            otherMs,
                            own.timeout())));
        }
        return pairs;
    }

    long gain() {
        return Math.abs(own - other);
    }

    String text() {
        return metric.text(own) + " against " + metric.text(other) + " in " + scenario
                + (timeout.isEmpty() ? "" : " (timeout " + timeout + ")");
    }
}
