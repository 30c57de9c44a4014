package io.paddock.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.paddock.path.ZnodePath;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Readers under the shared publish lock see exactly what is published at their moment, cold or not, while the writer runs. */
@Tag("long")
final class ConcurrentReadersTest {

    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final int ENTRIES = 4000;
    private static final int READERS = 3;
    private static final int PATHS_MAX = 20;

    private final ReadWriteLock publishLock = new ReentrantReadWriteLock();
    private final AtomicBoolean isOver = new AtomicBoolean();

    static Stream<Long> seeds() {
        return LongStream.range(SEED, SEED + 3)
                .peek(seed -> System.out.println("ConcurrentReadersTest: seed " + seed))
                .boxed();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyConcurrentReadSeesThePublishedState(long seed, @TempDir Path directory) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(READERS);
        try (WriteBehindStore store =
                WriteBehindStore.open(directory.resolve("db"), RandomOperationsTest.TINY, cause -> fail(cause))) {
            StoreDriver driver = new StoreDriver(seed, store, 150);
            driver.begin();
            List<Future<Integer>> readers = new ArrayList<>();
            for (int i = 0; i < READERS; i++) {
                long readerSeed = seed + i;
                readers.add(threads.submit(() -> readUntilOver(store, driver.model, new Random(readerSeed))));
            }

            publish(store, driver, readers);

            isOver.set(true);
            for (Future<Integer> reader : readers) {
                assertThat(reader.get(1, TimeUnit.MINUTES)).as("reads").isPositive();
            }
            assertThat(store.statistics().misses()).as("cold reads").isPositive();
        } finally {
            isOver.set(true);
            threads.shutdownNow();
        }
    }

    private void publish(WriteBehindStore store, StoreDriver driver, List<Future<Integer>> readers) {
        for (int i = 0; i < ENTRIES && readers.stream().noneMatch(Future::isDone); i++) {
            store.awaitRoom();
            publishLock.writeLock().lock();
            try {
                driver.entry();
            } finally {
                publishLock.writeLock().unlock();
            }
            StoreComparison.assertSameToApply(store, driver.model, driver.anyPath());
        }
    }

    private int readUntilOver(StateStore store, StoreModel model, Random random) {
        int reads = 0;
        while (!isOver.get()) {
            read(
                    store,
                    model,
                    Stream.generate(() -> anyPath(random))
                            .limit(1 + random.nextInt(PATHS_MAX))
                            .toList());
            readNames(store, model, anyPath(random), random);
            reads++;
        }
        return reads;
    }

    private static String anyPath(Random random) {
        StringBuilder path = new StringBuilder();
        for (int depth = random.nextInt(4); depth >= 0; depth--) {
            path.append("/n").append(random.nextInt(5)).append(random.nextInt(4) == 0 ? "-x" : "");
        }
        return random.nextInt(8) == 0 ? "/" : path.toString();
    }

    /** One read, as a server does it: with what was loaded without the lock, it begins anew. */
    private void read(StateStore store, StoreModel model, List<String> paths) {
        Set<ColdKey> cold = new HashSet<>();
        Optional<StateStore.Loaded> loaded = Optional.empty();
        boolean isDone = false;
        while (!isDone) {
            publishLock.readLock().lock();
            try {
                Optional<ReadView> view = loaded.isEmpty() ? Optional.of(store.view()) : store.view(loaded.get());
                Set<ColdKey> missing = view.isEmpty() ? Set.of() : firstMissing(view.get(), model, paths);
                cold.addAll(missing);
                isDone = view.isPresent() && missing.isEmpty();
            } finally {
                publishLock.readLock().unlock();
            }
            if (!isDone) {
                loaded = Optional.of(
                        loaded.isEmpty() ? store.load(cold) : store.loadMore(loaded.get(), cold, Long.MAX_VALUE));
            }
        }
    }

    /** Stops at the first path that lacks something, so that the records of earlier paths pass through many loads. */
    private static Set<ColdKey> firstMissing(ReadView view, StoreModel model, List<String> paths) {
        return paths.stream()
                .map(path -> StoreComparison.compare(view, model, path))
                .filter(missing -> !missing.isEmpty())
                .findFirst()
                .orElse(Set.of());
    }

    /** Each page has exactly the names that are published at its moment. */
    private void readNames(StateStore store, StoreModel model, String parent, Random random) {
        Optional<String> after = Optional.of("");
        while (after.isPresent()) {
            after = readPage(store, model, parent, after.get(), 1 + random.nextInt(4));
        }
    }

    private Optional<String> readPage(StateStore store, StoreModel model, String parent, String after, int limit) {
        while (true) {
            StateStore.LoadedPage loaded = store.loadNames(parent, after, limit);
            publishLock.readLock().lock();
            try {
                Optional<NamePage> page = loaded.current();
                if (page.isPresent()) {
                    Optional<String> end = page.get().end();
                    List<NamePage.Child> expected = model.children(parent).stream()
                            .filter(name -> name.compareTo(after) > 0)
                            .filter(name -> end.isEmpty() || name.compareTo(end.get()) <= 0)
                            .map(name -> new NamePage.Child(name, isParent(model, ZnodePath.child(parent, name))))
                            .toList();
                    assertThat(page.get().children())
                            .as(parent + " after " + after)
                            .isEqualTo(expected);
                    return end;
                }
            } finally {
                publishLock.readLock().unlock();
            }
        }
    }

    private static boolean isParent(StoreModel model, String path) {
        return model.znode(path).stat().numChildren() > 0;
    }
}
