package io.paddock.cluster.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** NullAway checks only marked packages, so a new package without the mark would escape it. */
@Tag("short")
final class NullMarkedTest {
    private static final Path ROOT = Path.of("..", "..");
    private static final Path EXCEPTIONS = Path.of("src/test/resources/source/unmarked-packages.txt");
    private static final Pattern SOURCE = Pattern.compile("(?!.*/target/).*/src/(?:main|test)/java/(.+)/[^/]+\\.java");
    private static final Pattern MARK = Pattern.compile("(?m)^@NullMarked$");

    @Test
    void everyPackageIsMarkedExceptTheListedOlderOnes() throws IOException {
        Set<String> unmarked = new TreeSet<>();
        Set<String> marked = new TreeSet<>();
        for (Path file : files()) {
            Matcher source = SOURCE.matcher(file.toString());
            if (source.matches()) {
                (isMark(file) ? marked : unmarked).add(source.group(1).replace('/', '.'));
            }
        }
        unmarked.removeAll(marked);

        assertThat(unmarked)
                .as("the packages without @NullMarked in their package-info.java; only remove lines from " + EXCEPTIONS)
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(EXCEPTIONS).stream()
                        .filter(line -> !line.startsWith("#"))
                        .toList());
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT)) {
            return files.toList();
        }
    }

    private static boolean isMark(Path file) throws IOException {
        return file.endsWith("package-info.java")
                && MARK.matcher(Files.readString(file)).find();
    }
}
