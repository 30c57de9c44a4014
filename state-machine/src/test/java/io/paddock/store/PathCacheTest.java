package io.paddock.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;

class PathCacheTest {

    private static final long BYTES_MAX = 1 << 20;
    private static final String NOTHING = "";

    private final PathCache<String> cache = new PathCache<>(BYTES_MAX, (path, value) -> path.length() + value.length());

    @Test
    void theCacheHoldsTheLastValueUntilItIsRemoved() {
        assertThat(cache.find("/a", NOTHING)).isEmpty();
        cache.put("/a", "1");
        cache.put("/a", "2");
        assertThat(cache.find("/a", NOTHING)).isEqualTo("2");
        cache.remove("/a");
        assertThat(cache.find("/a", NOTHING)).isEmpty();
    }

    @Test
    void theCacheKeepsItsFirstEntriesWhenItGrows() {
        for (int i = 0; i < 100; i++) {
            cache.put("/" + i, "value " + i);
            for (int j = 0; j <= i; j++) {
                assertThat(cache.find("/" + j, NOTHING)).as("%s of %s", j, i).isEqualTo("value " + j);
            }
        }
        cache.remove("/0");
        assertThat(cache.find("/0", NOTHING)).isEmpty();
        assertThat(cache.bytes()).isBetween(900L, 2000L);
    }

    @Test
    void aLongerValueReplacesTheShortOne() {
        cache.put("/a", "short");
        cache.put("/b", "short");
        String grown = "x".repeat(100_000);
        cache.put("/a", grown);
        assertThat(cache.find("/a", NOTHING)).isEqualTo(grown);
        assertThat(cache.find("/b", NOTHING)).isEqualTo("short");
    }

    @Test
    void anOversizedValueIsNotCachedAndEvictsTheOldOne() {
        cache.put("/a", "short");
        cache.put("/a", "x".repeat((int) BYTES_MAX + 1));
        assertThat(cache.find("/a", NOTHING)).isEmpty();
    }

    @Test
    void theCacheStaysWithinItsLimit() {
        String value = "x".repeat(4000);
        for (int i = 0; i < 2000; i++) {
            cache.put("/" + i, value);
        }
        assertThat(cache.bytes()).isPositive().isLessThanOrEqualTo(BYTES_MAX);
    }

    @Test
    void theLimitAlsoAppliesToACacheWithFewEntries() {
        PathCache<String> small = new PathCache<>(10, (path, value) -> path.length() + value.length());
        for (int i = 0; i < 9; i++) {
            small.put("/" + i, "1234");
        }
        assertThat(small.bytes()).isLessThanOrEqualTo(10);
    }

    /** An entry may grow after it was put, as the names of a parent do. */
    @Test
    void anEvictedValueCanBeGarbageCollected() {
        PathCache<byte[]> arrays = new PathCache<>(BYTES_MAX, (path, value) -> value.length);
        WeakReference<byte[]> first = putNew(arrays, "/first");
        for (int i = 0; i < 100; i++) {
            putNew(arrays, "/" + i);
        }
        arrays.remove("/first");
        for (int i = 0; i < 20 && first.get() != null; i++) {
            System.gc();
        }
        assertThat(first.get()).isNull();
    }

    private static WeakReference<byte[]> putNew(PathCache<byte[]> cache, String path) {
        byte[] value = new byte[10];
        cache.put(path, value);
        return new WeakReference<>(value);
    }
}
