package io.paddock.cluster.bench.measure;

/** The metrics, in the order of the table's columns. */
public enum Metric {
    /** Operations per second that were answered without an error. */
    OPERATIONS("ops/s", "ops_per_second", Better.MORE, 0),
    /** The median latency of writes. */
    WRITE_P50("write p50 us", "write_p50_us", Better.LESS, 0),
    /** The 99th percentile of the latency of writes. */
    WRITE_P99("p99", "write_p99_us", Better.LESS, 0),
    /** The 99.9th percentile of the latency of writes. */
    WRITE_P999("p99.9", "write_p999_us", Better.LESS, 0),
    /** The median latency of reads. */
    READ_P50("read p50 us", "read_p50_us", Better.LESS, 0),
    /** The 99th percentile of the latency of reads. */
    READ_P99("p99", "read_p99_us", Better.LESS, 0),
    /** The 99.9th percentile of the latency of reads. */
    READ_P999("p99.9", "read_p999_us", Better.LESS, 0),
    /** The time from a write until the last watcher has its event: the median of several writes. */
    EVENTS_MS("all events ms", "all_events_ms", Better.LESS, 1),
    /** The same time for the slowest of these writes. */
    EVENTS_MAX_MS("slowest", "all_events_slowest_ms", Better.LESS, 1),
    /** Megabytes per second that another client reads at the same time. */
    LARGE_READS("large MB/s", "large_reads_mb_per_second", Better.MORE, 0),
    /** The CPU time of all servers per million operations. */
    CPU("cpu s/Mop", "cpu_seconds_per_million", Better.LESS, 1),
    /** The longest time without an answered write. */
    GAP_MS("gap ms", "longest_gap_ms", Better.LESS, 1),
    /** Refused requests, requests lost with a connection, and failed attempts to connect. */
    ERRORS("errors", "errors", Better.LESS, 0);

    /** Whether high or low values are better. */
    public enum Better {
        /** High values are better. */
        MORE,
        /** Low values are better. */
        LESS
    }

    private final String title;
    private final String key;
    private final Better better;
    private final int decimals;

    Metric(String title, String key, Better better, int decimals) {
        this.title = title;
        this.key = key;
        this.better = better;
        this.decimals = decimals;
    }

    /** Returns the heading of the column. */
    public String title() {
        return title;
    }

    /** Returns the name in JSON. */
    public String key() {
        return key;
    }

    /** Returns whether high or low values are better. */
    public Better better() {
        return better;
    }

    /** Returns the number of decimals in tables. */
    public int decimals() {
        return decimals;
    }
}
