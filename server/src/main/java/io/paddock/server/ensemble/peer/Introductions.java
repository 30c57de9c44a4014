package io.paddock.server.ensemble.peer;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Introduces this start to every other server, including those that are down at first. Their records are what reveals a
 * server that has lost its data.
 *
 * <p>It repeats a visit only after the previous one has ended. If TLS handshakes are slow because CPU time is short,
 * more of them would make each one slower still. Owned by the event loop.
 */
final class Introductions {

    private static final Logger LOG = LoggerFactory.getLogger(Introductions.class);
    private static final long RETRY_MS = 2_000;
    private static final long ANSWER_MS = 4_000;

    private final EventLoop loop;
    private final IntFunction<CompletableFuture<Void>> visit;
    private final Set<Integer> pending = new TreeSet<>();
    /** The servers with a visit in progress, once for each visit. */
    private final List<Integer> visiting = new ArrayList<>();

    private final CompletableFuture<Void> firstRound = new CompletableFuture<>();
    private boolean scheduled;

    /** The servers to which this start is introduced, with the last start that each has announced, or 0. */
    private final Map<Integer, Long> starts = new TreeMap<>();

    Introductions(EventLoop loop, IntFunction<CompletableFuture<Void>> visit) {
        this.loop = loop;
        this.visit = visit;
    }

    /** Adds servers to contact, again if necessary. */
    void toAll(Set<Integer> servers) {
        pending.clear();
        pending.addAll(servers);
        starts.keySet().retainAll(servers);
        servers.forEach(server -> starts.putIfAbsent(server, 0L));
        CompletableFuture<?>[] visits = servers.stream().map(this::visit).toArray(CompletableFuture[]::new);
        CompletableFuture<?> unused = CompletableFuture.allOf(visits).thenRun(() -> firstRound.complete(null));
        ScheduledFuture<?> unusedLimit =
                loop.schedule(() -> firstRound.complete(null), ANSWER_MS, TimeUnit.MILLISECONDS);
        scheduleAgain();
    }

    /** Contacts a server again after each of its starts, because it may have lost its records. */
    void hasStarted(int server, long incarnation) {
        Long before = starts.replace(server, incarnation);
        if (before != null && before != incarnation) {
            pending.add(server);
            scheduleAgain();
        }
    }

    /** Contacts a server now if it is still to be contacted, because it has just connected to this one. */
    void hasAppeared(int server) {
        if (pending.contains(server) && !visiting.contains(server)) {
            CompletableFuture<?> unused = visit(server);
        }
    }

    /** Returns a future that completes when each server has answered, could not be reached, or is late. Thread-safe. */
    CompletionStage<Void> firstRound() {
        return firstRound;
    }

    private CompletableFuture<Void> visit(int server) {
        visiting.add(server);
        return visit.apply(server).handleAsync((done, failure) -> visited(server, failure), loop);
    }

    private void scheduleAgain() {
        if (!scheduled) {
            scheduled = true;
            ScheduledFuture<?> unused = loop.schedule(this::again, RETRY_MS, TimeUnit.MILLISECONDS);
        }
    }

    private Void visited(int server, Throwable failure) {
        visiting.remove(Integer.valueOf(server));
        if (failure == null) {
            pending.remove(server);
        } else {
            LOG.debug("server {} has not registered this start yet", server, failure);
        }
        return null;
    }

    private void again() {
        scheduled = false;
        if (!pending.isEmpty()) {
            List.copyOf(pending).forEach(this::hasAppeared);
            scheduleAgain();
        }
    }
}
