package io.paddock.cluster.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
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
        Path script = Files.createDirectory(root.resolve(".ci")).resolve("report.py");
        Files.copy(Path.of("..", "..", ".ci", "report.py"), script);
        Path reports = Files.createDirectories(root.resolve("module/target/surefire-reports"));
        Files.writeString(reports.resolve("passed.xml"), "<testsuite><testcase/></testsuite>");
        Files.writeString(reports.resolve("other.xml"), "<testsuite>" + cases + "</testsuite>");

        ChildCommand.Result result = ChildCommand.run(List.of("env", "CI=true", "/usr/bin/python3", script.toString()));

        assertThat(result.output()).contains(" passed, ");
        assertThat(result.status()).as(result.output()).isEqualTo(status);
    }
}
