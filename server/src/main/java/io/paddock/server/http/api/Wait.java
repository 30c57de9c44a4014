package io.paddock.server.http.api;

import io.paddock.outcome.ErrorCode;
import io.paddock.server.request.state.ChangeWaiters;
import io.paddock.server.request.wire.Call;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The wait of one call for changes. Meanwhile, the call has no turn and no memory for replies, and its thread is parked.
 *
 * <p>A change of an ACL, of the access rules or of a login wakes nobody, and neither does the loss of the leader. So every
 * few seconds, the call asks its session for the stat of its znode, which also renews a lease. Owned by the thread of the call.
 */
final class Wait implements AutoCloseable {
    /** The limit for the parameter {@code wait}. */
    static final long MS_MAX = Integer.MAX_VALUE;

    private static final long CHECK_MS_MAX = 3_000;
    private static final long CHECK_MS_MIN = 100;
    private static final int CHECKS_PER_LEASE = 4;

    private final Exchange exchange;
    private final String path;
    private final ChangeWaiters.Waiter waiter;
    private final long beginNanos = System.nanoTime();
    private final long limitNanos;
    private final long checkNanos;
    private boolean isCounted;

    /** Why a wait has ended. */
    enum End {
        CHANGE,
        TIME,
        /** The client has closed its side of the connection. */
        DEPARTURE
    }

    /**
     * @param path the znode whose stat the caller must be allowed to see
     * @param limitMs the limit for all waits together
     */
    Wait(Exchange exchange, String path, long limitMs) {
        this.exchange = exchange;
        this.path = path;
        this.waiter = exchange.server().waiters().newWaiter();
        this.limitNanos = TimeUnit.MILLISECONDS.toNanos(limitMs);
        this.checkNanos = TimeUnit.MILLISECONDS.toNanos(exchange.key()
                .lease()
                .map(lease -> Math.clamp((long) lease.timeoutMs() / CHECKS_PER_LEASE, CHECK_MS_MIN, CHECK_MS_MAX))
                .orElse(CHECK_MS_MAX));
        CompletableFuture<Void> _ = exchange.departure().thenRun(waiter::wake);
    }

    /** Lets the changes of these subjects end the next wait. Read them after this call. */
    void follow(List<ChangeWaiters.Subject> subjects) {
        waiter.follow(subjects);
    }

    /** Waits for a change. Afterwards, the exchange may only have the turn of a short write. */
    End await() throws Failure {
        boolean isWoken = false;
        while (!exchange.departure().isDone()) {
            long leftNanos = limitNanos - (System.nanoTime() - beginNanos);
            if (leftNanos <= 0) {
                return End.TIME;
            }
            if (isWoken) {
                return End.CHANGE;
            }
            isWoken = park(Math.min(leftNanos, checkNanos));
            exchange.takeTurn(exchange.server().threads().shortWrites());
            exchange.admitAgain();
            ClientLimits.checkBlock(exchange.server().gate(), exchange.key().caller());
            if (!isWoken) {
                checkPermission();
            }
        }
        return End.DEPARTURE;
    }

    private boolean park(long nanos) throws Failure {
        if (!isCounted) {
            exchange.server().waitingCalls().add(exchange.key().caller());
            isCounted = true;
        }
        exchange.close();
        try {
            return waiter.await(nanos);
        } catch (InterruptedException interrupted) {
            throw Exchange.stopping();
        }
    }

    private void checkPermission() throws Failure {
        ErrorCode error = exchange.callAll(List.of(new Call.Exists(path, false)))
                .getFirst()
                .error();
        if (error != ErrorCode.OK && error != ErrorCode.NO_NODE) {
            throw Failure.of(error);
        }
    }

    @Override
    public void close() {
        waiter.close();
        if (isCounted) {
            isCounted = false;
            exchange.server().waitingCalls().remove(exchange.key().caller());
        }
    }
}
