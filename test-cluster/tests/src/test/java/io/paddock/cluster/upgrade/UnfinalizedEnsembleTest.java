package io.paddock.cluster.upgrade;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The previous release runs on the data of 0.3.0, and still writes its format. */
final class UnfinalizedEnsembleTest {
    @Test
    void aServerOfThisBuildExitsUntilTheEnsembleIsFinalized() throws Exception {
        Optional<ReleasedBuild> previous = Optional.of(ReleasedBuild.of(ReleasedBuild.PREVIOUS));
        StoredData data = new StoredData("0.3.0");
        try (LocalEnsemble ensemble = data.prepare(StoredData.SETTINGS.embedded())) {
            // This server starts first, so it finds nobody. Its log is too short for it to lead.
            ServerProcess upgraded = ensemble.server(3);
            upgraded.start();
            for (ServerProcess server : ensemble.servers().subList(0, 2)) {
                server.install(previous);
                server.start();
            }
            assertRefused(upgraded);

            Map<Path, Integer> files = filesOf(upgraded);
            Files.write(upgraded.log(), new byte[0]);
            upgraded.start();
            assertRefused(upgraded);
            assertThat(filesOf(upgraded)).isEqualTo(files);

            upgraded.install(previous);
            upgraded.start();
            ensemble.awaitServing();
            assertThat(upgraded.metrics()).containsEntry("zk_format", "5");
            new EmbeddedShell(ensemble.connectString(), StoredData.SUPER_USER).run("upgrade", "finalize");
            upgraded.kill9();
            upgraded.install(Optional.empty());
            upgraded.start();
            assertServes(upgraded, data);

            // Without data, the server passes through the older format while it catches up with a leader of 0.7.0.
            upgraded.stop();
            upgraded.wipe();
            upgraded.start();
            assertServes(upgraded, data);
        }
    }

    private static void assertServes(ServerProcess server, StoredData data) throws Exception {
        server.awaitServing(soon());
        try (OfficialClient client = StoredData.connect(server.connectString())) {
            assertThat(StoredData.treeOf(client.zookeeper())).containsExactlyElementsOf(data.lines("tree"));
        }
    }

    private static void assertRefused(ServerProcess server) throws InterruptedException {
        assertThat(server.awaitExit(soon())).isNotZero();
        assertThat(server.log()).content().contains("still writes format 5", "'upgrade finalize'");
    }

    /** Returns a hash of the content of each file. */
    private static Map<Path, Integer> filesOf(ServerProcess server) throws IOException {
        Map<Path, Integer> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(server.dataFolder())) {
            for (Path file : files.toList()) {
                hashes.put(file, Files.isDirectory(file) ? 0 : Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return hashes;
    }
}
