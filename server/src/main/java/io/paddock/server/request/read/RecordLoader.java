package io.paddock.server.request.read;

import io.paddock.server.request.UnloadedRecords;
import io.paddock.server.request.state.PublishedState;
import io.paddock.store.ColdKey;
import io.paddock.store.StateStore;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/** Loads records that are not in memory, in separate threads, so that no event loop waits for the disk. Thread-safe. */
public final class RecordLoader {

    private final ExecutorService threads;
    private final ExecutorService countingThreads;

    /**
     * Creates a loader with these threads, which the caller stops.
     *
     * @param countingThreads count descendants. A count may read a million records, and others must not wait for it
     */
    public RecordLoader(ExecutorService threads, ExecutorService countingThreads) {
        this.threads = threads;
        this.countingThreads = countingThreads;
    }

    /** The result for an {@link UnloadedRecords}. */
    public record Found(StateStore.Loaded loaded, OptionalLong count) {}

    /**
     * Loads records and passes the result to {@code loop}.
     *
     * @param ahead what later reads need, which is loaded with the rest
     * @param bytesMax the limit for ACLs and names, see {@link StateStore.Loaded#bytesNeeded}
     */
    public void load(
            UnloadedRecords missing,
            List<ColdKey> ahead,
            long bytesMax,
            PublishedState state,
            Executor loop,
            Consumer<Found> then) {
        ExecutorService chosen = missing.countBelow().isPresent() ? countingThreads : threads;
        chosen.execute(() -> {
            Found found = state.read(store -> find(missing, ahead, bytesMax, store));
            loop.execute(() -> then.accept(found));
        });
    }

    /** Loads records in the current thread, which must not hold a lock. */
    public static Found find(UnloadedRecords missing, StateStore store) {
        return find(missing, List.of(), Long.MAX_VALUE, store);
    }

    private static Found find(UnloadedRecords missing, List<ColdKey> ahead, long bytesMax, StateStore store) {
        OptionalLong count = missing.countBelow().isPresent()
                ? OptionalLong.of(store.countDescendants(missing.countBelow().get()))
                : OptionalLong.empty();
        return new Found(store.load(missing.keys(), ahead, bytesMax), count);
    }
}
