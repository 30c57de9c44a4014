package io.paddock.cluster.compare.report;

import java.util.ArrayList;
import java.util.List;

/** A measurement of one scenario in which a system is better by more than the noise. It never affects a verdict. */
record Advantage(String scenario, Metric metric, String system, long own, long other) {
    /** Returns those of a section. A run that failed or ended early has no comparable measurements. */
    static List<Advantage> of(Section section, MachineLoad load) {
        List<Advantage> found = new ArrayList<>();
        if (section.isComparable()) {
            for (Metric metric : Metric.values()) {
                for (int i = 0; i < 2; i++) {
                    Side side = section.sides().get(i);
                    Long own = side.measurements().get(metric.column());
                    Long other = section.sides().get(1 - i).measurements().get(metric.column());
                    if (own != null && other != null && metric.isBetter(own, other, load.pauseMs())) {
                        found.add(new Advantage(section.name(), metric, side.system(), own, other));
                    }
                }
            }
        }
        return found;
    }

    long gain() {
        return Math.abs(own - other);
    }

    String text() {
        return metric.text(own) + " against " + metric.text(other) + " in " + scenario;
    }
}
