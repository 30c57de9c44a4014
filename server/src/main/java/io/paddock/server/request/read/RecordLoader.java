package io.paddock.server.request.read;

import io.paddock.server.request.UnloadedRecords;
import io.paddock.server.request.state.PublishedState;
import io.paddock.store.StateStore;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;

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
    public record Found(OptionalLong count, StateStore.Loaded loaded) {}

    /**
     * Loads records and passes the result to {@code loop}.
     *
     * @param loading loads the keys of {@code missing}, in one of the threads
     */
    public void load(
            UnloadedRecords missing,
            Function<StateStore, StateStore.Loaded> loading,
            PublishedState state,
            Executor loop,
            Consumer<Found> then) {
        ExecutorService chosen = missing.countBelow().isPresent() ? countingThreads : threads;
        chosen.execute(() -> {
            Found found = state.read(store -> new Found(count(missing, store), loading.apply(store)));
            loop.execute(() -> then.accept(found));
        });
    }

    /** Loads records in the current thread, which must not hold a lock. */
    public static Found find(UnloadedRecords missing, StateStore store) {
        return new Found(count(missing, store), store.load(missing.keys()));
    }

    private static OptionalLong count(UnloadedRecords missing, StateStore store) {
        return missing.countBelow().isPresent()
                ? OptionalLong.of(store.countDescendants(missing.countBelow().get()))
                : OptionalLong.empty();
    }
}
