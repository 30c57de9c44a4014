package io.paddock.server.admin.clients;

import io.paddock.server.client.ConnectionTable;
import io.paddock.server.client.limit.ActiveLimits;
import io.paddock.server.client.limit.ClientLimit;
import io.paddock.server.metrics.Floods;
import io.paddock.server.process.ServerTimer;
import io.paddock.server.process.SingleFlight;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.store.StoreException;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the stored limits to this server's connections: at the start, when they change, and when one expires. Thread-safe. */
public final class LimitLoader {
    private static final Logger LOG = LoggerFactory.getLogger(LimitLoader.class);

    private final PublishedState state;
    private final ConnectionTable connections;
    private final AccessControl rules;
    private final Floods floods;
    private final ServerTimer timer;
    private final Executor thread;
    private final SingleFlight loading = new SingleFlight();

    /** The times for which the timer has a task. A later expiry gets one only when those have run. */
    private final NavigableSet<Long> alarmsMs = new ConcurrentSkipListSet<>();

    /**
     * @param rules knows the operators, whom no limit slows, and the rates of the tenants
     * @param thread has one thread
     */
    public LimitLoader(
            PublishedState state,
            ConnectionTable connections,
            AccessControl rules,
            Floods floods,
            ServerTimer timer,
            Executor thread) {
        this.state = state;
        this.connections = connections;
        this.rules = rules;
        this.floods = floods;
        this.timer = timer;
        this.thread = thread;
    }

    /** Loads the limits, and follows them from now on. Call it before the client ports open and Raft starts. */
    public void start() {
        state.followClientLimits(this::loadSoon);
        rules.onChange(this::loadSoon);
        load();
    }

    private void loadSoon() {
        try {
            loading.queueIn(thread, this::load);
        } catch (RejectedExecutionException stopping) {
            LOG.debug("not loading the client limits, because the server is stopping", stopping);
        }
    }

    private void load() {
        try {
            enforce(StoredLimits.read(state), System.currentTimeMillis());
        } catch (StoreException failed) {
            LOG.warn(
                    "cannot read the client limits, so the previous ones stay in force: {}"
                            + "; look for errors of the store in this log, and then set any limit again or restart the"
                            + " server",
                    failed.getMessage());
        }
    }

    private void enforce(StoredLimits stored, long nowMs) {
        List<ClientLimit> limits = stored.inForce(nowMs);
        connections.enforce(
                new ActiveLimits(limits, rules.stored().present(), floods, rules::isOperator, System.nanoTime()));
        limits.stream()
                .mapToLong(ClientLimit::untilMs)
                .filter(untilMs -> untilMs != 0)
                .min()
                .ifPresent(untilMs -> loadAt(untilMs, nowMs));
    }

    private void loadAt(long timeMs, long nowMs) {
        if (alarmsMs.floor(timeMs) == null) {
            alarmsMs.add(timeMs);
            timer.later(TimeUnit.MILLISECONDS.toNanos(timeMs - nowMs), () -> {
                alarmsMs.remove(timeMs);
                loadSoon();
            });
        }
    }
}
