package io.paddock.server.ensemble.peer;

import io.netty.channel.EventLoop;
import java.util.OptionalInt;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Checks on request that the leader takes a new connection, and tries again until it does. An old connection may work
 * while a server that restarts cannot get one. Owned by the event loop, except for {@link #refusingMs}.
 */
final class LeaderKnock {

    private static final long PAUSE_MS = 250;

    private final EventLoop loop;
    private final Knocker knocker;
    private OptionalInt leader = OptionalInt.empty();
    /** Increases with each leader, so that earlier outcomes are ignored. */
    private long period;

    private volatile boolean isWaiting;
    private volatile long sinceNanos;

    /** Finds out whether a server takes a new connection. */
    interface Knocker {
        void knock(int server, Consumer<Boolean> outcome);
    }

    LeaderKnock(EventLoop loop, Knocker knocker) {
        this.loop = loop;
        this.knocker = knocker;
    }

    /** Sets the leader, if that is another server. */
    void follow(OptionalInt next) {
        if (!next.equals(leader)) {
            leader = next;
            period++;
            isWaiting = false;
        }
    }

    /** Begins a check, unless one is in progress. */
    void begin() {
        if (leader.isPresent() && !isWaiting) {
            sinceNanos = System.nanoTime();
            isWaiting = true;
            knock(period);
        }
    }

    private void knock(long current) {
        if (current != period) {
            return;
        }
        knocker.knock(leader.getAsInt(), isOpen -> {
            if (!isOpen) {
                Future<?> _ = loop.schedule(() -> knock(current), PAUSE_MS, TimeUnit.MILLISECONDS);
            } else if (current == period) {
                isWaiting = false;
            }
        });
    }

    /** Returns how long the current check has lasted, or 0. Thread-safe. */
    long refusingMs() {
        return isWaiting ? TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos) : 0;
    }
}
