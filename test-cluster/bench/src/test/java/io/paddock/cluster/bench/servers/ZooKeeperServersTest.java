package io.paddock.cluster.bench.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
final class ZooKeeperServersTest {

    /** Without the optimising compiler ZooKeeper is slower, and the ratios would flatter Paddock. */
    @Test
    void zooKeeperIsMeasuredWithTheJvmsDefaults() {
        try (ZooKeeperServers servers = new ZooKeeperServers(new ServerSetup(1, "300m", Map.of()))) {
            servers.start();

            String[] arguments = servers.process(0).info().arguments().orElseThrow();

            assertThat(Arrays.asList(arguments))
                    .contains("-Xmx300m")
                    .noneMatch(argument -> argument.matches("-XX:(Tiered|.Use\\w+GC).*"));
        }
    }
}
