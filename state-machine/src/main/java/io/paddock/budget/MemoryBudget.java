package io.paddock.budget;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One limit for all memory that clients make this server hold: requests and replies in progress, watches, identities,
 * ephemerals, and records that are not on disk yet. Thread-safe.
 *
 * <p>There are three kinds of memory:
 *
 * <ul>
 * <li><b>Lasting</b> memory, such as a watch, is held until the client gives it up. Once three quarters of the budget are
 * used, the server refuses more of it to clients that hold much. Other clients can still get a little.
 * <li><b>Passing</b> memory is free again when a request is done or a reply is sent. Large requests {@link #hold wait
 * for their turn}. Connections that hold little count it through a {@link Share}, which updates the budget in steps.
 * <li><b>Unsent</b> memory holds events and short replies. Events cannot wait, so the server disconnects a client that
 * would hold too much.
 * </ul>
 *
 * <p>Requests and replies get their turn in the order of arrival. If nothing else holds passing memory, the next one gets
 * whatever it needs. A request keeps its memory until it has its reply, so replies never wait for requests: those leave
 * an eighth of the budget free, and a reply may overtake them. So the server always makes progress.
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
    /** The part of {@link #passing} that {@link Share}s have reported. */
    private final AtomicLong shared = new AtomicLong();
    /** The part of {@link #passing} that {@link #addUnsent} has added. */
    private final AtomicLong unsent = new AtomicLong();

    /** Replies that wait for their turn. This queue is also the lock for the following fields. */
    private final Deque<Waiting> queue = new ArrayDeque<>();

    private final Deque<Waiting> requests = new ArrayDeque<>();
    private long arrivals;

    /** The part of {@link #passing} that {@link #hold} and {@link #holdNow} took. */
    private long held;

    /** The part of {@link #held} that {@link #holdRequest} took. */
    private long heldByRequests;

    /** Whether a request or a reply waits. Written while holding the lock of {@link #queue}. */
    private volatile boolean isAwaited;

    private record Waiting(long bytes, Runnable turn, long arrival) {}

    /** Creates an unused budget. */
    public MemoryBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Returns the limit. */
    public long bytesMax() {
        return bytesMax;
    }

    /** Returns the most that one reply may ask for: all but the lasting memory, and at least a quarter of the limit. */
    public long replyBytesMax() {
        return Math.max(bytesMax - lasting.get(), bytesMax - bytesMax * LASTING_PARTS / PARTS);
    }

    /** Returns approximately how much is held. */
    public long bytes() {
        return lasting.get() + passing.get();
    }

    /** Returns whether the budget is used up. */
    public boolean isFull() {
        return bytes() >= bytesMax;
    }

    /** Returns whether the budget is used up, and short requests have taken the part that long ones leave free. */
    public boolean isCrowded() {
        return shared.get() > bytesMax / PARTS && isFull();
    }

    /**
     * Returns whether a client that holds {@code held} bytes of unsent memory must not get this much more. No client may
     * hold more than all clients leave free, so the clients that are furthest behind reach their limit first.
     */
    public boolean refusesUnsent(long bytes, long held) {
        return held + bytes > bytesMax - unsent.get() - bytes;
    }

    /** Adds unsent memory, or subtracts it if {@code bytes} is negative. */
    public void addUnsent(long bytes) {
        unsent.addAndGet(bytes);
        addPassing(bytes);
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
     * Holds passing memory for a reply. If there is no room yet, queues the reply and calls {@code turn} as soon as it holds the
     * memory. Either way, the caller must {@link #release} it.
     *
     * @param turn runs at most once, in any thread, which may hold locks; must be quick
     * @return whether the memory is held already, so that {@code turn} will not run
     */
    public boolean hold(long bytes, Runnable turn) {
        synchronized (queue) {
            if (queue.isEmpty() && (requests.isEmpty() || heldByRequests > 0) && takeReplyTurn(bytes)) {
                return true;
            }
            queue.add(new Waiting(bytes, turn, arrivals++));
            isAwaited = true;
        }
        // Memory released in the meantime woke nobody.
        giveTurns();
        return false;
    }

    /** Like {@link #hold}, for a request that is about to be read. The caller must {@link #releaseRequest} it. */
    public boolean holdRequest(long bytes, Runnable turn) {
        synchronized (queue) {
            if (!isAwaited && takeRequestTurn(bytes)) {
                return true;
            }
            requests.add(new Waiting(bytes, turn, arrivals++));
            isAwaited = true;
        }
        giveTurns();
        return false;
    }

    /** Releases what {@link #holdRequest} took. */
    public void releaseRequest(long bytes) {
        synchronized (queue) {
            heldByRequests -= bytes;
            take(-bytes);
        }
        giveTurns();
    }

    /** Holds passing memory that cannot wait. */
    public void holdNow(long bytes) {
        synchronized (queue) {
            take(bytes);
        }
    }

    /** Releases what {@link #hold} or {@link #holdNow} took, or a part of it. */
    public void release(long bytes) {
        synchronized (queue) {
            take(-bytes);
        }
        giveTurns();
    }

    private boolean takeReplyTurn(long bytes) {
        if (held > heldByRequests && bytes() + bytes > bytesMax) {
            return false;
        }
        take(bytes);
        return true;
    }

    private boolean takeRequestTurn(long bytes) {
        if (held > 0 && bytes() + bytes > bytesMax - bytesMax / PARTS) {
            return false;
        }
        heldByRequests += bytes;
        take(bytes);
        return true;
    }

    private void take(long bytes) {
        held += bytes;
        passing.addAndGet(bytes);
    }

    private void giveTurns() {
        while (isAwaited) {
            Optional<Waiting> next;
            synchronized (queue) {
                next = nextTurn();
                isAwaited = !queue.isEmpty() || !requests.isEmpty();
            }
            if (next.isEmpty()) {
                return;
            }
            next.get().turn().run();
        }
    }

    private Optional<Waiting> nextTurn() {
        Waiting request = requests.peek();
        Waiting reply = queue.peek();
        if (request != null && (reply == null || request.arrival() < reply.arrival())) {
            if (takeRequestTurn(request.bytes())) {
                return Optional.of(requests.remove());
            }
            if (heldByRequests == 0) {
                return Optional.empty();
            }
        }
        return reply != null && takeReplyTurn(reply.bytes()) ? Optional.of(queue.remove()) : Optional.empty();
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
        private boolean isClosed;

        /** Creates an empty share that reports whenever it has changed by {@code step} bytes. */
        public Share(MemoryBudget budget, long step) {
            this.budget = budget;
            this.step = step;
        }

        /** Releases everything, and ignores later calls of {@link #set}. */
        public void close() {
            set(0);
            isClosed = true;
        }

        /** Sets how much is held. */
        public void set(long bytes) {
            long change = isClosed ? 0 : bytes - reported;
            if (change >= step || -change >= step || (bytes == 0 && change != 0)) {
                reported = bytes;
                budget.shared.addAndGet(change);
                budget.addPassing(change);
            }
        }
    }
}
