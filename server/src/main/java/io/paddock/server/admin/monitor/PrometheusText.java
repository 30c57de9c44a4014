package io.paddock.server.admin.monitor;

import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.Distribution;
import io.paddock.server.metrics.Quantiles;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.metrics.Timing;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Metrics in the text format that Prometheus reads (0.0.4). Their names are those of ZooKeeper 3.9.5's provider, which are the keys of {@code mntr}
 * without {@code zk_}. Latencies are summaries instead of several keys.
 */
final class PrometheusText {
    private static final double[] QUANTILES = {0.5, 0.9, 0.99};
    private static final double[] MEDIAN = {0.5};

    private static final Properties HELP = readHelp();

    /** {@code mntr} has no labels, so its key contains the id of the other server. */
    private static final Pattern PEER_LAG = Pattern.compile("raft_peer_(\\d+)_lag_entries");

    private static final String LABELLED_LAG = "raft_peer_lag_entries";
    private static final String HEALTH = "health_problems";

    private final StringBuilder text = new StringBuilder();

    private static Properties readHelp() {
        try (InputStream in = PrometheusText.class.getResourceAsStream("metric-help.properties")) {
            Properties help = new Properties();
            help.load(in);
            return help;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /**
     * The metrics of a server and, optionally, of its process.
     *
     * @param nowNanos the time since the server began to serve
     */
    static String of(ServerStatus status, ServerStatistics statistics, long nowNanos, boolean includesJvm) {
        PrometheusText metrics = new PrometheusText();
        Map<String, Number> lags = new TreeMap<>();
        Map<String, Object> figures = new LinkedHashMap<>();
        MntrFields.forEachFigure(status, statistics, figures::put);
        figures.forEach((name, value) -> {
            if (value instanceof Number number) {
                metrics.gauge(name, number);
                PEER_LAG.matcher(name).results().forEach(peer -> lags.put(peer.group(1), number));
            }
        });
        if (!lags.isEmpty()) {
            metrics.gauges(LABELLED_LAG, "peer", lags);
        }
        for (Counter counter : Counter.values()) {
            if (!MntrFields.unusedCounters(figures.keySet()).contains(counter)) {
                metrics.counter(counter.key(), statistics.counted(counter));
            }
        }
        for (Timing timing : Timing.values()) {
            metrics.type(timing.key(), "summary");
            if (timing.isByServer()) {
                statistics
                        .distributions(timing)
                        .forEach((server, values) ->
                                metrics.summary(timing, Map.of("key", server.toString()), values, nowNanos));
            } else {
                metrics.summary(timing, Map.of(), statistics.distribution(timing), nowNanos);
            }
        }
        new NamespaceMetrics(status, statistics).addTo(metrics);
        if (includesJvm) {
            JvmMetrics.addTo(metrics);
        }
        return metrics.text.toString();
    }

    /** Returns the number of problems of each kind. A sample without a kind keeps the metric in existence. */
    static String ofHealth(List<MetricsPage.Finding> findings) {
        Map<MetricsPage.Finding, Integer> counts = new LinkedHashMap<>();
        findings.forEach(finding -> counts.merge(finding, 1, Integer::sum));
        PrometheusText metrics = new PrometheusText();
        metrics.gauge(HEALTH, 0);
        counts.forEach((finding, count) -> {
            Map<String, String> labels = new TreeMap<>(Map.of("severity", finding.severity(), "kind", finding.kind()));
            finding.server().ifPresent(id -> labels.put("server", Integer.toString(id)));
            metrics.sample(HEALTH, labels, count);
        });
        return metrics.text.toString();
    }

    private void summary(Timing timing, Map<String, String> labels, Distribution values, long nowNanos) {
        long[] recent = values.recent().counts(nowNanos);
        boolean isAny = Arrays.stream(recent).anyMatch(count -> count > 0);
        for (double part : timing.hasPercentiles() ? QUANTILES : MEDIAN) {
            Map<String, String> withQuantile = new TreeMap<>(labels);
            withQuantile.put("quantile", Double.toString(part));
            sample(timing.key(), withQuantile, isAny ? (double) Quantiles.at(part, recent) : Double.NaN);
        }
        sample(timing.key() + "_count", labels, values.summary().count());
        sample(timing.key() + "_sum", labels, values.summary().sum());
    }

    void gauge(String name, Number value) {
        type(name, "gauge");
        sample(name, value);
    }

    /** A gauge with a value for each value of a label. */
    void gauges(String name, String label, Map<String, ? extends Number> values) {
        type(name, "gauge");
        values.forEach((of, value) -> sample(name, label, of, value));
    }

    void counter(String name, Number value) {
        type(name, "counter");
        sample(name, value);
    }

    void type(String name, String type) {
        String help =
                HELP.getProperty(PEER_LAG.matcher(name).replaceAll(LABELLED_LAG), "The key zk_" + name + " of mntr.");
        text.append("# HELP ").append(name).append(' ').append(help).append('\n');
        text.append("# TYPE ").append(name).append(' ').append(type).append('\n');
    }

    private void sample(String name, Number value) {
        text.append(name).append(' ').append(value).append('\n');
    }

    void sample(String name, String label, String of, Number value) {
        sample(name, Map.of(label, of), value);
    }

    /** With the value of each label. */
    void sample(String name, Map<String, String> labels, Number value) {
        StringJoiner all = new StringJoiner(",", name + "{", "}").setEmptyValue(name);
        labels.forEach((label, of) -> {
            String escaped = of.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
            all.add(label + "=\"" + escaped + "\"");
        });
        sample(all.toString(), value);
    }
}
