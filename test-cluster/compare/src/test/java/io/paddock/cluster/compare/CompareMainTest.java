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
        """)
    void helpAndInvalidCommandLinesPrintTheUsage(String line, int status, String text) throws InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        assertThat(CompareMain.run(line.split(" ", -1), new PrintStream(out, true, StandardCharsets.UTF_8)))
                .isEqualTo(status);

        assertThat(out.toString(StandardCharsets.UTF_8)).contains(text, "Usage: bin/compare");
    }
}
