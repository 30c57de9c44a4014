package io.paddock.cluster.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Maven ignores failed tests in the long check, so the outcome depends on {@code .ci/report.py}. */
final class CiReportTest {
    @TempDir
    private Path root;

    /** Surefire writes a report without any test if an assumption fails before all tests of a class. */
    @ParameterizedTest
    @CsvSource({
        "<testcase/>, 0",
        "<testcase><failure/></testcase>, 1",
        "<testcase><error/></testcase>, 1",
        "<testcase><skipped/></testcase>, 1",
        "'', 1"
    })
    void ciPassesOnlyIfEveryClassHasRunAndPassedItsTests(String cases, int status) throws Exception {
        ChildCommand.Result result = report(cases);

        assertThat(result.output()).contains(" passed, ");
        assertThat(result.status()).as(result.output()).isEqualTo(status);
    }

    private ChildCommand.Result report(String cases) throws Exception {
        for (String script : List.of(".ci/report.py", ".ci/durations.py")) {
            write(script, Files.readString(Path.of("..", "..", script)));
        }
        write("module/target/surefire-reports/passed.xml", "<testsuite><testcase/></testsuite>");
        write("module/target/surefire-reports/other.xml", "<testsuite>" + cases + "</testsuite>");
        return ChildCommand.run(List.of(
                "env",
                "CI=true",
                "/usr/bin/python3",
                root.resolve(".ci/report.py").toString()));
    }

    private void write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
