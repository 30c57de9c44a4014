package io.paddock.cluster.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("surface")
final class CompareMainTest {
    @ParameterizedTest
    @CsvSource({"zookeeper, 1", "Paddock:3, 3", "zookeeper:2181, 0", "'paddock:2181,paddock:2182', 0"})
    void aPortIsNotANumberOfServers(String side, int started) {
        assertThat(new SideOption(side).ownServers()).isEqualTo(started);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "data=[hunter2]",
                "auth=ann:hunter2",
                "token=hunter2",
                "body=hunter2",
                "acl=[1:auth:ann:hunter2,31:digest:ann:hunter2]"
            })
    void aReportHidesDataAndCredentials(String argument) {
        assertThat(Redaction.of("path=$/a " + argument + " flags=0"))
                .contains("path=$/a", "flags=0")
                .doesNotContain("hunter2");
    }

    @Test
    void anUnreachableServerIsNoViolation(@TempDir Path directory) throws Exception {
        String server = "127.0.0.1:" + FreePorts.next();

        CommandRun.of("--seeds", 1, "--left", server, "--right", server, "--report", directory)
                .expect(3, "not reached: 1, violation: 0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --help                           | 0 | how many scripts to run (10)
        --fast yes                       | 2 | Unknown options: '--fast'
        --seeds                          | 2 | Missing required parameter for option '--seeds'
        --seeds many                     | 2 | '''many'' is not an int'
        --failovers 1 --left zookeeper:3 | 2 | expected two ensembles of 3
            --scenarios flood                | 2 | unknown scenario flood
            --scenarios all --seeds 1        | 2 | cannot combine --seeds
            --schedules 0                    | 2 | expected 1 to 1000 for --schedules
            --schedules 1 --left paddock:3   | 2 | only on servers that they start
            --left nowhere                   | 2 | expected zookeeper, paddock or host:port
            --servers 4                      | 2 | expected 3 or 5
            --plant weed                     | 2 | unknown bug weed
            --zookeeper src                  | 2 | found no ZooKeeper in src
        """)
    void helpAndInvalidCommandLinesPrintTheUsage(String line, int status, String text) throws InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        assertThat(CompareMain.run(line.split(" ", -1), new PrintStream(out, true, StandardCharsets.UTF_8)))
                .isEqualTo(status);

        assertThat(out.toString(StandardCharsets.UTF_8)).contains(text, "Usage: paddock compare");
    }
}
