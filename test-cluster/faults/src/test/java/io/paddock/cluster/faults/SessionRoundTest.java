package io.paddock.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.faults.locks.KazooLocks;
import io.paddock.cluster.faults.machine.FaultyMachine;
import io.paddock.cluster.faults.sessions.SessionCase;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs {@code bin/soak --sessions}. A dead client's lock may remain for twice the promised time, because other tests share the
 * machine.
 */
@Tag("timed")
final class SessionRoundTest {
    private static final List<String> CASES =
            List.of("tree-cache", "no-quorum", "shared-pause", "read-flood", "bulk-load", "stalled-disks");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream progress = new ByteArrayOutputStream();

    @Test
    void aSessionEndsOnlyWhenItsClientIsSilentAndNoLoadOrSharedPauseReplacesTheLeader() {
        assertNoViolation(CASES);
    }

    @Test
    @Tag("release")
    void allOtherCasesOfSessionsFindNoViolation() {
        assertNoViolation(Stream.of(SessionCase.values())
                .map(SessionCase::title)
                .filter(title -> !CASES.contains(title))
                .toList());
    }

    private void assertNoViolation(List<String> cases) {
        assumeTrue(FaultyMachine.isPossible(), "it needs a C compiler");
        String line = "--home ../.. --seconds 1 --seed 1 --quick-start --recovery 20 --tick-time 2000 --allowance 2"
                + " --sessions " + String.join(",", cases);

        int status = SoakMain.run(
                List.of(line.split(" ", -1)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(progress, true, StandardCharsets.UTF_8));

        System.out.printf("%s%n%s", progress, out);
        assertThat(status).as("%s%n%s", progress, out).isZero();
        assertThat(progress.toString(StandardCharsets.UTF_8).lines().filter(each -> each.contains(" slowest expiry ")))
                .hasSameSizeAs(cases);
        assumeTrue(KazooLocks.obstacle().isEmpty(), "the round ran without kazoo, which is missing");
    }
}
