package io.paddock.spelling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EditDistanceTest {

    private static final long SEED = Long.getLong("paddock.seed", 1);

    @ParameterizedTest
    @CsvSource({"abc,abc,0", "abc,abd,1", "abc,ab,1", "abc,xabc,1", "abc,acb,1", "'',abc,3", "kitten,sitting,3"})
    void theDistanceCountsTheLettersToChange(String a, String b, int distance) {
        assertThat(EditDistance.between(a, b)).isEqualTo(distance);
    }

    @Test
    void theDistanceIsSymmetricAndAtMostTheLengthOfTheLongerWord() {
        Random random = new Random(SEED);
        for (int i = 0; i < 200; i++) {
            String a = word(random);
            String b = word(random);

            assertAll("seed " + SEED + ": " + a + ", " + b, () -> {
                int distance = EditDistance.between(a, b);
                assertThat(distance)
                        .isEqualTo(EditDistance.between(b, a))
                        .isLessThanOrEqualTo(Math.max(a.length(), b.length()));
                assertThat(distance == 0).isEqualTo(a.equals(b));
            });
        }
    }

    /** Few letters, so that words resemble each other. */
    private static String word(Random random) {
        return random.ints(random.nextInt(9), 'a', 'd')
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }
}
