package io.paddock.budget;

/** Memory that one request holds until it is done. Guarded by the request's lock. */
public final class HeldMemory {

    /** For short requests, which reserve nothing. */
    public static final HeldMemory NONE = new HeldMemory(new MemoryBudget(0), 0, () -> {});

    /**
     * The number of copies of a write in memory: received, decoded, in its batch, in the log entry, on the way to the
     * followers, applied. A decoded ACL alone is almost this many times as long as in the request.
     */
    public static final int COPIES = 6;

    private final MemoryBudget budget;
    private final Runnable onRelease;
    private long bytes;

    /**
     * Represents {@code bytes} held by {@link MemoryBudget#holdRequest}.
     *
     * @param onRelease runs after the release, in the same thread; must be quick
     */
    public HeldMemory(MemoryBudget budget, long bytes, Runnable onRelease) {
        this.onRelease = onRelease;
        this.budget = budget;
        this.bytes = bytes;
    }

    /** Releases the memory. A second call has no effect. */
    public void release() {
        if (bytes > 0) {
            long held = bytes;
            bytes = 0;
            budget.releaseRequest(held);
            onRelease.run();
        }
    }
}
