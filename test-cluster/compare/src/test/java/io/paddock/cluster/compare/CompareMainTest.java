package io.paddock.cluster.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CompareMainTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --help                           | 0 | how many scripts to run (10)
        --fast yes                       | 2 | Unknown options: '--fast'
        --seeds                          | 2 | Missing required parameter for option '--seeds'
        --seeds many                     | 2 | 'many' is not an int
        --failovers 1 --left zookeeper:3 | 2 | expected two ensembles of 3
            --scenarios flood                | 2 | unknown scenario flood
            --scenarios all --seeds 1        | 2 | cannot combine --seeds
            --schedules 0                    | 2 | expected 1 to 1000 for --schedules
            --schedules 1 --left paddock:3   | 2 | only on servers that they start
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
