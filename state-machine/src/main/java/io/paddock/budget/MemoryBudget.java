package io.paddock.budget;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One limit for all memory that clients make this server hold: requests and replies in progress, watches, identities,
 * ephemerals, and records that are not on disk yet. Thread-safe.
 *
 * <p>There are two kinds of memory:
 *
 * <ul>
 * <li><b>Lasting</b> memory, such as a watch, is held until the client gives it up. Once three quarters of the budget are
 * used, the server refuses more of it to clients that hold much. Other clients can still get a little.
 * <li><b>Passing</b> memory is free again when a request is done or a reply is sent. Large requests {@link #hold wait
 * for their turn}. Connections that hold little count it through a {@link Share}, which updates the budget in steps.
 * </ul>
 *
 * <p>Waiting requests get their turn in the order of arrival. If no other request holds memory, the next one gets
 * whatever it needs, so the server always makes progress.
 */
public final class MemoryBudget {

    private static final int PARTS = 8;
    private static final int LASTING_PARTS = 6;
    private static final int LASTING_PARTS_OF_SMALL_HOLDERS = 7;
    /** A client holds little if it holds less than this part of the budget. */
    private static final int SMALL_HOLDERS = 1000;

    private final long bytesMax;
    private final AtomicLong lasting = new AtomicLong();
    private final AtomicLong passing = new AtomicLong();

    /** Requests that wait for their turn. This queue is also the lock for itself and {@link #held}. */
    private final Deque<Waiting> queue = new ArrayDeque<>();

    /** The part of {@link #passing} that {@link #hold} and {@link #holdNow} took. */
    private long held;

    /** Whether a request waits. Written while holding the lock of {@link #queue}. */
    private volatile boolean isAwaited;

    private record Waiting(long bytes, Runnable turn) {}

    /** Creates an unused budget. */
    public MemoryBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Returns the limit. */
    public long bytesMax() {
        return bytesMax;
    }

    /** Returns approximately how much is held. */
    public long bytes() {
        return lasting.get() + passing.get();
    }

    /** Returns whether the budget is used up. */
    public boolean isFull() {
        return bytes() >= bytesMax;
    }

    /** Returns whether the server must refuse this much more lasting memory. */
    public boolean refuses(long bytes) {
        return lasting.get() + bytes > bytesMax * LASTING_PARTS / PARTS;
    }

    /** Returns whether the server must refuse this much more lasting memory to a client that holds {@code held} bytes of it. */
    public boolean refuses(long bytes, long held) {
        boolean isSmall = held + bytes < bytesMax / SMALL_HOLDERS;
        return isSmall ? lasting.get() + bytes > bytesMax * LASTING_PARTS_OF_SMALL_HOLDERS / PARTS : refuses(bytes);
    }

    /** Adds lasting memory, or subtracts it if {@code bytes} is negative. */
    public void addLasting(long bytes) {
        lasting.addAndGet(bytes);
        if (bytes < 0) {
            giveTurns();
        }
    }

    /**
     * Holds passing memory. If there is no room yet, queues the request and calls {@code turn} as soon as it holds the
     * memory. Either way, the caller must {@link #release} it.
     *
     * @param turn runs at most once, in any thread, which may hold locks; must be quick
     * @return whether the memory is held already, so that {@code turn} will not run
     */
    public boolean hold(long bytes, Runnable turn) {
        synchronized (queue) {
            if (queue.isEmpty() && takeTurn(bytes)) {
                return true;
            }
            queue.add(new Waiting(bytes, turn));
            isAwaited = true;
        }
        // Memory released in the meantime woke nobody.
        giveTurns();
        return false;
    }

    /** Holds passing memory that cannot wait. */
    public void holdNow(long bytes) {
        synchronized (queue) {
            held += bytes;
            passing.addAndGet(bytes);
        }
    }

    /** Releases what {@link #hold} or {@link #holdNow} took, or a part of it. */
    public void release(long bytes) {
        synchronized (queue) {
            held -= bytes;
            passing.addAndGet(-bytes);
        }
        giveTurns();
    }

    private boolean takeTurn(long bytes) {
        if (held > 0 && bytes() + bytes > bytesMax) {
            return false;
        }
        held += bytes;
        passing.addAndGet(bytes);
        return true;
    }

    private void giveTurns() {
        while (isAwaited) {
            Waiting next;
            synchronized (queue) {
                next = queue.peek();
                if (next == null || !takeTurn(next.bytes())) {
                    return;
                }
                queue.remove();
                isAwaited = !queue.isEmpty();
            }
            next.turn().run();
        }
    }

    private void addPassing(long bytes) {
        passing.addAndGet(bytes);
        if (bytes < 0) {
            giveTurns();
        }
    }

    /** Passing memory that changes often. Reports to the budget in steps. Not thread-safe. */
    public static final class Share {

        private final MemoryBudget budget;
        private final long step;
        private long reported;

        /** Creates an empty share that reports whenever it has changed by {@code step} bytes. */
        public Share(MemoryBudget budget, long step) {
            this.budget = budget;
            this.step = step;
        }

        /** Sets how much is held. */
        public void set(long bytes) {
            long change = bytes - reported;
            if (change >= step || -change >= step || (bytes == 0 && change != 0)) {
                reported = bytes;
                budget.addPassing(change);
            }
        }
    }
}
