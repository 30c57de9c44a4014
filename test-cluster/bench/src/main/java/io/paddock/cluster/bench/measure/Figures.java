package io.paddock.cluster.bench.measure;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * The figures of one run, or the medians of several. Immutable.
 *
 * <p>A metric that a run does not have, such as read latency without reads, is absent and not zero.
 */
public final class Figures {
    /** The figures of a run without results. */
    public static final Figures NONE = new Figures(new EnumMap<>(Metric.class));

    private final Map<Metric, Double> values;

    private Figures(Map<Metric, Double> values) {
        this.values = values;
    }

    /** Returns figures with a copy of these values. */
    public static Figures of(Map<Metric, Double> values) {
        Map<Metric, Double> copy = new EnumMap<>(Metric.class);
        copy.putAll(values);
        return new Figures(copy);
    }

    /** Returns a copy with one more value. */
    public Figures with(Metric metric, double value) {
        Map<Metric, Double> more = new EnumMap<>(Metric.class);
        more.putAll(values);
        more.put(metric, value);
        return new Figures(more);
    }

    /** Returns the median of each metric, over the runs that have it. */
    public static Figures median(List<Figures> runs) {
        Map<Metric, Double> medians = new EnumMap<>(Metric.class);
        for (Metric metric : Metric.values()) {
            List<Double> found = new ArrayList<>();
            runs.forEach(run -> run.value(metric).ifPresent(found::add));
            if (!found.isEmpty()) {
                medians.put(metric, median(found));
            }
        }
        return new Figures(medians);
    }

    /**
     * Returns the middle value, or the mean of the two middle values if their number is even.
     *
     * @throws IllegalArgumentException when there are no values
     */
    public static double median(Iterable<Double> values) {
        List<Double> list = new ArrayList<>();
        values.forEach(list::add);
        if (list.isEmpty()) {
            throw new IllegalArgumentException("cannot take the median of no values");
        }
        double[] sorted = list.stream().mapToDouble(Double::doubleValue).toArray();
        Arrays.sort(sorted);
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }

    /**
     * Returns the ratio of each metric to the same metric of the base. Leaves out metrics that are absent or 0 in the
     * base.
     */
    public Figures ratioTo(Figures base) {
        Map<Metric, Double> ratios = new EnumMap<>(Metric.class);
        values.forEach((metric, value) -> {
            double of = base.values.getOrDefault(metric, 0.0);
            if (of != 0) {
                ratios.put(metric, value / of);
            }
        });
        return new Figures(ratios);
    }

    /** Returns the value of a metric, if it is present. */
    public OptionalDouble value(Metric metric) {
        Double value = values.get(metric);
        return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
    }

    /** Returns the metrics that are present, in the order of {@link Metric}. */
    public Set<Metric> metrics() {
        return values.isEmpty() ? EnumSet.noneOf(Metric.class) : EnumSet.copyOf(values.keySet());
    }

    @Override
    public String toString() {
        return values.toString();
    }
}
