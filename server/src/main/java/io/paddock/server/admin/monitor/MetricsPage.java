package io.paddock.server.admin.monitor;

import io.paddock.server.metrics.ServerStatistics;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** The page for Prometheus, at the path of ZooKeeper 3.9.5. Not for event loops, because it reads from disk. */
public final class MetricsPage {
    private static final String PATH = "/metrics";
    private static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final boolean includesJvm;
    private volatile Supplier<Page> page = Page::notYet;
    private volatile Supplier<List<Finding>> health = List::of;

    /**
     * A problem that {@code health} reports.
     *
     * @param server nothing for a problem of the whole ensemble
     */
    public record Finding(String severity, String kind, OptionalInt server) {}

    /** The page before the server serves clients. */
    public MetricsPage(boolean includesJvm) {
        this.includesJvm = includesJvm;
    }

    /** The page reports on this server from here on. */
    public void serve(ServerStatus status, ServerStatistics statistics) {
        long startNanos = System.nanoTime();
        page = () -> new Page(
                200,
                CONTENT_TYPE,
                PrometheusText.of(status, statistics, System.nanoTime() - startNanos, includesJvm)
                        + PrometheusText.ofHealth(health.get()));
    }

    /** Sets the source of the ensemble's problems, which must not wait. */
    public void reportHealth(Supplier<List<Finding>> findings) {
        health = findings;
    }

    /** The page at a path. Parameters are ignored. */
    public Page page(String asked, Map<String, String> parameters) {
        return asked.equals(PATH) ? page.get() : Page.notFound();
    }
}
