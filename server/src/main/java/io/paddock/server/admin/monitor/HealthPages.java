package io.paddock.server.admin.monitor;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Pages for the probes of an orchestrator. {@code /live} answers with status 200 as long as the process runs, {@code /ready} only while clients are served and the server has caught up.
 * Thread-safe.
 */
public final class HealthPages {
    private static final String PLAIN = "text/plain;charset=utf-8";
    private static final String LIVE = "/live";
    private static final String READY = "/ready";

    private volatile BooleanSupplier isServing = () -> false;
    private volatile Supplier<String> obstacle = () -> "this server waits for a leader";

    /** Returns whether one of these pages has this path. */
    public static boolean isAt(String path) {
        return path.equals(LIVE) || path.equals(READY);
    }

    /** From now on, readiness depends on this server. */
    public void serve(ServerStatus status) {
        isServing = status::isServing;
    }

    /** Sets the source of the reason why the server is not ready. */
    public void explainWith(Supplier<String> reason) {
        obstacle = reason;
    }

    /** The page at a path, if it is one of these. */
    public Optional<Page> page(String path) {
        return switch (path) {
            case LIVE -> Optional.of(new Page(200, PLAIN, "live\n"));
            case READY -> Optional.of(ready());
            default -> Optional.empty();
        };
    }

    private Page ready() {
        return isServing.getAsBoolean()
                ? new Page(200, PLAIN, "ready\n")
                : new Page(503, PLAIN, "not ready: " + obstacle.get() + "\n");
    }
}
