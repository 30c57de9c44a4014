package io.paddock.budget;

/** Memory that one request holds until it is done. Guarded by the request's lock. */
public final class HeldMemory {

    /** For short requests, which are not counted. */
    public static final HeldMemory NONE = new HeldMemory(new MemoryBudget(0), 0, () -> {});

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
