package io.paddock.compact;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordCacheTest {

    private static final RecordCache.Reader<String> TEXT = (bytes, head, headLength, tail, tailLength) ->
            text(bytes, head, headLength) + '|' + text(bytes, tail, tailLength);
    private static final String NOTHING = "nothing";

    /** A lookup returns the newest record, whichever records were evicted meanwhile. */
    @ParameterizedTest
    @ValueSource(longs = {0, 511, 512, 5_000, 70_000, 3_000_000})
    void aLookupReturnsTheNewestRecordOrNone(long bytesMax) {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        RecordCache cache = new RecordCache(bytesMax);
        Map<String, String> model = new HashMap<>();
        int found = 0;
        for (int i = 0; i < 100_000; i++) {
            String key = "/key-" + random.nextInt(2_000);
            if (random.nextInt(3) == 0) {
                String head = "h" + i;
                String tail = "t".repeat(random.nextInt(i % 100 == 0 ? 1_000 : 40));
                cache.put(bytes(key), bytes(head), bytes(tail));
                model.put(key, head + '|' + tail);
                assertThat(cache.bytes())
                        .as("seed %d, step %d", seed, i)
                        .isLessThanOrEqualTo(bytesMax + bytesMax / 4 + 1_000);
            } else if (random.nextInt(10) == 0) {
                cache.drop(bytes(key));
                model.remove(key);
                assertThat(holds(cache, key)).isFalse();
            } else {
                String text = cache.find(bytes(key), TEXT, NOTHING);
                if (!text.equals(NOTHING)) {
                    found++;
                    assertThat(text).as("seed %d, step %d", seed, i).isEqualTo(model.get(key));
                }
            }
        }
        if (bytesMax >= 3_000_000) {
            // One may have had the hash of another that was dropped.
            assertThat(model.keySet().stream().filter(key -> !holds(cache, key)))
                    .hasSizeLessThan(2);
        }
        assertThat(found > 0).isEqualTo(bytesMax >= 512);
    }

    @Test
    void aRecordThatIsLookedUpStaysLongerThanOthers() {
        RecordCache cache = new RecordCache(100_000);
        cache.put(bytes("hot"), bytes("h"), bytes(""));
        cache.put(bytes("cold"), bytes("c"), bytes(""));
        for (int i = 0; i < 20_000; i++) {
            cache.put(bytes("other-" + i), bytes("o"), bytes("some more bytes"));
            assertThat(cache.find(bytes("hot"), TEXT, NOTHING)).isEqualTo("h|");
        }
        assertThat(holds(cache, "cold")).isFalse();
        assertThat(holds(cache, "other-19999")).isTrue();
    }

    /** A cache of which all is in use still takes what is new. */
    @Test
    void aNewRecordIsCachedEvenIfAllOthersAreInUse() {
        RecordCache cache = new RecordCache(20_000);
        for (int i = 0; i < 5_000; i++) {
            cache.put(bytes("key-" + i), bytes("h"), bytes("tail"));
            for (int j = Math.max(0, i - 300); j <= i; j++) {
                cache.find(bytes("key-" + j), TEXT, NOTHING);
            }
            assertThat(holds(cache, "key-" + i)).isTrue();
        }
        assertThat(cache.bytes()).isLessThan(25_000);
    }

    @Test
    void anOverlongRecordIsNotCachedAndEvictsItsOldVersion() {
        RecordCache cache = new RecordCache(1 << 20);
        cache.put(bytes("key"), bytes("head"), bytes("tail"));
        cache.put(bytes("key"), bytes("head"), new byte[70_000]);
        assertThat(cache.find(bytes("key"), TEXT, NOTHING)).isEqualTo(NOTHING);
        cache.put(bytes("key"), bytes("head"), new byte[cache.recordBytesMax() - 10]);
        assertThat(holds(cache, "key")).isTrue();
    }

    /** Off-heap memory has its own limit, which the cache shares with other users. */
    @Test
    void theCacheStaysSmallerWhenMemoryRunsOut() {
        AtomicInteger left = new AtomicInteger(3);
        RecordCache cache = new RecordCache(500_000, size -> {
            if (left.getAndDecrement() <= 0) {
                throw new OutOfMemoryError("no more");
            }
            return ByteBuffer.allocate(size);
        });
        for (int i = 0; i < 20_000; i++) {
            cache.put(bytes("key-" + i), bytes("head"), bytes("tail"));
        }
        int kept = 0;
        for (int i = 0; i < 20_000; i++) {
            kept += holds(cache, "key-" + i) ? 1 : 0;
        }
        // Three pieces of 500,000 / 16 / 8 bytes, each with 1 to 130 records of 30 bytes, as the hash has it.
        assertThat(kept).isBetween(3, 3 * 130);
        assertThat(new RecordCache(500_000, size -> {
                    throw new OutOfMemoryError("none");
                }))
                .satisfies(none -> {
                    none.put(bytes("key"), bytes("head"), bytes("tail"));
                    assertThat(holds(none, "key")).isFalse();
                });
    }

    private static boolean holds(RecordCache cache, String key) {
        return !cache.find(bytes(key), TEXT, NOTHING).equals(NOTHING);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] bytes, int from, int length) {
        return new String(bytes, from, length, StandardCharsets.UTF_8);
    }
}
