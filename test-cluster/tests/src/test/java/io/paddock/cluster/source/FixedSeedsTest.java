package io.paddock.cluster.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps the checks repeatable: random tests take their seed from the property {@code paddock.seed}. */
@Tag("short")
final class FixedSeedsTest {
    private static final Path ROOT = Path.of("..", "..");
    private static final Pattern DRAWN_SEED = Pattern.compile(
            "new (Splittable)?Random\\((\\)|System\\.)|(?i:seed) = System\\.(nano|current)Time|Math\\.random\\(");

    @Test
    void noTestDrawsItsOwnSeed() throws IOException {
        List<Path> tests;
        try (Stream<Path> files = Files.walk(ROOT)) {
            tests = files.filter(file -> file.toString().matches("(?!.*/target/).*/src/test/.*\\.java"))
                    .toList();
        }
        List<String> found = new ArrayList<>();
        for (Path test : tests) {
            DRAWN_SEED
                    .matcher(Files.readString(test))
                    .results()
                    .forEach(match -> found.add(test + ": " + match.group()));
        }

        assertThat(tests).hasSizeGreaterThan(100);
        assertThat(found)
                .as("use Long.getLong(\"paddock.seed\", 1) as the seed")
                .isEmpty();
    }
}
