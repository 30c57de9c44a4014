package io.paddock.server.admin.status;

import io.paddock.quota.QuotaPaths;
import io.paddock.quota.QuotaText;
import io.paddock.server.ensemble.replica.PublishedTree;
import io.paddock.server.metrics.Namespaces;
import io.paddock.server.request.state.PublishedState;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Adds up the limits and the usage of quotas by namespace, as ZooKeeper 3.9.5 does. Any thread but the apply thread. */
final class QuotaSums {
    /** Sums that took longer are reused, so that very many quotas cost a bounded share of one core. */
    private static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final int REUSE_FACTOR = 20;

    private final PublishedState state;
    private volatile Sums last = new Sums(Map.of(), System.nanoTime());

    private record Sums(Map<String, Map<String, Long>> values, long expiryNanos) {}

    QuotaSums(PublishedState state) {
        this.state = state;
    }

    /** Returns the sums by metric and label. May wait for the disk. */
    Map<String, Map<String, Long>> read() {
        long beginNanos = System.nanoTime();
        Sums sums = last;
        if (beginNanos - sums.expiryNanos() >= 0) {
            Map<String, Map<String, Long>> values = sum();
            long tookNanos = System.nanoTime() - beginNanos;
            sums = new Sums(values, beginNanos + (tookNanos > QUICK_NANOS ? REUSE_FACTOR * tookNanos : 0));
            last = sums;
        }
        return sums.values();
    }

    private Map<String, Map<String, Long>> sum() {
        Map<String, Map<String, Long>> sums = new TreeMap<>();
        Namespaces labels = new Namespaces();
        PublishedTree tree = new PublishedTree(state);
        for (String root = rootAfter(""); !root.isEmpty(); root = rootAfter(root)) {
            QuotaText limits = QuotaText.parse(tree.data(QuotaPaths.limitsOf(root)));
            String label = limits.isStrict() ? root.substring(1) : labels.labelOf(root);
            BiConsumer<String, Long> adder =
                    (name, value) -> sums.computeIfAbsent("quota_" + name + "_per_namespace", first -> new TreeMap<>())
                            .merge(label, value, Long::sum);
            adder.accept("count_limit", limits.countHardLimit() >= 0 ? limits.countHardLimit() : limits.count());
            adder.accept("bytes_limit", limits.bytesHardLimit() >= 0 ? limits.bytesHardLimit() : limits.bytes());
            QuotaText usage = QuotaText.parse(tree.data(QuotaPaths.usageOf(root)));
            if (!usage.equals(QuotaText.UNSET)) {
                adder.accept("count_usage", usage.count());
                adder.accept("bytes_usage", usage.bytes());
            }
        }
        return sums;
    }

    private String rootAfter(String root) {
        state.lock().lockShared();
        try {
            return state.machine().quotas().higher(root);
        } finally {
            state.lock().unlockShared();
        }
    }
}
