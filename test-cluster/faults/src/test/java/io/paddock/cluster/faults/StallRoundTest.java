package io.paddock.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.faults.kernel.Namespaces;
import io.paddock.cluster.faults.locks.KazooLocks;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs {@code bin/soak --stalls}. A write may wait for 6 s: the promised 1.5 ticks, and as much again because other tests
 * share the machine.
 */
@Tag("timed")
final class StallRoundTest {
    /** The threads that run differ from moment to moment, so only a search with a new seed draws among them. */
    private static final String THREAD =
            Long.getLong("paddock.seed") == null ? "thread=raft-snapshots:leader" : "thread";

    private static final List<String> STALLS = List.of(
            "volume:leader:stop:small:alone:brief",
            "peer-port:leader:stop:idle:alone:brief",
            "inbound:leader:stop:idle:alone:brief",
            "refused:leader:stop:idle:alone:long",
            "thread=StateMachineUpdater:follower:stop:idle:alone:brief",
            THREAD + ":stop:small:alone:brief",
            "name-server:leader:stop:idle:death:brief");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream progress = new ByteArrayOutputStream();

    @Test
    void soundServersKeepServingAndNoLockHasTwoHoldersWhileOneServerIsHalfAlive() {
        assumeTrue(Namespaces.obstacle().isEmpty(), "stalls need root");
        String line = "--home ../.. --seconds 1 --servers 3 --quick-start --pace 200 --recovery 20 --tick-time 2000"
                + " --pause-limit 6000 --seed " + Long.getLong("paddock.seed", 1) + " --waves " + STALLS.size()
                + " --stalls " + String.join(",", STALLS);

        int status = SoakMain.run(
                List.of(line.split(" ", -1)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(progress, true, StandardCharsets.UTF_8));

        System.out.printf("%s%n%s", progress, out);
        assertThat(status).as("%s%n%s", progress, out).isZero();
        assertThat(progress.toString(StandardCharsets.UTF_8).lines().filter(each -> each.contains(": pause ")))
                .hasSameSizeAs(STALLS)
                .as("a stall causes at most one election, and the allowance is another")
                .allMatch(each -> each.matches(".*, [012] elections.*"))
                .as("a client of a sound server with a timeout of five ticks stays connected")
                .noneMatch(each -> each.contains("disconnections at a sound server"));
        assertThat(progress.toString(StandardCharsets.UTF_8)).containsPattern("refused:.* smallest margin ");
        assumeTrue(KazooLocks.obstacle().isEmpty(), "the round ran without the locks of kazoo, which is missing");
    }
}
