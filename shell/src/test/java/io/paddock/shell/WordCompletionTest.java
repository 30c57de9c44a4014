package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WordCompletionTest {
    @ParameterizedTest
    @CsvSource({
        "wa, CHOICES, wait-for watch",
        "-s zk1:2181 -k getAl, CHOICES, getAllChildrenNumber",
        "--wait, CHOICES, --wait-for-connection",
        "--output j, CHOICES, json",
        "apply --pr, CHOICES, --protect --prune",
        "help getAl, CHOICES, getAllChildrenNumber",
        "snapshot sa, CHOICES, save",
        "upgrade f, CHOICES, finalize",
        "top --by b, CHOICES, bytes",
        "printwatches o, CHOICES, off on",
        "export --format d, CHOICES, directory",
        "apply --format zk, CHOICES, zk-shell zkui",
        "4lw ru, CHOICES, ruok",
        "set /a te, CHOICES, ''",
        "unknown --, CHOICES, ''",
        "-f wa, DONE, ''",
        "apply wa, DONE, ''",
        "snapshot save sa, DONE, ''",
        "reconfig -file /e, DONE, ''",
        "diff /a @f, DONE, ''",
        "lock /a -- ls --gr, DONE, ''",
        "--timeout invalid get /lo, ZNODES, ''",
        "--timeout invalid apply a.yaml --root /lo, ZNODES, ''"
    })
    void theLastWordIsCompletedByItsPlace(String words, String kind, String candidates) {
        ShellUnderTest shell = new ShellUnderTest(Map.of());

        assertThat(shell.run(("--complete " + words).split(" ", -1))).hasToString(kind);
        assertThat(String.join(" ", shell.transcript().dataLines())).isEqualTo(candidates);
    }
}
