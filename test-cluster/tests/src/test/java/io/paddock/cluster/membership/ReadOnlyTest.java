package io.paddock.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.EnsembleExtension;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.KindsUnderTest;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Bytes;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A server that has lost the majority serves read-only clients until it reconnects to the others. */
final class ReadOnlyTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int TIMEOUT_MS = 40_000;

    /** The session must outlive all tests here: a server that does not know a session cannot check its password. */
    private static final int OUTLIVING_MS = 600_000;

    private static final int NOT_READ_ONLY = -119;

    @RegisterExtension
    private static final EnsembleExtension RUNNING =
            new EnsembleExtension(EnsembleSettings.of(KindsUnderTest.first(), 3)
                    .withConfig("maxSessionTimeout", Integer.toString(OUTLIVING_MS))
                    .withConfig("localSessionsEnabled", "true")
                    .withJvmArgument("-Dreadonlymode.enabled=true"));

    private static OfficialClient before;
    private static HandshakeReply session;
    private static HandshakeReply holder;

    @BeforeAll
    static void connectBeforeTheQuorumIsLost() throws Exception {
        ServerProcess left = RUNNING.ensemble().server(1);
        before = OfficialClient.connect(left.connectString(), TIMEOUT_MS);
        before.zookeeper().create("/kept", bytes("kept"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        try (RawClient client = RawClient.openSession(left.address(), OUTLIVING_MS)) {
            session = client.session();
        }
        try (RawClient client = RawClient.openSession(left.address(), OUTLIVING_MS)) {
            Request lock = Requests.create(1, "/lock", "", CreateMode.EPHEMERAL.toFlag());
            assertThat(client.call(lock, Deadline.in(TIMEOUT)).error()).isZero();
            holder = client.session();
        }
    }

    @AfterAll
    static void closeClient() {
        before.close();
    }

    /** Kills the other servers, unless an earlier test has already killed them. */
    @BeforeEach
    void loseTheOthers() throws Exception {
        ServerProcess left = RUNNING.ensemble().server(1);
        for (ServerProcess server : RUNNING.ensemble().servers()) {
            if (server != left && server.isAlive()) {
                server.kill9();
            }
        }
        Deadline.in(TIMEOUT)
                .await(
                        left + " only reads, its log is " + left.log(),
                        () -> isro(left).equals("ro"));
    }

    private static String isro(ServerProcess server) {
        try {
            return server.words().answer("isro");
        } catch (IOException silent) {
            return "";
        }
    }

    @Test
    void aReadOnlyClientCanReadAndWritesOnlyWhenTheQuorumReturns() throws Exception {
        ServerProcess left = RUNNING.ensemble().server(1);
        List<KeeperState> states = new CopyOnWriteArrayList<>();

        ZooKeeper reader = new ZooKeeper(left.connectString(), TIMEOUT_MS, event -> states.add(event.getState()), true);
        try {
            Deadline.in(TIMEOUT)
                    .await("it is connected for reading", () -> states.contains(KeeperState.ConnectedReadOnly));
            assertThat(reader.getData("/kept", false, null)).isEqualTo(bytes("kept"));
            assertThat(reader.getChildren("/", false)).contains("kept", "zookeeper");
            assertThatThrownBy(() -> reader.create("/no", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                    .isInstanceOf(KeeperException.NotReadOnlyException.class);
            assertThatThrownBy(() -> reader.setData("/kept", null, -1))
                    .isInstanceOf(KeeperException.NotReadOnlyException.class);
            assertThatThrownBy(() -> reader.delete("/kept", -1))
                    .isInstanceOf(KeeperException.NotReadOnlyException.class);

            RUNNING.ensemble().server(2).start();
            Deadline.in(TIMEOUT).await("it is connected for writing", () -> states.contains(KeeperState.SyncConnected));

            reader.setData("/kept", bytes("kept"), -1);
            RUNNING.ensemble().server(3).start();
            Deadline.in(TIMEOUT)
                    .await(
                            "all serve again",
                            () -> RUNNING.ensemble().servers().stream()
                                    .allMatch(server -> isro(server).equals("rw")));
        } finally {
            reader.close();
        }
    }

    @Test
    void theHandshakeReportsReadOnlyAndWritesAndSyncAreRefusedInOrder() throws Exception {
        ServerProcess left = RUNNING.ensemble().server(1);

        try (RawClient client = RawClient.connect(left.address())) {
            Optional<HandshakeReply> reply = client.handshake(asking(Optional.of(true)), Deadline.in(TIMEOUT));
            List<Request> requests = List.of(
                    Requests.getData(1, "/kept"),
                    Requests.setData(2, "/kept", "x"),
                    Requests.sync(3, "/kept"),
                    Requests.getData(4, "/kept"));
            // ZooKeeper may send a refusal before the replies to earlier requests.
            boolean isAtOnce = KindsUnderTest.first() == ServerKind.PADDOCK;
            if (isAtOnce) {
                client.send(requests);
            }
            List<Integer> errors = new ArrayList<>();
            for (Request request : requests) {
                Received.Reply answer = isAtOnce
                        ? client.takeReply(request.xid(), Deadline.in(TIMEOUT))
                        : client.call(request, Deadline.in(TIMEOUT));
                errors.add(answer.error());
            }

            assertThat(reply).get().satisfies(it -> {
                assertThat(it.isAccepted()).isTrue();
                assertThat(it.readOnly()).contains(true);
            });
            assertThat(errors).containsExactly(0, NOT_READ_ONLY, NOT_READ_ONLY, 0);
        }
    }

    @Test
    void anExistingSessionKeepsReadingButOnlyWithItsPassword() throws Exception {
        ServerProcess left = RUNNING.ensemble().server(1);
        long id = session.sessionId();
        Optional<Boolean> readOnly = Optional.of(true);

        try (RawClient client = RawClient.connect(left.address())) {
            Handshake owner = new Handshake(0, TIMEOUT_MS, id, Optional.of(session.password()), readOnly);
            assertThat(client.handshake(owner, Deadline.in(TIMEOUT)))
                    .get()
                    .extracting(HandshakeReply::sessionId)
                    .isEqualTo(id);
            assertThat(client.call(Requests.getData(1, "/kept"), Deadline.in(TIMEOUT))
                            .error())
                    .isZero();
        }
        try (RawClient client = RawClient.connect(left.address())) {
            Bytes wrong = Bytes.copyOf(new byte[Handshake.PASSWORD_BYTES]);
            Handshake other = new Handshake(0, TIMEOUT_MS, id, Optional.of(wrong), readOnly);
            assertThat(client.handshake(other, Deadline.in(TIMEOUT)).filter(HandshakeReply::isAccepted))
                    .isEmpty();
        }
    }

    @Test
    void aSessionWithAnEphemeralStaysDisconnected() throws Exception {
        Handshake resumed =
                new Handshake(0, TIMEOUT_MS, holder.sessionId(), Optional.of(holder.password()), Optional.of(true));

        try (RawClient client = RawClient.connect(RUNNING.ensemble().server(1).address())) {
            assertThat(client.handshake(resumed, Deadline.in(TIMEOUT))).isEmpty();
        }
    }

    @Test
    void aClientWithoutTheReadOnlyFlagIsRefusedAlsoWithAnExistingSession() throws Exception {
        ServerProcess left = RUNNING.ensemble().server(1);

        for (Handshake refused : List.of(
                asking(Optional.of(false)),
                asking(Optional.empty()),
                new Handshake(
                        0, TIMEOUT_MS, session.sessionId(), Optional.of(session.password()), Optional.of(false)))) {
            try (RawClient client = RawClient.connect(left.address())) {
                assertThat(client.handshake(refused, Deadline.in(TIMEOUT))).isEmpty();
            }
        }
    }

    /** The session may have been created while this server was down, and may still be alive. */
    @Test
    void anUnknownSessionIsNotReportedAsExpired() throws Exception {
        ServerProcess left = RUNNING.ensemble().server(1);
        Handshake madeElsewhere = new Handshake(
                0, TIMEOUT_MS, session.sessionId() + 1000, Optional.of(session.password()), Optional.of(true));

        try (RawClient client = RawClient.connect(left.address())) {
            Optional<HandshakeReply> reply = client.handshake(madeElsewhere, Deadline.in(TIMEOUT));

            assertThat(reply.filter(answer -> !answer.isAccepted())).isEmpty();
        }
    }

    @Test
    void fourLetterCommandsReportTheReadOnlyMode() throws Exception {
        ServerProcess left = RUNNING.ensemble().server(1);

        assertThat(left.words().answer("srvr"))
                .contains("READ-ONLY mode; serving only read-only clients\n", "Mode: read-only\n");
        assertThat(left.words().monitor()).containsEntry("zk_server_state", "read-only");
    }

    private static Handshake asking(Optional<Boolean> readOnly) {
        return new Handshake(0, TIMEOUT_MS, 0, Optional.of(Bytes.copyOf(new byte[Handshake.PASSWORD_BYTES])), readOnly);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
