package io.paddock.server.admin.monitor;

import io.paddock.server.metrics.Namespaces;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.metrics.Summary;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** The metrics by namespace at one moment, under the names of ZooKeeper 3.9.5. Owned by one thread. */
final class NamespaceMetrics {
    private static final String LABEL = "key";
    private static final String QUOTA_ERRORS = "quota_exceeded_error_per_namespace";

    private final Map<String, Map<String, Summary>> summaries = new TreeMap<>();
    private final Map<String, Map<String, Long>> numbers;

    NamespaceMetrics(ServerStatus status, ServerStatistics statistics) {
        numbers = new TreeMap<>(status.quotas());
        for (Namespaces.Counts counts : statistics.namespaces().all()) {
            add("read_per_namespace", counts.label(), counts.reads());
            add("write_per_namespace", counts.label(), counts.writes());
            long errors = counts.quotaErrors().sum();
            if (errors > 0) {
                numbers.computeIfAbsent(QUOTA_ERRORS, first -> new TreeMap<>()).put(counts.label(), errors);
            }
        }
    }

    private void add(String name, String label, Summary summary) {
        if (summary.count() > 0) {
            summaries.computeIfAbsent(name, first -> new TreeMap<>()).put(label, summary);
        }
    }

    /** Passes on the keys of {@code mntr}. */
    void forEachField(BiConsumer<String, Number> fields) {
        summaries.forEach(
                (name, values) -> values.forEach((label, summary) -> summary.forEachField(key(label, name), fields)));
        numbers.forEach((name, values) -> values.forEach((label, number) -> fields.accept(key(label, name), number)));
    }

    /** Scripts split lines at blanks, so a znode with the name {@code "znode_count 0"} could otherwise forge a metric. */
    private static String key(String label, String name) {
        return URLEncoder.encode(label, StandardCharsets.UTF_8)
                        .replace("+", "%20")
                        .replace("*", "%2A") + "_" + name;
    }

    void addTo(PrometheusText text) {
        summaries.forEach((name, values) -> {
            text.type(name, "summary");
            values.forEach((label, summary) -> {
                text.sample(name + "_count", LABEL, label, summary.count());
                text.sample(name + "_sum", LABEL, label, summary.sum());
            });
        });
        numbers.forEach((name, values) -> {
            text.type(name, name.equals(QUOTA_ERRORS) ? "counter" : "gauge");
            values.forEach((label, number) -> text.sample(name, LABEL, label, number));
        });
    }
}
