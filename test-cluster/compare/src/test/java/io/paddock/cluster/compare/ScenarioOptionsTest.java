package io.paddock.cluster.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.compare.scenario.Scenario;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs the command with options that start no server. */
@Tag("surface")
final class ScenarioOptionsTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @TempDir
    private Path directory;

    @Test
    void aReportDirectoryThatIsAFileFailsBeforeAServerStarts() throws Exception {
        directory = Files.createFile(directory.resolve("file"));

        assertThat(run("--scenarios all")).isEqualTo(3);
        assertThat(output()).contains("cannot write the report to " + directory).doesNotContain("Starting");
    }

    @Test
    void theMarginsAreAmongAllScenariosAndThoseOfTheDefault() {
        assertThat(selected("--scenarios", "margins")).isEqualTo(Scenario.MARGINS);
        assertThat(selected("--scenarios", "all,lock")).isEqualTo(Scenario.NAMED);
        assertThat(selected()).containsAll(Scenario.GENERAL).containsAll(Scenario.MARGINS);
    }

    private static List<Scenario> selected(String... arguments) {
        return CommandLine.populateCommand(new ScenarioOptions(), arguments).scenarios(1);
    }

    @Test
    void theManualHasAHeadingForEachScenario() throws Exception {
        assertThat(run("--list")).isZero();

        assertThat(Files.readAllLines(Path.of("README.md")))
                .containsAll(output().lines()
                        .map(line -> "### " + line.split(" ", 2)[0])
                        .toList());
    }

    private int run(String line) throws InterruptedException {
        String[] arguments = Stream.concat(
                        Arrays.stream(line.split(" ", -1)), Stream.of("--report", directory.toString()))
                .toArray(String[]::new);
        return CompareMain.run(arguments, new PrintStream(out, true, StandardCharsets.UTF_8));
    }

    private String output() {
        return out.toString(StandardCharsets.UTF_8);
    }
}
