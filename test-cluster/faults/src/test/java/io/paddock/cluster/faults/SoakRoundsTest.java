package io.paddock.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/**
 * Runs single rounds of {@code bin/soak}. Once the faults have ended and the servers have started, each must accept a write
 * within 20 s: the default of 10 s, and as much again because other tests share the machine.
 */
@Tag("timed")
final class SoakRoundsTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream progress = new ByteArrayOutputStream();

    @ParameterizedTest
    @CsvFileSource(resources = "failed-rounds.txt", delimiter = ';')
    void aRoundThatOnceFailedFindsNoViolation(String options) {
        assertNoViolation(options + " --quick-start");
    }

    /** Runs with the shipped JVM options. A failure prints the command that repeats the round. */
    @Test
    void aRoundWithRandomFaultsFindsNoViolation() {
        assertNoViolation("--servers 3 --waves 2 --pace 200 --seed " + Long.getLong("paddock.seed", 1));
    }

    @Test
    void anEnsembleThatHasGrownFromOneServerSurvivesAnIncidentAndADisaster() {
        assertNoViolation("--seed 58131 --founders 1 --waves 2 --pace 200 --faults incident,disaster --unprivileged"
                + " --quick-start");

        assertThat(progress.toString(StandardCharsets.UTF_8))
                .contains(
                        "incident (wiped-disk grown founder smallest outdated-files slow-links early-kill late-kill)",
                        "disaster (old-copy ");
    }

    @Test
    void aServerWithASlowDiskSurvivesAPowerCutAndAStop() {
        assertNoViolation("--seed 1 --servers 3 --waves 2 --pace 200 --faults backlog-power-cut,backlog-restart"
                + " --unprivileged --quick-start");

        assertThat(progress.toString(StandardCharsets.UTF_8)).contains("backlog-power-cut", "backlog-restart");
    }

    private void assertNoViolation(String options) {
        String line = "--home ../.. --seconds 1 --recovery 20 " + options;

        int status = SoakMain.run(
                List.of(line.split(" ", -1)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(progress, true, StandardCharsets.UTF_8));

        System.out.printf("%s%n%s", progress, out);
        assertThat(status).as("%s%n%s", progress, out).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains(" operations in 1 rounds", "\nno violation\n");
    }
}
