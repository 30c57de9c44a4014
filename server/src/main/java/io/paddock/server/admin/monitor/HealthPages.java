package io.paddock.server.admin.monitor;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Pages for the probes of an orchestrator. {@code /live} answers with status 200 as long as the process runs, {@code /ready} only while clients are served.
 * Thread-safe.
 */
public final class HealthPages {
    private static final String PLAIN = "text/plain;charset=utf-8";
    private static final String LIVE = "/live";
    private static final String READY = "/ready";

    private volatile BooleanSupplier isServing = () -> false;

    /** Returns whether one of these pages has this path. */
    public static boolean isAt(String path) {
        return path.equals(LIVE) || path.equals(READY);
    }

    /** From now on, readiness depends on this server. */
    public void serve(ServerStatus status) {
        isServing = status::isServing;
    }

    /** The page at a path, if it is one of these. */
    public Optional<Page> page(String path) {
        return switch (path) {
            case LIVE -> Optional.of(new Page(200, PLAIN, "live\n"));
            case READY ->
                Optional.of(
                        isServing.getAsBoolean()
                                ? new Page(200, PLAIN, "ready\n")
                                : new Page(503, PLAIN, "not ready: this server waits for a leader\n"));
            default -> Optional.empty();
        };
    }
}
