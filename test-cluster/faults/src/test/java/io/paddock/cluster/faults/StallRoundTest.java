package io.paddock.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.faults.kernel.Namespaces;
import io.paddock.cluster.faults.locks.KazooLocks;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs {@code bin/soak --stalls}. Other tests share the machine, so the tick is long and only progress counts. */
final class StallRoundTest {
    private static final List<String> STALLS = List.of(
            "volume:leader:stop:small:alone:brief",
            "peer-port:leader:stop:idle:alone:brief",
            "inbound:leader:stop:idle:alone:brief",
            "refused:leader:stop:idle:alone:long",
            "thread=StateMachineUpdater:follower:stop:idle:alone:brief",
            "thread:stop:small:alone:brief",
            "name-server:leader:stop:idle:death:brief");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream progress = new ByteArrayOutputStream();

    @Test
    void soundServersKeepServingAndNoLockHasTwoHoldersWhileOneServerIsHalfAlive() {
        assumeTrue(Namespaces.obstacle().isEmpty(), "stalls need root");
        String line = "--home ../.. --seconds 1 --servers 3 --quick-start --pace 200 --recovery 300 --tick-time 4000"
                + " --pause-limit 120000 --seed " + Long.getLong("paddock.seed", 1) + " --waves " + STALLS.size()
                + " --stalls " + String.join(",", STALLS);

        int status = SoakMain.run(
                List.of(line.split(" ", -1)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(progress, true, StandardCharsets.UTF_8));

        assertThat(status).as("%s%n%s", progress, out).isZero();
        assertThat(progress.toString(StandardCharsets.UTF_8).lines().filter(each -> each.contains(": pause ")))
                .hasSameSizeAs(STALLS);
        assertThat(progress.toString(StandardCharsets.UTF_8)).containsPattern("refused:.* smallest margin ");
        assumeTrue(KazooLocks.obstacle().isEmpty(), "the round ran without the locks of kazoo, which is missing");
    }
}
