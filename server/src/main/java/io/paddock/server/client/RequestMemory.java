package io.paddock.server.client;

import io.paddock.budget.HeldMemory;
import io.paddock.budget.MemoryBudget;
import io.paddock.server.metrics.Counter;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;

/**
 * Reserves memory for the next request of a connection if that is long. The memory is reserved before the request is
 * read, and released when the request is done. Each connection has few long requests in progress, because the writes of
 * other clients wait behind them in the log.
 *
 * <p>Owned by the event loop of the connection.
 */
final class RequestMemory {

    /** Shorter requests never reserve memory. */
    private static final int TINY_BYTES = 1 << 10;
    /** Shorter requests reserve memory only while the budget is {@link MemoryBudget#isCrowded crowded}. */
    private static final int LONG_BYTES = 32 << 10;
    /** If earlier long requests of the connection exceed this size, no further one is read. */
    private static final int WORKED_ON_BYTES_MAX = 1 << 20;

    private final MemoryBudget budget;
    private final Executor loop;
    private final IntConsumer onHeld;
    private final Runnable onWait;
    /** The size of the long requests that were read and are not done. */
    private final AtomicLong workedOn = new AtomicLong();

    private HeldMemory held = HeldMemory.NONE;
    private int heldFor;
    /** The length of the request that waits for earlier ones, or 0. */
    private int waitingLength;

    private boolean isHeld;
    private boolean isAwaited;
    private boolean isClosed;

    /** Creates the memory of a connection without requests, and counts those that have to wait. */
    static RequestMemory of(ClientGate gate, Executor loop, IntConsumer onHeld) {
        return new RequestMemory(
                gate.budget(), loop, onHeld, () -> gate.statistics().count(Counter.LONG_REQUESTS_DELAYED));
    }

    /**
     * @param onHeld called in {@code loop} with the length of the request when memory is reserved after a wait
     *
     * @param onWait called when a request has to wait because clients hold too much memory
     */
    RequestMemory(MemoryBudget budget, Executor loop, IntConsumer onHeld, Runnable onWait) {
        this.budget = budget;
        this.loop = loop;
        this.onHeld = onHeld;
        this.onWait = onWait;
    }

    /** Returns whether a request of this length may be read. If not, the callback reports when there is memory. */
    boolean isHeldFor(int length) {
        if (length <= TINY_BYTES || isHeld) {
            return true;
        }
        if (length <= LONG_BYTES && !isAwaited() && !budget.isCrowded()) {
            return true;
        }
        if (workedOn.get() > WORKED_ON_BYTES_MAX) {
            waitingLength = length;
            // Requests that were done in the meantime notified nobody.
            if (workedOn.get() > WORKED_ON_BYTES_MAX) {
                return false;
            }
        }
        waitingLength = 0;
        long bytes = (long) length * HeldMemory.COPIES;
        if (isAwaited) {
            return false;
        }
        if (budget.holdRequest(bytes, () -> loop.execute(() -> come(length, bytes)))) {
            hold(length, bytes);
            return true;
        }
        onWait.run();
        isAwaited = !isHeld;
        return isHeld;
    }

    private void hold(int length, long bytes) {
        held = new HeldMemory(budget, bytes, () -> done(length));
        heldFor = length;
        isHeld = true;
    }

    /** Called when a long request is done. Thread-safe. */
    private void done(int length) {
        long before = workedOn.getAndAdd(-length);
        if (before > WORKED_ON_BYTES_MAX && before - length <= WORKED_ON_BYTES_MAX) {
            loop.execute(this::goOn);
        }
    }

    private void goOn() {
        int length = waitingLength;
        if (length > 0 && !isClosed && isHeldFor(length)) {
            onHeld.accept(length);
        }
    }

    private void come(int length, long bytes) {
        isAwaited = false;
        if (isClosed) {
            budget.releaseRequest(bytes);
        } else {
            hold(length, bytes);
            onHeld.accept(length);
        }
    }

    /** Returns whether the connection waits for memory. */
    boolean isAwaited() {
        return isAwaited || waitingLength > 0;
    }

    /** Returns whether memory is reserved for a request that is still arriving. */
    boolean isHeld() {
        return isHeld;
    }

    /** Passes the memory to the request after that was read. */
    HeldMemory take() {
        if (!isHeld) {
            return HeldMemory.NONE;
        }
        HeldMemory taken = held;
        workedOn.addAndGet(heldFor);
        heldFor = 0;
        held = HeldMemory.NONE;
        isHeld = false;
        return taken;
    }

    /** Releases everything when the connection closes. */
    void close() {
        isClosed = true;
        take().release();
    }
}
