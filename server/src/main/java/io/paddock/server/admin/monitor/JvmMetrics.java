package io.paddock.server.admin.monitor;

import io.paddock.server.process.OptionalWork;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Metrics of the Java process, with the names of Prometheus' client for Java, as in ZooKeeper 3.9.5. Allocated memory is missing, because it would
 * cost time in each garbage collection.
 */
final class JvmMetrics {
    private static final double MS = TimeUnit.SECONDS.toMillis(1);
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final OptionalWork MEASURING = new OptionalWork("measure this process for the metrics");

    private JvmMetrics() {}

    static void addTo(PrometheusText metrics) {
        memory(metrics);
        collectors(metrics);
        ThreadMetrics.addTo(metrics);
        classes(metrics);
        MEASURING.run(() -> process(metrics));
        version(metrics);
    }

    private static void memory(PrometheusText metrics) {
        Map<String, MemoryUsage> areas = new TreeMap<>();
        areas.put("heap", ManagementFactory.getMemoryMXBean().getHeapMemoryUsage());
        areas.put("nonheap", ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage());
        memory(metrics, "jvm_memory_bytes_", "area", areas);
        Map<String, MemoryUsage> pools = new TreeMap<>();
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            pools.put(pool.getName(), pool.getUsage());
        }
        memory(metrics, "jvm_memory_pool_bytes_", "pool", pools);
        Map<String, BufferPoolMXBean> buffers = new TreeMap<>();
        for (BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)) {
            buffers.put(pool.getName(), pool);
        }
        metrics.gauges("jvm_buffer_pool_used_bytes", "pool", values(buffers, BufferPoolMXBean::getMemoryUsed));
        metrics.gauges("jvm_buffer_pool_capacity_bytes", "pool", values(buffers, BufferPoolMXBean::getTotalCapacity));
        metrics.gauges("jvm_buffer_pool_used_buffers", "pool", values(buffers, BufferPoolMXBean::getCount));
    }

    private static void memory(PrometheusText metrics, String name, String label, Map<String, MemoryUsage> usages) {
        metrics.gauges(name + "used", label, values(usages, MemoryUsage::getUsed));
        metrics.gauges(name + "committed", label, values(usages, MemoryUsage::getCommitted));
        metrics.gauges(name + "max", label, values(usages, MemoryUsage::getMax));
        metrics.gauges(name + "init", label, values(usages, MemoryUsage::getInit));
    }

    private static <T> Map<String, Long> values(Map<String, T> from, ToLongFunction<T> value) {
        Map<String, Long> values = new TreeMap<>();
        from.forEach((name, each) -> values.put(name, value.applyAsLong(each)));
        return values;
    }

    private static void collectors(PrometheusText metrics) {
        String name = "jvm_gc_collection_seconds";
        metrics.type(name, "summary");
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            metrics.sample(name + "_count", "gc", collector.getName(), collector.getCollectionCount());
            metrics.sample(name + "_sum", "gc", collector.getName(), collector.getCollectionTime() / MS);
        }
    }

    private static void classes(PrometheusText metrics) {
        ClassLoadingMXBean classes = ManagementFactory.getClassLoadingMXBean();
        metrics.gauge("jvm_classes_loaded", classes.getLoadedClassCount());
        metrics.counter("jvm_classes_loaded_total", classes.getTotalLoadedClassCount());
        metrics.counter("jvm_classes_unloaded_total", classes.getUnloadedClassCount());
    }

    private static void process(PrometheusText metrics) {
        metrics.gauge(
                "process_start_time_seconds",
                ManagementFactory.getRuntimeMXBean().getStartTime() / MS);
        if (ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.UnixOperatingSystemMXBean unix) {
            metrics.counter("process_cpu_seconds_total", unix.getProcessCpuTime() / NANOS);
            metrics.gauge("process_open_fds", unix.getOpenFileDescriptorCount());
            metrics.gauge("process_max_fds", unix.getMaxFileDescriptorCount());
            metrics.gauge("process_virtual_memory_bytes", unix.getCommittedVirtualMemorySize());
        }
        resident().ifPresent(bytes -> metrics.gauge("process_resident_memory_bytes", bytes));
    }

    private static void version(PrometheusText metrics) {
        Map<String, String> properties = ManagementFactory.getRuntimeMXBean().getSystemProperties();
        Map<String, String> labels = new TreeMap<>();
        labels.put("runtime", properties.get("java.runtime.name"));
        labels.put("vendor", properties.get("java.vm.vendor"));
        labels.put("version", properties.get("java.runtime.version"));
        metrics.type("jvm_info", "gauge");
        metrics.sample("jvm_info", labels, 1);
    }

    /** On Linux only. */
    private static OptionalLong resident() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/self/status"))) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                    .findFirst();
        } catch (IOException elsewhere) {
            return OptionalLong.empty();
        }
    }
}
