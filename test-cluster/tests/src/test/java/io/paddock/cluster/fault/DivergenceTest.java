package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.store.Position;
import io.paddock.store.StoreSettings;
import io.paddock.store.WriteBehindStore;
import io.paddock.tree.Bytes;
import io.paddock.tree.StateDigest;
import io.paddock.tree.Znode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;

/** A server whose state differs from that of the others. */
final class DivergenceTest {
    private static final int SESSION_TIMEOUT_MS = 30_000;
    private static final String PATH = "/kept";
    private static final int NOT_STARTED = 1;

    @Test
    void aServerWhoseStateDiffersStopsServingWhileTheOthersContinue() throws Exception {
        assumeTrue(FaultTrial.settings().kind() == ServerKind.PADDOCK, "it changes Paddock's store");
        FaultTrial.run(FaultTrial.settings().embedded(), ensemble -> {
            try (OfficialClient client = OfficialClient.connect(ensemble.connectString(), SESSION_TIMEOUT_MS)) {
                client.zookeeper().create(PATH, bytes("right"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                FaultTrial.assertEqualDigests(ensemble);
            }
            ServerProcess wrong = ensemble.awaitLeader(FaultTrial.TIMEOUT);
            wrong.stop();
            writeWrongData(wrong.dataFolder().resolve("store-1"));

            wrong.start();
            // The wrong server may drop its clients at any time.
            ServerProcess right = ensemble.server(wrong.id() % 3 + 1);
            right.awaitServing(soon());
            write(right);

            Operator.awaitLog(wrong, 0, "this server is out of service: this server's state");
            soon().await(
                            "the wrong server to serve nobody, its log is " + wrong.log(),
                            () -> wrong.words().role().isEmpty());

            assertThat(logOf(wrong))
                    .contains(
                            "out of service: this server's state differs from that of the majority after log entry",
                            "server " + wrong.id() + ": term ");
            soon().await(
                            "the others to count it",
                            () -> ensemble.servers().stream().anyMatch(server -> mismatches(server) > 0));
            write(right);
            wrong.stop();
            wrong.start();
            assertThat(wrong.awaitExit(soon())).isEqualTo(NOT_STARTED);
            assertThat(logOf(wrong)).contains("Remove this server's data except myid");
        });
    }

    private static void write(ServerProcess server) throws Exception {
        try (OfficialClient client = OfficialClient.connect(server.connectString(), SESSION_TIMEOUT_MS)) {
            client.zookeeper().create("/new-", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        }
    }

    /** Changes the store as if this server had applied a different entry. */
    private static void writeWrongData(Path directory) {
        WriteBehindStore store = WriteBehindStore.open(directory, StoreSettings.DEFAULT, cause -> {});
        Position position = store.opened();
        Znode right = store.znode(PATH);
        Bytes data = Bytes.of(bytes("wrong"));
        Znode wrong = new Znode(right.stat(), right.acl(), StateDigest.ofData(data));
        store.publish(PATH, wrong, data);
        store.publishPosition(new Position(
                position.term(),
                position.index(),
                position.zxid(),
                position.timeMs(),
                position.digest() - StateDigest.ofZnode(PATH, right) + StateDigest.ofZnode(PATH, wrong),
                position.znodes(),
                position.dataBytes()));
        store.close();
    }

    private static long mismatches(ServerProcess server) {
        try {
            return Long.parseLong(server.words().monitor().getOrDefault("zk_digest_mismatches_count", "0"));
        } catch (IOException notNow) {
            return 0;
        }
    }

    private static String logOf(ServerProcess server) throws Exception {
        return Files.readString(server.log(), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
