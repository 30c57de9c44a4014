package io.paddock.server.ensemble.leader;

import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.config.ZnodeSettings;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.write.ServerRequester;
import io.paddock.server.request.write.WriteBatcher;
import io.paddock.session.Owner;
import io.paddock.tree.ZnodeStat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** On the leader, removes empty containers and expired TTL znodes. Owned by the timer's thread. */
public final class UnusedZnodes {

    private static final Logger LOG = LoggerFactory.getLogger(UnusedZnodes.class);
    private static final long MINUTE_MS = TimeUnit.MINUTES.toMillis(1);

    private final PublishedState published;
    private final WriteBatcher batcher;
    private final Owner self;
    private final ZnodeSettings settings;
    private final Set<String> removing = ConcurrentHashMap.newKeySet();
    private final ToLongFunction<ZnodeStat> ageMs;
    private final RemovalBudget budget;
    private long sweptNanos = System.nanoTime();
    /** Whether the last sweep reached its limit, so that the next one must not wait for the whole interval. */
    private boolean isMore;

    /** The last term that this server has led. In a later one, a path may name a new container that is still empty. */
    private volatile long term;

    /**
     * @param self this server, as the requester of its own writes
     * @param ageMs see {@link EnsembleTime#ageMs}
     */
    public UnusedZnodes(
            PublishedState published,
            WriteBatcher batcher,
            Owner self,
            ZnodeSettings settings,
            ToLongFunction<ZnodeStat> ageMs) {
        this.ageMs = ageMs;
        this.budget = new RemovalBudget(settings.containerRemovalsPerMinuteMax());
        this.published = published;
        this.batcher = batcher;
        this.self = self;
        this.settings = settings;
    }

    /** This server has become the leader of {@code newTerm}: removals of its earlier terms may be lost. Any thread. */
    public void startLeading(long newTerm) {
        removing.clear();
        term = newTerm;
    }

    /** How often to call {@link #remove}. */
    public long periodMs() {
        return Math.min(settings.containerCheckIntervalMs(), MINUTE_MS);
    }

    /** If a sweep is due on this leader, proposes the removals. */
    public void remove() {
        long sinceMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sweptNanos);
        if (!batcher.leads() || (!isMore && sinceMs < settings.containerCheckIntervalMs())) {
            return;
        }
        sweptNanos = System.nanoTime();
        long sweptTerm = term;
        int limit = budget.after(sinceMs);
        List<String> unused = published.machine().unused(ageMs, settings.containerNeverUsedMs(), limit);
        isMore = unused.size() == limit;
        for (String path : unused) {
            if (removing.add(path)) {
                budget.spend();
                batcher.add(ServerRequester.writeIn(sweptTerm, self, new Command.RemoveUnused(path), outcome -> {
                    removing.remove(path);
                    if (outcome.error() != ErrorCode.OK) {
                        LOG.debug("{} was kept: {}", path, outcome.error());
                    }
                }));
            }
        }
        batcher.move();
    }
}
