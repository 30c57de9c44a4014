package io.paddock.cluster.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.faults.SoakMain;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Repeats a round of {@code bin/soak} in which the TLS handshakes between starting servers once slowed each other down.
 * Each server must accept a write within 20 s: the default of 10 s, and as much again because five cold JVMs share the
 * cores. They leave none for other tests. {@code PeerChannelTest} counts the connections.
 *
 * <p>It runs after all other classes, so it cannot be in the module of {@code bin/soak}: this module's tests wait for that one.
 */
@Tag("timed")
@Tag("alone")
final class ColdTlsEnsembleTest {
    private static final String ROUND = "--home ../.. --seconds 1 --recovery 20 --seed 400010 --servers 4 --observers 1"
            + " --tls --linearizable --small-memory --waves 1 --pace 200 --faults kill-all --quick-start";

    @Test
    void fiveServersThatWereKilledAtOnceRecover() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);

        int status = SoakMain.run(List.of(ROUND.split(" ", -1)), out, out);

        String report = bytes.toString(StandardCharsets.UTF_8);
        System.out.println(report);
        assertThat(status).as(report).isZero();
        assertThat(report).contains(" operations in 1 rounds", "\nno violation\n");
    }
}
