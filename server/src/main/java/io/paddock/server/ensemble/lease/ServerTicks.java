package io.paddock.server.ensemble.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.server.ensemble.protocol.ExchangeTicks;
import io.paddock.server.ensemble.protocol.ExchangeTicks.Tick;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows the longest {@code tickTime} of all members. A server with a longer tick keeps its clients for longer after it is cut
 * off, so a leader must know that tick even if it has never reached that server. Each server therefore exchanges what it
 * knows with all others when it starts, and again when it learns of a longer tick. A follower does that before it asks for its
 * first lease. Thread-safe.
 */
public final class ServerTicks {
    private static final Logger LOG = LoggerFactory.getLogger(ServerTicks.class);

    private static final long RETRY_MS_MIN = 1_000;

    /** A server that starts asks by itself, so this matters only after a partition. */
    private static final long RETRY_MS_MAX = 10_000;

    /** The default of the longest session timeout. So long, a client may still be waiting for a start with the former tick. */
    private static final int FORMER_TICKS = 20;

    private final Tick own;
    private final Peers peers;
    private final LongSupplier clockMs;

    @GuardedBy("this")
    private final Map<Integer, Tick> known = new TreeMap<>();

    /** The value of {@link #raises} at the last exchange with each server. */
    @GuardedBy("this")
    private final Map<Integer, Integer> exchanged = new HashMap<>();

    @GuardedBy("this")
    private final Map<Integer, Retry> retries = new HashMap<>();

    @GuardedBy("this")
    private OptionalInt knownLeader = OptionalInt.empty();

    @GuardedBy("this")
    private Set<Integer> members = Set.of();

    @GuardedBy("this")
    private int raises;

    /** When a member was last known to have the tick {@link #longestMs}. */
    @GuardedBy("this")
    private long seenMs;

    private volatile long longestMs;
    private volatile boolean isAnnounced;

    private record Retry(long dueMs, long pauseMs) {}

    /** The other servers. */
    public interface Peers {
        /** Asks a server. The reply is empty if it is still starting. */
        CompletionStage<Optional<List<Tick>>> call(int server, ExchangeTicks question);
    }

    /** @param clockMs a monotonic clock */
    public ServerTicks(Tick own, Peers peers, LongSupplier clockMs) {
        this.own = own;
        this.peers = peers;
        this.clockMs = clockMs;
        longestMs = own.ms();
    }

    /** Returns the longest tick that a member has, or has had until recently. Takes no lock. */
    public long longestMs() {
        return longestMs;
    }

    /** Returns whether another server has got the tick of this one. Takes no lock. */
    public boolean isAnnounced() {
        return isAnnounced;
    }

    /** Takes the ids of the members, and informs those that may not know the longest tick. Call it regularly. */
    public void look(Set<Integer> ids, OptionalInt leader) {
        for (Map.Entry<Integer, Integer> due : due(ids, leader).entrySet()) {
            int server = due.getKey();
            var _ = peers.call(server, new ExchangeTicks(ofMembers())).whenComplete((reply, failure) -> {
                if (failure == null) {
                    answered(server, due.getValue(), reply.orElse(List.of()));
                } else {
                    LOG.debug("cannot exchange ticks with server {}", server, failure);
                }
            });
        }
    }

    private synchronized Map<Integer, Integer> due(Set<Integer> ids, OptionalInt leader) {
        long nowMs = clockMs.getAsLong();
        members = new TreeSet<>(ids);
        members.remove(own.server());
        long currentMs = ofMembers().stream().mapToLong(Tick::ms).max().orElseThrow();
        raiseTo(currentMs);
        if (nowMs - seenMs > FORMER_TICKS * longestMs) {
            longestMs = currentMs;
        }

        if (leader.isPresent() && !leader.equals(knownLeader)) {
            retries.remove(leader.getAsInt());
        }
        knownLeader = leader;
        Map<Integer, Integer> due = new TreeMap<>();
        for (int server : members) {
            Retry retry = retries.getOrDefault(server, new Retry(nowMs, RETRY_MS_MIN));
            if (exchanged.getOrDefault(server, -1) != raises && nowMs >= retry.dueMs()) {
                retries.put(server, new Retry(nowMs + retry.pauseMs(), Math.min(RETRY_MS_MAX, 2 * retry.pauseMs())));
                due.put(server, raises);
            }
        }
        return due;
    }

    private synchronized void answered(int server, int raisesWhenAsked, List<Tick> reply) {
        exchanged.put(server, raisesWhenAsked);
        retries.remove(server);
        learn(reply);
    }

    /** Takes what another server knows, and returns what this one does. */
    public synchronized List<Tick> answer(ExchangeTicks question) {
        learn(question.known());
        return ofMembers();
    }

    @GuardedBy("this")
    private void learn(List<Tick> ticks) {
        isAnnounced = true;
        for (Tick tick : ticks) {
            Tick before = known.get(tick.server());
            if (tick.server() != own.server() && (before == null || tick.incarnation() > before.incarnation())) {
                known.put(tick.server(), tick);
                raiseTo(tick.ms());
                if (tick.ms() != own.ms()) {
                    LOG.info(
                            "server {} has a tickTime of {} ms, and this one of {} ms; session expiry allows for the longest",
                            tick.server(),
                            tick.ms(),
                            own.ms());
                }
            }
        }
    }

    @GuardedBy("this")
    private void raiseTo(long tickMs) {
        if (tickMs >= longestMs) {
            raises += tickMs > longestMs ? 1 : 0;
            longestMs = tickMs;
            seenMs = clockMs.getAsLong();
        }
    }

    private synchronized List<Tick> ofMembers() {
        Map<Integer, Tick> ticks = new TreeMap<>(known);
        ticks.keySet().retainAll(members);
        ticks.put(own.server(), own);
        return List.copyOf(ticks.values());
    }
}
