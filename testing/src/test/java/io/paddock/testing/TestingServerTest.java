package io.paddock.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;

class TestingServerTest {
    @Test
    void dataAndSessionsSurviveARestartAndCloseDeletesTheData() throws Exception {
        File folder;
        try (TestingServer server = new TestingServer();
                TestClient client = TestClient.of(server.getConnectString())) {
            folder = server.getTempDirectory();
            client.create("/a");
            long session = client.zookeeper().getSessionId();

            server.restart();
            client.await(KeeperState.SyncConnected);

            assertThat(client.zookeeper().exists("/a", false)).isNotNull();
            assertThat(client.zookeeper().getSessionId()).isEqualTo(session);
        }
        assertThat(folder).doesNotExist();
    }

    @Test
    void aSessionExpiresOnRequestAlsoInAProtectedTree() throws Exception {
        try (TestingServer server = new TestingServer();
                TestClient client = TestClient.of(server.getConnectString())) {
            client.zookeeper().create("/protected", null, Ids.READ_ACL_UNSAFE, CreateMode.EPHEMERAL);

            server.expireSession(client.zookeeper());

            client.await(KeeperState.Expired);
        }
    }

    @Test
    void anEnsembleKeepsServingAClientWhoseServerIsKilled() throws Exception {
        try (TestingCluster cluster = new TestingCluster(3)) {
            cluster.start();
            try (TestClient client = TestClient.of(cluster.getConnectString())) {
                InstanceSpec server = cluster.findConnectionInstance(client.zookeeper());

                assertThat(cluster.killServer(server)).isTrue();
                client.await(KeeperState.SyncConnected);
                client.create("/a");

                assertThat(cluster.findConnectionInstance(client.zookeeper())).isNotEqualTo(server);
                assertThat(cluster.restartServer(server)).isTrue();
            }
        }
    }
}
