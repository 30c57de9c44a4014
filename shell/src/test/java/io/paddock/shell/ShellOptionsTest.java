package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellOptionsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "get -s /a",
                "-server a:1 -r -o json ls /",
                "-k true",
                "--auth @f -c ls",
                "lock /a -- b -- -h",
                "get -- -h",
                "get --help"
            })
    void aPlainLineMeansTheSameAsForPicocli(String line) {
        String[] words = line.split(" ", -1);

        assertThat(ShellOptions.parsePlain(words)).contains(ShellOptions.parseWithPicocli(words));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-s", "-s -r", "-s a --server b", "--server=a", "-rk", "-h", "-- get"})
    void otherLinesAreLeftToPicocli(String line) {
        assertThat(ShellOptions.parsePlain(line.split(" ", -1))).isEmpty();
    }
}
