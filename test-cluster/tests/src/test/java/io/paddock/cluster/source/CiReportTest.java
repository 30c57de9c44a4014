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
        ChildCommand.Result result = report(cases, 3, 5, "all\tall\t0\t0\t3\t5");

        assertThat(result.output()).contains(" passed, ");
        assertThat(result.status()).as(result.output()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({
        "4, 5, 9, 9, 'SampleTest in test-cluster/tests started 4 servers; its budget is 3'",
        "3, 6, 9, 9, 'SampleTest in test-cluster/tests started 6 JVMs; its budget is 5'",
        "3, 5, 2, 9, 'the run started 3 servers; its budget is 2'",
        "3, 5, 9, 4, 'the run started 5 JVMs; its budget is 4'"
    })
    void oneStartBeyondTheBudgetFailsCi(int servers, int jvms, int serversOfRun, int jvmsOfRun, String message)
            throws Exception {
        ChildCommand.Result result =
                report("<testcase/>", servers, jvms, "all\tall\t0\t0\t" + serversOfRun + "\t" + jvmsOfRun);

        assertThat(result.output()).contains("OVER BUDGET: " + message, "idle for 7 s");
        assertThat(result.status()).as(result.output()).isEqualTo(1);
    }

    /** Reports on a run of one class, whose budget is three servers and five JVMs. */
    private ChildCommand.Result report(String cases, int servers, int jvms, String budgetOfRun) throws Exception {
        for (String script : List.of(".ci/report.py", ".ci/budget.py")) {
            write(script, Files.readString(Path.of("..", "..", script)));
        }
        write("module/target/surefire-reports/passed.xml", "<testsuite><testcase/></testsuite>");
        write("module/target/surefire-reports/other.xml", "<testsuite>" + cases + "</testsuite>");
        String row = "header\ntest-cluster/tests\tSampleTest\t1\t1\t";
        write(".ci/budget.tsv", row + "3\t5\n" + budgetOfRun);
        write("target/class-costs.tsv", row + "0\t" + jvms + "\nall\tall\t7\t1\t0\t" + jvms);
        write("test-cluster/target/costs.tsv", "1\t1\t1\t" + servers + "\tSampleTest");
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
