package io.paddock.compact;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TextSetTest {

    private static final long SEED = Long.getLong("paddock.seed", 1);

    static LongStream seeds() {
        return LongStream.range(SEED, SEED + 4);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aTextSetBehavesLikeASet(long seed) {
        Random random = new Random(seed);
        List<String> texts = texts(random, 3_000);
        TextSet set = new TextSet();
        Set<String> model = new LinkedHashSet<>();
        for (int i = 0; i < 60_000; i++) {
            String text = texts.get(random.nextInt(texts.size()));
            boolean isGrowing = (i / 10_000) % 2 == 0;
            if (random.nextInt(10) < (isGrowing ? 7 : 3)) {
                assertThat(set.add(text)).as("seed %d, step %d", seed, i).isEqualTo(model.add(text));
            } else {
                assertThat(set.remove(text)).as("seed %d, step %d", seed, i).isEqualTo(model.remove(text));
            }
            assertThat(set.contains(text)).isEqualTo(model.contains(text));
            assertThat(set).hasSize(model.size());
            if (i % 5_000 == 0) {
                assertThat(set).as("seed %d, step %d", seed, i).containsExactlyElementsOf(model);
            }
        }
        assertThat(set).containsExactlyElementsOf(model);
        for (String text : List.copyOf(model)) {
            assertThat(set.remove(text)).isTrue();
        }
        assertThat(set).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aFrozenCopyIgnoresLaterChangesOfTheSet(long seed) {
        Random random = new Random(seed);
        List<String> texts = texts(random, 2_000);
        TextSet set = new TextSet();
        List<Texts> frozen = new ArrayList<>();
        List<List<String>> expected = new ArrayList<>();
        for (int i = 0; i < 30_000; i++) {
            String text = texts.get(random.nextInt(texts.size()));
            if (random.nextInt(10) < 5) {
                set.add(text);
            } else {
                set.remove(text);
            }
            if (random.nextInt(1_000) == 0) {
                frozen.add(set.frozen());
                expected.add(List.copyOf(set));
            }
        }

        for (int i = 0; i < frozen.size(); i++) {
            assertThat(frozen.get(i)).as("seed %d, copy %d", seed, i).containsExactlyElementsOf(expected.get(i));
            assertThat(frozen.get(i).utf8Bytes())
                    .isEqualTo(expected.get(i).stream()
                            .mapToLong(text -> text.getBytes(UTF_8).length)
                            .sum());
        }
    }

    /** Of all lengths in which a length takes another byte or a page another form. */
    private static List<String> texts(Random random, int count) {
        int[] lengths = {0, 1, 8, 9, 20, 62, 63, 64, 65, 127, 128, 500, 8_191, 8_192, 16_380, 16_384, 40_000};
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int length = i < lengths.length ? lengths[i] : random.nextInt(30);
            String text = i % 7 == 0 ? "é世🙂" : "n";
            texts.add(i + text.repeat(length));
        }
        texts.set(0, "");
        return texts;
    }

    @Test
    void removingTextsFreesTheirMemory() {
        TextSet set = new TextSet();
        for (int i = 0; i < 100_000; i++) {
            set.add("name-" + i);
            if (i >= 100) {
                set.remove("name-" + (i - 100));
            }
        }
        assertThat(set).hasSize(100);
        assertThat(set.heapBytes()).isLessThan(40_000);
        assertThat(set.iterator().next()).isEqualTo("name-99900");
    }

    @Test
    void manyTextsHaveLittleOverhead() {
        TextSet set = new TextSet();
        for (int i = 0; i < 100_000; i++) {
            set.add(String.format(Locale.ROOT, "member-%010d", i));
        }
        assertThat(set.heapBytes()).isBetween(100_000L * 17, 100_000L * (17 + 25));
    }

    @Test
    void anIteratorEndsAndThatOfAnEmptySetHasNoElements() {
        TextSet set = new TextSet();
        assertThat(set.iterator().hasNext()).isFalse();
        set.add("a");
        Iterator<String> texts = set.iterator();
        assertThat(texts.next()).isEqualTo("a");
        assertThat(texts.hasNext()).isFalse();
        assertThatThrownBy(texts::next).isInstanceOf(NoSuchElementException.class);
        Object number = 1;
        assertThat(set.contains(number)).isFalse();
        assertThat(set.remove(number)).isFalse();
        set.clear();
        assertThat(set).isEmpty();
        assertThat(set.add("a")).isTrue();
        assertThat(set).containsExactly("a");
    }
}
