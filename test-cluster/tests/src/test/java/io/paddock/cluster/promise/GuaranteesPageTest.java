package io.paddock.cluster.promise;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that every promise in docs/reference/guarantees.md and every vulnerability in docs/internals/reliability.md names a test, and that
 * every named test exists.
 */
@Tag("short")
final class GuaranteesPageTest {
    private static final Path ROOT = Path.of("..", "..");
    private static final Path PAGE = ROOT.resolve("docs/reference/guarantees.md");
    private static final Path RELIABILITY = ROOT.resolve("docs/internals/reliability.md");
    /** A test class with or without a method, or only a method of the last named class. */
    private static final Pattern NAME = Pattern.compile("`([A-Z]\\w*Test)?(?:\\.(\\w+))?`");

    @Test
    void everyPromiseNamesATestThatExists() throws IOException {
        Map<String, String> tests = tests();
        List<String> wrong = new ArrayList<>();
        List<String> rows = Stream.concat(
                        Files.readAllLines(PAGE).stream()
                                .filter(line -> line.startsWith("| ") && !line.startsWith("| promise ")),
                        Files.readAllLines(RELIABILITY).stream().filter(line -> line.startsWith("| CVE-")))
                .toList();
        for (String row : rows) {
            List<String> missing = missing(row.split(" \\| ", 2)[1], tests);
            missing.forEach(name -> wrong.add(name + " in: " + row));
        }

        assertThat(rows).hasSizeGreaterThan(30);
        assertThat(wrong).isEmpty();
    }

    /** Returns the named tests that do not exist, or "no test" if the column names none. */
    private static List<String> missing(String column, Map<String, String> tests) {
        List<String> missing = new ArrayList<>();
        String current = "";
        Matcher name = NAME.matcher(column);
        while (name.find()) {
            current = name.group(1) == null ? current : name.group(1);
            String source = tests.getOrDefault(current, "");
            boolean isThere =
                    name.group(2) == null ? !source.isEmpty() : source.contains("void " + name.group(2) + "(");
            if (!isThere) {
                missing.add(name.group());
            }
        }
        if (current.isEmpty()) {
            missing.add("no test");
        }
        return missing;
    }

    /** Returns the source text of all test classes by name; joins the texts of classes with the same name. */
    private static Map<String, String> tests() throws IOException {
        Map<String, String> tests = new TreeMap<>();
        for (String module :
                List.of("formats", "state-machine", "raft", "server", "shell", "testing", "test-cluster")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module))) {
                files.filter(file -> file.toString().endsWith("Test.java"))
                        .forEach(file -> tests.merge(
                                file.getFileName().toString().replace(".java", ""), text(file), String::concat));
            }
        }
        return tests;
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
