package io.paddock.provision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The changed lines of two values. */
class LineChangesTest {
    private static final long SEED = Long.getLong("paddock.seed", 1);

    @Test
    void theShownLinesTurnTheOldValueIntoTheNewOneWithTheFewestEdits() {
        Random random = new Random(SEED);
        for (int i = 0; i < 2_000; i++) {
            List<String> before = lines(random);
            List<String> after = lines(random);

            List<String> shown = LineChanges.between(String.join("\n", before), String.join("\n", after));

            List<String> patched = new ArrayList<>();
            int at = 0;
            for (String line : shown) {
                int count = line.startsWith("  (") ? Integer.parseInt(line.replaceAll("\\D", "")) : 1;
                if (line.startsWith("+")) {
                    patched.add(line.substring(2));
                } else {
                    patched.addAll(line.startsWith("-") ? List.of() : before.subList(at, at + count));
                    at += count;
                }
            }
            assertThat(patched).as("seed %d: %s %s", SEED, before, shown).isEqualTo(after);
            assertThat(shown.stream().filter(line -> !line.startsWith(" ")))
                    .hasSize(before.size() + after.size() - 2 * commonLength(before, after));
        }
    }

    @Test
    void aLongLineIsComparedAsJsonOrAroundItsChange() {
        assertThat(LineChanges.between("{\"a\": \"x,\\\"{\", \"b\": [1]}", "{\"a\": \"x,\\\"{\", \"b\": [2]}"))
                .contains("    \"a\": \"x,\\\"{\",", "-     1", "+     2");
        String same = "x".repeat(500);
        String near = "x".repeat(60);
        assertThat(LineChanges.between(same + "1" + same, same + "2" + same))
                .containsExactly("- ..." + near + "1" + near + "...", "+ ..." + near + "2" + near + "...");
        assertThat(LineChanges.between("a\r\nb", "a\nb")).containsExactly("- a\\r", "+ a", "  b");
    }

    @Test
    void twoDistantChangesInAMegabyteStayTwoAndUnrelatedValuesAreCutOff() {
        String middle = "some line\n".repeat(100_000);

        assertThat(LineChanges.between("a\n" + middle + "a", "b\n" + middle + "b"))
                .hasSize(11);
        assertThat(LineChanges.between("a\n".repeat(500_000), "b\n".repeat(500_000)))
                .hasSize(2_001)
                .endsWith("  (998000 more changed lines; --output json prints the whole values)");
    }

    private static List<String> lines(Random random) {
        return random.ints(2 + random.nextInt(20), 0, 3).mapToObj(n -> "l" + n).toList();
    }

    private static int commonLength(List<String> one, List<String> other) {
        int[][] lengths = new int[one.size() + 1][other.size() + 1];
        for (int x = 0; x < one.size(); x++) {
            for (int y = 0; y < other.size(); y++) {
                lengths[x + 1][y + 1] = one.get(x).equals(other.get(y))
                        ? lengths[x][y] + 1
                        : Math.max(lengths[x][y + 1], lengths[x + 1][y]);
            }
        }
        return lengths[one.size()][other.size()];
    }
}
