package io.paddock.cluster.bench.crowd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
final class CrowdTest {
    @Test
    void theSessionsOfADeadServerSpreadEvenly() {
        int[] counts = new int[5];

        IntStream.range(0, 100).forEach(session -> counts[CrowdMain.serverOf(session, 5, 1)]++);

        assertThat(counts).containsExactly(25, 0, 25, 25, 25);
    }

    @Test
    void aLowLimitOfFileDescriptorsRequiresMoreServers() {
        Crowd.requireDescriptors(50_000, 5, 20_000);

        assertThatThrownBy(() -> Crowd.requireDescriptors(50_000, 3, 20_000))
                .hasMessageContaining("the limit is 20000");
    }
}
