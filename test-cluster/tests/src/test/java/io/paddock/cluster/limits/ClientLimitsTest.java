package io.paddock.cluster.limits;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.wire.WireWriter;
import io.paddock.cluster.wire.Xid;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shell's limit and sessions on three servers whose tree is open, so that every client is an operator. */
final class ClientLimitsTest {
    private static final int TIMEOUT_MS = 30_000;
    private static final String SUPER = "super:pw";

    private static LocalEnsemble ensemble;

    @BeforeAll
    static void start() throws Exception {
        ensemble = LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .embedded()
                .withSteadyLeader()
                .withConfig("audit.enable", "true")
                .withConfig("maxClientCnxns", "0")
                .withConfig("minSessionTimeout", "4000")
                .withConfig("maxSessionTimeout", "120000")
                .withConfig(
                        "DigestAuthenticationProvider.superDigest",
                        DigestAuthenticationProvider.generateDigest(SUPER)));
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(ensemble).ifPresent(LocalEnsemble::close);
    }

    @AfterEach
    void removeLimits() throws InterruptedException {
        shell(1, "limit")
                .lines()
                .skip(1)
                .filter(line -> line.startsWith(" "))
                .forEach(line -> shell(1, "limit remove " + line.replaceFirst(".* ", "")));
        awaitLimits(false);
    }

    private static Deadline soon() {
        return Deadline.in(Duration.ofMinutes(1));
    }

    private static String shell(int server, String line) {
        return shellAs(SUPER, server, line, status -> status == 0);
    }

    private static String shellAs(String login, int server, String line, Predicate<Integer> isExpected) {
        return new EmbeddedShell(ensemble.server(server).connectString(), login)
                .run(isExpected, ("--connect-timeout 60000 " + line).split(" ", -1));
    }

    private static void awaitLimits(boolean areExpected) throws InterruptedException {
        for (ServerProcess server : ensemble.servers()) {
            soon().await(
                            "the limits in the health of " + server,
                            () -> shell(server.id(), "get /zookeeper/paddock/health")
                                            .contains("\tlimited\t")
                                    == areExpected);
        }
    }

    private static RawClient logIn(int server, String user, int timeoutMs) throws Exception {
        return logIn(ensemble.server(server), user, timeoutMs);
    }

    private static RawClient logIn(ServerProcess server, String user, int timeoutMs) throws Exception {
        RawClient client = RawClient.openSession(server.address(), timeoutMs);
        client.call(
                new Request(
                        Xid.AUTH,
                        OpCode.AUTH,
                        new WireWriter()
                                .int32(0)
                                .text("digest")
                                .text(user + ":pw")
                                .toBytes()),
                soon());
        return client;
    }

    private static boolean isServed(int server, String user) throws Exception {
        try (RawClient client = logIn(server, user, 4000)) {
            client.send(Requests.exists(1, "/"));
            return client.take(soon()) instanceof Received.Reply;
        }
    }

    @Test
    void slowedConnectionsShareTheRate() throws Exception {
        shell(1, "limit slow digest:slow --rate 20");
        awaitLimits(true);
        List<Request> requests = IntStream.rangeClosed(1, 60)
                .mapToObj(xid -> xid % 2 == 0 ? Requests.setData(xid, "/", "") : Requests.exists(xid, "/"))
                .toList();
        long beginNanos = System.nanoTime();
        try (RawClient one = logIn(2, "slow", 120_000);
                RawClient other = logIn(2, "slow", 120_000)) {
            other.send(requests);
            one.send(requests);

            for (Request request : requests) {
                assertThat(one.takeReply(request.xid(), soon()).error()).isZero();
                assertThat(other.takeReply(request.xid(), soon()).error()).isZero();
            }
            assertThat(Duration.ofNanos(System.nanoTime() - beginNanos)).isGreaterThan(Duration.ofMillis(5800));
        }
        assertThat(Files.readString(ensemble.server(1).log()))
                .contains("operation=limit\targument=rate=20 digest:slow\trights=super");
    }

    @Test
    void aBacklogOfLargeAndSmallRequestsIsAnsweredOnceTheLimitExpires() throws Exception {
        try (RawClient client = logIn(1, "brief", TIMEOUT_MS)) {
            shell(1, "limit slow digest:brief --rate 1 --for 2s");

            client.send(IntStream.rangeClosed(1, 500)
                    .mapToObj(xid -> Requests.setData(xid, "/", "v".repeat(xid < 4 ? 200_000 : 1)))
                    .toList());

            assertThat(client.takeReply(500, soon()).error()).isZero();
            assertThat(shell(1, "limit")).isEqualTo("No client is limited\n");
        }
    }

    @Test
    void aClientThatDoesNotPingWhileItWaitsGetsAllReplies() throws Exception {
        shell(1, "limit slow digest:quiet --rate 5");
        awaitLimits(true);
        try (RawClient client = logIn(2, "quiet", 10_000)) {
            assertThat(client.callAll(IntStream.rangeClosed(1, 300)
                            .mapToObj(xid -> Requests.exists(xid, "/"))
                            .toList()))
                    .hasSize(300)
                    .allMatch(reply -> reply.error() == 0);
        }
    }

    @Test
    void aBacklogKeepsTheSessionOfAPingingClientButNotThatOfAHungOne() throws Exception {
        shell(1, "limit slow digest:late --rate 5");
        awaitLimits(true);
        try (OfficialClient observer = OfficialClient.connect(ensemble.connectString(), TIMEOUT_MS);
                OfficialClient alive = OfficialClient.connect(ensemble.connectString(), 9000);
                RawClient hung = logIn(2, "late", 12_000)) {
            alive.zookeeper().create("/alive", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            alive.zookeeper().addAuthInfo("digest", "late:pw".getBytes(UTF_8));
            String path = "/" + "p".repeat(200);
            IntStream.range(0, 2000)
                    .forEach(i -> alive.zookeeper().exists(path, false, (code, name, context, stat) -> {}, null));
            hung.call(Requests.create(1, "/hung", "", 1), soon());
            CountDownLatch gone = deletionOf("/hung", observer);

            hung.send(IntStream.range(2, 2000)
                    .mapToObj(xid -> Requests.exists(xid, path))
                    .toList());

            assertThat(gone.await(1, TimeUnit.MINUTES)).isTrue();
            assertThat(observer.zookeeper().exists("/alive", false)).isNotNull();
            shell(1, "limit remove digest:late");
        }
    }

    @Test
    void largeRequestsThatWaitForMemoryAreNoSignsOfLife() throws Exception {
        shell(1, "limit slow digest:bulky --rate 1");
        awaitLimits(true);
        try (OfficialClient observer = OfficialClient.connect(ensemble.connectString(), TIMEOUT_MS);
                RawClient hung = logIn(2, "bulky", 20_000)) {
            hung.call(Requests.create(1, "/bulky", "", 1), soon());
            CountDownLatch gone = deletionOf("/bulky", observer);

            hung.send(IntStream.range(2, 400)
                    .mapToObj(xid -> Requests.setData(xid, "/absent", "v".repeat(40_000)))
                    .toList());

            assertThat(gone.await(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    @Test
    void aBacklogThatExhaustsTheMemoryDoesNotKeepTheSessionOfAHungClient() throws Exception {
        try (LocalEnsemble small = LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 1)
                        .embedded()
                        .withConfig("paddock.clientBytesMax", "1048576"));
                OfficialClient observer = OfficialClient.connect(small.connectString(), TIMEOUT_MS)) {
            new EmbeddedShell(small.connectString(), "").run("-c", "limit slow digest:late --rate 5");
            try (RawClient hung = logIn(small.server(1), "late", 12_000)) {
                hung.call(Requests.create(1, "/hung", "", 1), soon());
                CountDownLatch gone = deletionOf("/hung", observer);

                try {
                    hung.send(IntStream.range(2, 6000)
                            .mapToObj(xid -> Requests.exists(xid, "/" + "p".repeat(200)))
                            .toList());
                } catch (SocketException closed) {
                    // The server may close the connection before the last request is sent.
                }

                assertThat(gone.await(1, TimeUnit.MINUTES)).isTrue();
            }
        }
    }

    @Test
    void aStoreThatIsBehindDelaysWritersButNeitherReadersNorSlowedClients() throws Exception {
        try (LocalEnsemble behind = LocalEnsemble.start(
                EnsembleSettings.of(ServerKind.PADDOCK, 1).withJvmArgument("-Dio.paddock.addedBacklogMib=600"))) {
            ServerProcess server = behind.server(1);
            new EmbeddedShell(behind.connectString(), "").run("-c", "limit slow digest:shop --rate 100");
            List<Request> writes = IntStream.range(1, 4)
                    .mapToObj(xid -> Requests.setData(xid, "/", "x".repeat(50_000)))
                    .toList();
            try (RawClient free = logIn(server, "free", TIMEOUT_MS);
                    RawClient slowed = logIn(server, "shop", TIMEOUT_MS)) {
                long before = writersDelayed(server);
                Deadline deadline = soon();
                while (writersDelayed(server) == before && !deadline.hasPassed()) {
                    assertThat(free.callAll(writes)).allMatch(reply -> reply.error() == 0);
                }
                free.call(Requests.getData(4, "/"), soon());
                long delayed = writersDelayed(server);

                assertThat(slowed.callAll(writes)).allMatch(reply -> reply.error() == 0);
                free.call(Requests.exists(5, "/" + "p".repeat(1000)), soon());

                assertThat(writersDelayed(server)).isEqualTo(delayed).isGreaterThan(before);
            }
        }
    }

    private static long writersDelayed(ServerProcess server) throws IOException {
        return Long.parseLong(server.words().monitor().getOrDefault("zk_writers_delayed", "0"));
    }

    @Test
    void aBlockedClientLosesItsLockAlthoughItKeepsReconnecting() throws Exception {
        try (OfficialClient observer = OfficialClient.connect(ensemble.connectString(), TIMEOUT_MS);
                OfficialClient holder =
                        OfficialClient.connect(ensemble.server(1).connectString(), 8000)) {
            holder.zookeeper().addAuthInfo("digest", "holder:pw".getBytes(UTF_8));
            holder.zookeeper().create("/held", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            CountDownLatch gone = deletionOf("/held", observer);

            shell(1, "limit block digest:holder");

            assertThat(gone.await(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    private static CountDownLatch deletionOf(String path, OfficialClient observer) throws Exception {
        CountDownLatch gone = new CountDownLatch(1);
        observer.zookeeper().sync(path);
        observer.zookeeper()
                .getData(
                        path,
                        event -> {
                            if (path.equals(event.getPath())) {
                                gone.countDown();
                            }
                        },
                        null);
        return gone;
    }

    @Test
    void aBlockClosesIdleConnectionsAndSurvivesARestart() throws Exception {
        int follower = ensemble.awaitRole("follower", Duration.ofMinutes(1)).id();
        try (RawClient idle = logIn(follower % 3 + 1, "bad", 120_000)) {
            shell(follower, "limit block digest:bad");

            assertThat(idle.take(soon())).isInstanceOf(Received.End.class);
        }
        ensemble.server(follower).stop();
        ensemble.server(follower).start();
        ensemble.awaitServing();

        assertThat(isServed(follower, "bad")).isFalse();
        assertThat(isServed(follower, "good")).isTrue();
    }

    @Test
    void onlyAnExemptOperatorCanBlockItsOwnAddress() throws Exception {
        assertThat(shellAs("ann:pw", 1, "limit block 127.0.0.0/8", status -> status == 1))
                .contains("would block you too");

        shell(1, "limit block 127.0.0.0/8");
        awaitLimits(true);

        assertThat(isServed(3, "ann")).isFalse();
        assertThat(shell(3, "limit remove 127.0.0.0/8")).isEqualTo("No client is limited\n");
    }

    @Test
    void limitsThatAreSetAtOnceOnDifferentServersAreAllKept() throws Exception {
        try (RawClient one = logIn(1, "super", TIMEOUT_MS);
                RawClient other = logIn(2, "super", TIMEOUT_MS)) {
            for (int xid = 1; xid <= 3; xid++) {
                one.send(Requests.setData(xid, "/zookeeper/paddock/limit", "rate=1 sasl:a" + xid));
                other.send(Requests.setData(xid, "/zookeeper/paddock/limit", "rate=1 sasl:b" + xid));
            }
            one.takeReply(3, soon());
            other.takeReply(3, soon());
        }

        assertThat(shell(3, "limit")).containsSubsequence("a1", "a2", "a3", "b1", "b2", "b3");
    }

    @Test
    void limitsStayProtectedAndChangeableAfterTheSuperUserHasSetAllAcls() {
        shell(1, "limit block digest:earlier");

        shell(1, "setAcl -R /zookeeper/paddock world:anyone:cdrwa");

        shellAs("ann:pw", 1, "set /zookeeper/paddock/client-limits none", status -> status == 4);
        assertThat(shell(1, "limit block digest:later")).contains("digest:earlier", "digest:later");
        shell(1, "limit remove digest:earlier");
        shell(1, "limit remove digest:later");
        assertThat(shell(1, "ls /zookeeper")).doesNotContain("paddock");
    }

    @Test
    void aRestoreBringsBackTheLimitsOfItsBackup(@TempDir Path directory) throws Exception {
        Path backup = directory.resolve("backup");
        shell(1, "limit block digest:earlier");
        shellAs("ann:pw", 1, "snapshot save " + backup, status -> status == 0);
        shell(1, "limit block digest:later");
        shell(1, "limit remove digest:earlier");

        shellAs("ann:pw", 1, "snapshot restore --yes " + backup, status -> status == 0);

        assertThat(shell(2, "limit")).contains("digest:earlier").doesNotContain("digest:later");
        assertThat(isServed(2, "earlier")).isFalse();
        assertThat(isServed(2, "later")).isTrue();
    }

    @Test
    void sessionsOfAnotherServerAreListedWithTheLongestUsers() throws Exception {
        List<RawClient> clients = new ArrayList<>();
        try {
            while (clients.size() < 110) {
                clients.add(logIn(2, "many" + "€".repeat(400), 120_000));
            }

            assertThat(shell(1, "sessions digest:many")
                            .lines()
                            .filter(line -> line.matches("0x\\w+ +2 .* 127.0.0.1 +\\d+  digest:many€+…")))
                    .hasSameSizeAs(clients);
        } finally {
            for (RawClient client : clients) {
                client.close();
            }
        }
    }

    @Test
    void setquotaRejectsAHardLimitThatTheServersDoNotEnforce() {
        shell(1, "create /quota");

        assertThat(shellAs("ann:pw", 1, "setquota -N 5 /quota", status -> status == 1))
                .contains("enforce no hard limit", "enforceQuota=true");
        assertThat(shell(1, "setquota -n 5 /quota")).contains("rejects no writes");
    }
}
