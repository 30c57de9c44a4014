package io.paddock.cluster.access;

import static io.paddock.cluster.access.GuardedServer.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.paddock.acl.DigestIds;
import io.paddock.cluster.auth.StateRecordingClient;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.wire.SlowReadingClient;
import io.paddock.command.EnsembleFormat;
import io.paddock.path.ZnodePath;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The commands for tenants with real clients, on three servers that have no file with rules. */
final class TenantsTest {
    private static final int SHORT_MS = 4_000;
    private static final int LONG_MS = 40_000;
    private static final int EPHEMERAL = 1;
    private static final int HTTP_PORT = FreePorts.next();
    private static final String OPERATOR = "ops:password";

    @TempDir
    static Path directory;

    private static LocalEnsemble ensemble;

    @BeforeAll
    static void start() throws Exception {
        ensemble = LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .embedded()
                .withSteadyLeader()
                .withConfig("maxClientCnxns", "0")
                .withConfig("minSessionTimeout", String.valueOf(SHORT_MS))
                .withConfig("paddock.operators", "digest:" + idOf(OPERATOR)));
        Files.writeString(
                ensemble.server(1).config(),
                "\nadmin.enableServer=true\nadmin.serverAddress=127.0.0.1\npaddock.httpApi=true\nadmin.serverPort="
                        + HTTP_PORT + "\n",
                StandardOpenOption.APPEND);
        for (ServerProcess server : ensemble.servers()) {
            server.start();
        }
        ensemble.awaitServing();
        soon().await(
                        "the newest format",
                        () -> operator("get", "/zookeeper/paddock").contains("format=" + EnsembleFormat.CURRENT));
        assertThat(refusal("tenant", "add", "early")).contains("access mode enforce");
        operator("access", "mode", "enforce", "--yes");
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(ensemble).ifPresent(LocalEnsemble::close);
    }

    private static String idOf(String login) {
        return DigestIds.idOf(login, DigestIds.DEFAULT_ALGORITHM);
    }

    private static EmbeddedShell shell(String login) {
        return new EmbeddedShell(ensemble.server(1).connectString(), login);
    }

    private static String operator(String... words) {
        return shell(OPERATOR).run(words);
    }

    private static String refusal(String... words) {
        return shell(OPERATOR).run(status -> status != 0, words);
    }

    /** Runs {@code tenant ACTION NAME ...}, and returns the login with the password that it prints. */
    private static String loginOf(String line) {
        String[] words = ("tenant " + line).split(" ", -1);
        return words[2] + ":" + operator(words).replaceFirst("(?s).*\npassword +(\\w+)\n.*", "$1");
    }

    private static StateRecordingClient connect(String servers, String login) throws Exception {
        StateRecordingClient client = new StateRecordingClient(servers, LONG_MS, new ZKClientConfig());
        client.zookeeper().addAuthInfo("digest", login.getBytes(UTF_8));
        return client.await(KeeperState.SyncConnected, soon());
    }

    private static RawClient logIn(int server, String login, int timeoutMs) throws Exception {
        RawClient client = RawClient.openSession(ensemble.server(server).address(), timeoutMs);
        client.call(Requests.authenticate(login), soon());
        return client;
    }

    private static List<Code> readsAtAllServers(String login, String path) throws Exception {
        List<Code> codes = new ArrayList<>();
        for (ServerProcess server : ensemble.servers()) {
            try (RawClient client = logIn(server.id(), login, SHORT_MS)) {
                codes.add(
                        Code.get(client.call(Requests.getData(1, path), soon()).error()));
            }
        }
        return codes;
    }

    private static HttpResponse<String> http(String login, String line, String json) throws Exception {
        String[] parts = line.split(" ", 2);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + HTTP_PORT + parts[1]))
                .method(parts[0], HttpRequest.BodyPublishers.ofString(json))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)))
                .timeout(Duration.ofMinutes(1));
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    @Test
    void oneCommandGivesATenantItsRootItsLoginAndItsLimits() throws Exception {
        String login = loginOf("add shop --root /apps/shop --nodes 3 --bytes 2k --rate 500 --grant /config/shop*:r");
        loginOf("add billing --root /apps/billing");
        operator("create", "/config");
        EmbeddedShell shop = shell(login);

        shop.run("create", "/apps/shop/a", "1");
        assertThat(shop.run(status -> status != 0, "create", "/apps/shop/" + "n".repeat(2000)))
                .contains("Quota has exceeded");
        assertThat(shop.run("ls", "-R", "/"))
                .contains("/apps/shop/a\n", "/config\n")
                .doesNotContain("billing");
        assertThat(readsAtAllServers(login, "/apps/billing")).containsOnly(Code.NOAUTH);
        assertThat(readsAtAllServers(login, "/config/shop,dev")).containsOnly(Code.NONODE);
        assertThat(operator("tenant", "list"))
                .containsPattern("shop +/apps/shop +2 of 3 +223 B of 2.0 kB +500 +digest:shop");
        assertThat(operator("tenant", "set", "shop", "--nodes", "none", "--grant", "/config/shop*:none"))
                .contains("znodes       2\n", "grant        /apps/shop:cdrwa\n")
                .doesNotContain("/config");
        assertThat(operator("log", "/zookeeper/paddock/rules/tenant-shop"))
                .containsPattern("create .*ops")
                .containsPattern("set .*ops");
        assertThat(operator("ls", "-R", "/zookeeper/paddock")).doesNotContain("rules");
        assertThat(ensemble.server(1).metrics()).containsKey("zk_cnt_apps%2Fshop_write_per_namespace");
        assertThat(ensemble.server(1).words().answer("wchp")).contains("the access rules hide paths");
        assertThat(Files.readString(ensemble.server(1).log()))
                .doesNotContain(
                        login.substring(5),
                        HexFormat.of().formatHex(login.substring(5).getBytes(UTF_8)));
    }

    @Test
    void aHurriedOperatorChangesNothing() throws Exception {
        loginOf("add first --root /hurry/first");
        operator(
                "-c",
                "create /hurry/old; create /hurry/old/a; create /hurry/old/b; create /hurry/owned x digest:"
                        + idOf("owned:theirs") + ":cdrwa");

        assertThat(refusal("tenant", "add", "first")).contains("exists");
        assertThat(refusal("tenant", "add", "wide", "--root", "/hurry")).contains("overlaps /hurry/first");
        assertThat(refusal("tenant", "add", "all", "--root", "/")).contains("neither /");
        assertThat(refusal("tenant", "add", "unset", "--root", "")).contains("begins with a slash");
        assertThat(refusal("tenant", "add", "ops")).contains("the name of an operator");
        assertThat(refusal("tenant", "add", "old", "--root", "/hurry/old", "--nodes", "2"))
                .contains("already has 3 nodes");
        assertThat(refusal("tenant", "add", "owned", "--root", "/hurry/owned")).contains("--keep-password");
        assertThat(refusal("tenant", "remove", "first")).contains("--yes");
        assertThat(refusal("tenant", "rotate", "frist")).contains("There is no tenant frist");
        assertThat(refusal("acl", "replace", "/hurry", "digest:first", "digest:" + idOf("first:new"), "--yes"))
                .contains("tenant rotate first");
        assertThat(operator("ls", "/zookeeper/quota/hurry")).isEqualTo("[first]\n");

        operator("tenant", "add", "owned", "--root", "/hurry/owned", "--keep-password");
        assertThat(readsAtAllServers("owned:theirs", "/hurry/owned")).containsOnly(Code.OK);
    }

    @Test
    void aPasswordIsRotatedUnderLoadWithoutAFailedRequest() throws Exception {
        String old = loginOf("add busy");
        Writer before = new Writer(connect(ensemble.server(2).connectString(), old));
        before.awaitRounds();

        String next = loginOf("rotate busy");
        Writer after = new Writer(connect(ensemble.server(3).connectString(), next));
        after.awaitRounds();
        before.awaitRounds();
        assertThat(operator("tenant", "show", "busy"))
                .contains("connections  2, 1 of them with only the old password", "127.0.0.1");
        assertThat(refusal("tenant", "rotate", "busy", "--finish"))
                .contains("still in use on 1 connection from 127.0.0.1");
        assertThat(refusal("tenant", "rotate", "busy")).contains("not finished");
        before.stop();
        soon().await(
                        "the end of the old client",
                        () -> operator("tenant", "show", "busy").contains(" 0 of them"));
        operator("tenant", "rotate", "busy", "--finish");
        after.awaitRounds();
        after.stop();

        assertThat(readsAtAllServers(old, "/busy/n0000000000")).containsOnly(Code.NOAUTH);
        assertThat(readsAtAllServers(next, "/busy/n0000000000")).containsOnly(Code.OK);
    }

    /** Creates znodes that only its own password may use, as Dubbo does, and reads those of the other writers. */
    private static final class Writer {
        private final AtomicBoolean isStopped = new AtomicBoolean();
        private final AtomicInteger rounds = new AtomicInteger();
        private final FutureTask<Integer> work;

        Writer(StateRecordingClient client) {
            work = new FutureTask<>(() -> {
                try (client) {
                    for (; !isStopped.get(); rounds.incrementAndGet()) {
                        ZooKeeper zooKeeper = client.zookeeper();
                        String own = zooKeeper.create(
                                "/busy/n", new byte[1], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT_SEQUENTIAL);
                        int previous = Math.max(0, Integer.parseInt(own.substring("/busy/n".length())) - 1);
                        zooKeeper.setData(
                                ZnodePath.withSuffix("/busy/n", previous),
                                zooKeeper.getData("/busy/n0000000000", false, null),
                                -1);
                    }
                }
                return rounds.get();
            });
            Thread.ofPlatform().daemon().start(work);
        }

        void awaitRounds() throws InterruptedException {
            int wanted = rounds.get() + 20;
            soon().await("more writes", () -> rounds.get() >= wanted || work.isDone());
        }

        void stop() throws Exception {
            isStopped.set(true);
            assertThat(work.get()).isPositive();
        }
    }

    @Test
    void aLeakedPasswordGetsNothingAfterOneCommandAndItsLockIsFreed() throws Exception {
        String leaked = loginOf("add leaky");
        try (RawClient thief = logIn(2, leaked, SHORT_MS)) {
            thief.call(Requests.create(1, "/leaky/lock", "", EPHEMERAL), soon());

            String next = loginOf("rotate leaky --now");

            assertThat(readsAtAllServers(leaked, "/leaky")).containsOnly(Code.NOAUTH);
            assertThat(http(leaked, "GET /v1/znodes/leaky", "").statusCode()).isEqualTo(401);
            awaitExpiryDespiteResumptions(thief.session(), leaked);
            assertThat(shell(next).run("ls", "/leaky")).isEqualTo("[]\n");
        }
    }

    @Test
    void aClientThatKeepsAnotherGrantCannotKeepALockThatItHasLost() throws Exception {
        operator("create", "/locks");
        String login = loginOf("add former --grant /locks:cdr");
        try (RawClient holder = logIn(3, login, SHORT_MS)) {
            holder.call(Requests.create(1, "/locks/held", "", EPHEMERAL), soon());

            operator("tenant", "set", "former", "--grant", "/locks:r");

            awaitExpiryDespiteResumptions(holder.session(), login);
            assertThat(shell(login).run("ls", "/locks")).isEqualTo("[]\n");
        }
    }

    private static void awaitExpiryDespiteResumptions(HandshakeReply session, String login)
            throws InterruptedException {
        AtomicInteger visits = new AtomicInteger();
        soon().await("the expiry", () -> {
            try (RawClient client = RawClient.connect(
                    ensemble.server(1 + visits.getAndIncrement() % 3).address())) {
                Optional<HandshakeReply> reply = client.handshake(Handshake.forSession(session, SHORT_MS, 0), soon());
                if (reply.filter(HandshakeReply::isAccepted).isPresent()) {
                    client.call(Requests.authenticate(login), soon());
                }
                return reply.filter(answer -> !answer.isAccepted()).isPresent();
            } catch (IOException barred) {
                return false;
            }
        });
    }

    @Test
    void aRemovalLeavesOnlyTheDataAndDeletesThatIfToldTo() throws Exception {
        String login = loginOf("add gone --root /old/gone --rate 100000");
        operator("limit", "slow", "digest:gone", "--rate", "100000");
        try (StateRecordingClient client = connect(ensemble.connectString(), login)) {
            client.zookeeper().create("/old/gone/wide", new byte[0], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            for (int part = 0; part < 11; part++) {
                client.zookeeper()
                        .multi(Collections.nCopies(
                                1000,
                                Op.create(
                                        "/old/gone/wide/n",
                                        new byte[0],
                                        Ids.OPEN_ACL_UNSAFE,
                                        CreateMode.PERSISTENT_SEQUENTIAL)));
            }
        }
        try (RawClient idle = logIn(2, login, SHORT_MS)) {
            idle.call(Requests.getData(1, "/old/gone"), soon());

            operator("tenant", "remove", "gone", "--yes");

            awaitExpiryDespiteResumptions(idle.session(), login);
        }
        assertThat(operator("-c", "tenant list; limit; ls /zookeeper/quota; access digest:gone"))
                .doesNotContain("old", "/gone", "100000  ");
        assertThat(operator("ls", "/old/gone")).isEqualTo("[wide]\n");
        operator("tenant", "remove", "gone", "--delete-data", "--yes");
        assertThat(operator("ls", "/old")).isEqualTo("[]\n");
    }

    @Test
    void aNameWithAnotherLoginDoesNotReviveTheFirstOne() throws Exception {
        String first = loginOf("add renamed");
        operator("tenant", "remove", "renamed", "--yes");
        operator("tenant", "add", "renamed", "--sasl", "renamed");
        operator("create", "/renamed/old", "", "digest:" + idOf(first) + ":cdrwa");
        String other = loginOf("add neighbour --grant /renamed:r");

        try (RawClient client = logIn(2, other, SHORT_MS)) {
            client.call(Requests.authenticate(first), soon());
            assertThat(client.call(Requests.getData(1, "/renamed/old"), soon()).error())
                    .isEqualTo(Code.NOAUTH.intValue());
        }
        assertThat(operator("tenant", "list")).doesNotContain("~");
    }

    @Test
    void aReadThatHasWaitedMeetsTheNewestRules() throws Exception {
        int largeReads = 60;
        operator("create", "/shared", "old");
        String login = loginOf("add slow --grant /shared:r");
        List<Request> requests = new ArrayList<>(
                List.of(Requests.authenticate(login), Requests.create(1, "/slow/large", "x".repeat(1_000_000), 0)));
        requests.addAll(Collections.nCopies(largeReads, Requests.getData(2, "/slow/large")));
        requests.add(Requests.getData(3, "/shared"));
        try (SlowReadingClient client =
                SlowReadingClient.open(ensemble.server(1).address(), Handshake.forNewSession(LONG_MS))) {
            client.send(requests);
            assertThat(List.of(client.read(), client.read(), client.read())).allMatch(reply -> reply.error() == 0);

            operator("tenant", "set", "slow", "--grant", "/shared:none");

            for (int read = 1; read < largeReads; read++) {
                assertThat(client.read().error()).isZero();
            }
            assertThat(client.read().error()).isEqualTo(Code.NOAUTH.intValue());
        }
    }

    @Test
    void aNewTenantSeesNoValueThatWasDeletedBeforeItsGrant() throws Exception {
        operator("-c", "create /reused; create /reused/card planted");
        String since = new ObjectMapper()
                .readTree(http(OPERATOR, "GET /v1/znodes/reused", "").body())
                .at("/stat/czxid")
                .asString();
        operator("delete", "/reused/card");
        String login = loginOf("add reused");

        assertThat(http(login, "GET /v1/changes/reused?since=" + since, "").body())
                .contains("older than your grant");
        assertThat(http(login, "GET /v1/revisions/reused/card", "").body()).doesNotContain("deleted");
        assertThat(shell(login).run("get", "/zookeeper/paddock/changes/" + since + "/reused"))
                .startsWith("lost=true");
    }

    @Test
    void theReportAndAccessKnowAclsToo() throws Exception {
        String login = loginOf("add consumer");
        operator("create", "/consumer/providers", "", "digest:" + idOf("provider:password") + ":cdrwa");

        try (StateRecordingClient client = connect(ensemble.connectString(), login)) {
            assertThatExceptionOfType(KeeperException.NoAuthException.class)
                    .isThrownBy(() -> client.zookeeper().getChildren("/consumer/providers", false));
        }

        assertThat(operator("access", "denials"))
                .containsPattern("digest:consumer \\(by an ACL\\) +/consumer/providers +r +1");
        assertThat(operator("access", "digest:consumer", "/consumer/providers"))
                .contains("is granted cdrwa", "But the ACL of that znode does not permit cdrwa");
        assertThat(shell(OPERATOR).run(status -> true, "acl", "find", "/consumer", "digest:consumer"))
                .contains("grants cdrwa on /consumer");
    }

    @Test
    void theHttpApiHasTheSameCommands() throws Exception {
        HttpResponse<String> added =
                http(OPERATOR, "POST /v1/tenants/web", "{\"nodesMax\":null,\"rate\":1000,\"grants\":[\"/pub:r\"]}");
        assertThat(added.statusCode()).as(added.body()).isEqualTo(201);
        String first = "web:"
                + new ObjectMapper().readTree(added.body()).get("password").asString();

        assertThat(http(first, "GET /v1/znodes/?children=names", "").body())
                .contains("\"web\"")
                .doesNotContain("apps");
        assertThat(http(first, "GET /v1/search/?name=e", "").body())
                .contains("/web")
                .doesNotContain("leaky", "reused");
        assertThat(http(first, "GET /v1/tenants", "").statusCode()).isEqualTo(403);
        assertThat(http(OPERATOR, "POST /v1/tenants/web", "{}").statusCode()).isEqualTo(409);
        assertThat(http(OPERATOR, "PUT /v1/tenants/web", "{\"bytesMax\":5000}").statusCode())
                .isEqualTo(204);
        assertThat(http(OPERATOR, "POST /v1/rotations/web", "{\"password\":\" chosen \"}")
                        .statusCode())
                .isEqualTo(201);
        JsonNode shown = new ObjectMapper()
                .readTree(http(OPERATOR, "GET /v1/tenants/web", "").body());
        assertThat(shown.at("/tenant/bytesMax").asLong()).isEqualTo(5000);
        assertThat(shown.at("/tenant/rotating").asBoolean()).isTrue();
        assertThat(http(OPERATOR, "DELETE /v1/rotations/web?now=true", "").statusCode())
                .isEqualTo(204);
        assertThat(http(first, "GET /v1/znodes/web", "").statusCode()).isEqualTo(401);
        assertThat(http("web: chosen ", "GET /v1/znodes/web", "").statusCode()).isEqualTo(200);
        assertThat(http(OPERATOR, "DELETE /v1/tenants/web?deleteData=true", "").statusCode())
                .isEqualTo(204);
        assertThat(http(OPERATOR, "GET /v1/tenants", "").body())
                .contains("\"enforce\"")
                .doesNotContain("\"web\"");
        assertThat(http(OPERATOR, "GET /v1/znodes/web", "").statusCode()).isEqualTo(404);
    }

    @Test
    void aRestoreKeepsALaterTenantWithItsQuotaAndNoBackupGoesToZooKeeperUnasked() throws Exception {
        String early = loginOf("add saved");
        String file = directory.resolve("before.snapshot").toString();
        try (RawClient holder = logIn(1, early, LONG_MS)) {
            holder.call(Requests.create(1, "/saved/lock", "x", EPHEMERAL), soon());
            operator("snapshot", "save", file);
        }
        String later = loginOf("add later --nodes 1");

        assertThat(shell(OPERATOR).confirmAfter(() -> {}, "snapshot", "restore", file))
                .contains("The present access rules and tenants stay");

        soon().await(
                        "the quota",
                        () -> shell(OPERATOR)
                                .run(status -> true, "listquota", "/later")
                                .contains("countHardLimit=1"));
        assertThat(shell(later).run(status -> status != 0, "create", "/later/a"))
                .contains("Quota has exceeded");
        assertThat(operator("tenant", "show", "saved")).contains("znodes       1 of", "bytes        106 B of");
        String folder = directory.resolve("zookeeper").toString();
        assertThat(refusal("snapshot", "to-zookeeper", file, folder)).contains("--without-rules");
        operator("snapshot", "to-zookeeper", file, folder, "--without-rules");
    }

    @Test
    void aPersonLogsInLongAfterTheSessionTimeout() throws Exception {
        String login = loginOf("add person");
        try (RawClient person = RawClient.openSession(ensemble.server(1).address(), SHORT_MS)) {
            Deadline typing = Deadline.in(Duration.ofMillis(SHORT_MS * 3 / 2));
            while (!typing.hasPassed()) {
                person.call(Request.ping(), soon());
                Deadline.pause();
            }
            person.call(Requests.authenticate(login), soon());

            assertThat(person.call(Requests.getData(1, "/person"), soon()).error())
                    .isZero();
        }
    }
}
