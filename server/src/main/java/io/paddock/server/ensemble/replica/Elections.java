package io.paddock.server.ensemble.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/** The last elections that this server has noticed since its start. Guarded by itself. */
public final class Elections {

    private static final int KEPT = 50;

    private final Deque<Election> last = new ArrayDeque<>();
    private OptionalInt leader = OptionalInt.empty();
    private long term;
    private long aloneNanos = System.nanoTime();
    private boolean isServed;

    /**
     * An election, as one server has noticed it.
     *
     * @param timeMs when this server could reach the new leader, in ms since 1970
     * @param pauseMs how long it had not reached any leader
     */
    public record Election(long timeMs, long term, int leader, long pauseMs) {}

    /** Raft reports another leader or term. */
    public synchronized void leaderIs(OptionalInt newLeader, long newTerm) {
        leader = newLeader;
        term = newTerm;
    }

    /** Records whether this server leads, or can reach its leader. May be called without a change. */
    public synchronized void reachesLeader(boolean doesNow) {
        long now = System.nanoTime();
        if (isServed && !doesNow) {
            aloneNanos = now;
        }
        boolean isNew = last.isEmpty() || last.getFirst().term() < term;
        if (doesNow && isNew && leader.isPresent()) {
            long pauseMs = isServed ? 0 : TimeUnit.NANOSECONDS.toMillis(now - aloneNanos);
            last.addFirst(new Election(System.currentTimeMillis(), term, leader.getAsInt(), pauseMs));
            if (last.size() > KEPT) {
                last.removeLast();
            }
        }
        isServed = doesNow;
    }

    /** Returns the elections, the newest first. */
    public synchronized List<Election> all() {
        return new ArrayList<>(last);
    }
}
