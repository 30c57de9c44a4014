package io.paddock.cluster.promise;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.promise.DeclaredTests.Declared;
import io.paddock.cluster.promise.DeclaredTests.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that CI guards the promises and the vulnerabilities that test-cluster/tests/README.md lists. */
@Tag("short")
final class GuaranteesPageTest {
    private static final Path ROOT = Path.of("..", "..");
    private static final Path PAGE = ROOT.resolve("test-cluster/tests/README.md");
    /** A test class with or without a method, or only a method of the last named class. */
    private static final Pattern NAME = Pattern.compile("`([A-Z]\\w*Test)?(?:\\.(\\w+))?`");

    /** The promises of every other section concern safety. */
    private static final Set<String> SURFACE_SECTIONS = Set.of("## Compatibility", "## Test library");

    private static final Path RELEASE_TESTS = Path.of("src/test/resources/release-tests.txt");

    private static DeclaredTests tests;
    private static List<Promise> promises;

    @BeforeAll
    static void read() throws IOException {
        tests = DeclaredTests.below(ROOT);
        promises = promisesIn(PAGE, "\\| (?!promise |vulnerability ).*");
    }

    @Test
    void everyNamedTestExists() {
        assertThat(promises).hasSizeGreaterThan(100);
        assertThat(promises.stream().flatMap(promise -> promise.names().stream()))
                .filteredOn(name -> name.tests().isEmpty())
                .isEmpty();
    }

    @Test
    void everySafetyPromiseHasATestInTheSafetyGroup() {
        assertThat(promises)
                .filteredOn(promise -> !SURFACE_SECTIONS.contains(promise.section()))
                .filteredOn(promise -> !promise.hasTestIn(Group.SAFETY))
                .isEmpty();
    }

    @Test
    void everyPromiseHasATestThatRunsForEachChange() {
        assertThat(promises)
                .filteredOn(promise -> !promise.hasTestIn(Group.SAFETY) && !promise.hasTestIn(Group.SURFACE))
                .isEmpty();
    }

    /** The list names methods, so neither a tag nor a new test in a tagged class takes a test out of CI unnoticed. */
    @Test
    void onlyTheListedTestsWaitForARelease() throws IOException {
        List<String> listed = Files.readAllLines(RELEASE_TESTS).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();

        assertThat(tests.all())
                .filteredOn(test -> test.group() == Group.RELEASE)
                .filteredOn(test -> !test.file().startsWith("test-cluster/bench"))
                .extracting(Declared::toString)
                .as("the tests in %s", RELEASE_TESTS)
                .containsExactlyInAnyOrderElementsOf(listed);
    }

    @Test
    void aTestHasTheLaterOfItsOwnGroupAndThatOfItsClass() {
        // The escapes hide these tags when this file itself is read.
        String source = """
                @Tag(\"surface\")
                final class SampleTest {
                    @Tag(\"release\")
                    @ParameterizedTest
                    void large(int size) {}

                    @Test
                    void small() {}
                }
                """;

        assertThat(DeclaredTests.in(Path.of("SampleTest.java"), source))
                .extracting(test -> test + " " + test.group())
                .containsExactly("SampleTest.large RELEASE", "SampleTest.small SURFACE");
    }

    private static List<Promise> promisesIn(Path page, String row) throws IOException {
        List<Promise> found = new ArrayList<>();
        String section = "";
        for (String line : Files.readAllLines(page)) {
            if (line.startsWith("## ")) {
                section = line;
            } else if (line.matches(row)) {
                String[] cells = line.split(" \\| ", 2);
                found.add(new Promise(section, cells[0], namesIn(cells[1])));
            }
        }
        return found;
    }

    private static List<Name> namesIn(String cells) {
        List<Name> names = new ArrayList<>();
        String type = "";
        Matcher name = NAME.matcher(cells);
        while (name.find()) {
            type = name.group(1) == null ? type : name.group(1);
            names.add(new Name(type, name.group(2) == null ? "" : name.group(2)));
        }
        return names;
    }

    private record Name(String type, String method) {
        List<Declared> tests() {
            return tests.named(type, method);
        }
    }

    private record Promise(String section, String text, List<Name> names) {
        boolean hasTestIn(Group group) {
            return names.stream().flatMap(name -> name.tests().stream()).anyMatch(test -> test.group() == group);
        }
    }
}
