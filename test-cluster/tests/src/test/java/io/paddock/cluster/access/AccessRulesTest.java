package io.paddock.cluster.access;

import static io.paddock.cluster.access.GuardedServer.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.DigestIds;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.KeeperRequests;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException.Code;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Strangers, changes of the rules and their reports, on three servers that each have their own file. */
final class AccessRulesTest {
    private static final int SHORT_MS = 4_000;
    private static final int LONG_MS = 60_000;
    private static final int EPHEMERAL = 1;
    private static final String RULES = rule("ann", "/tenants/ann") + rule("bob", "/tenants/bob");

    @TempDir
    static Path directory;

    private static LocalEnsemble ensemble;

    @BeforeAll
    static void start() throws Exception {
        ensemble = LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .embedded()
                .withSteadyLeader()
                .withJvmArgument("-Dio.paddock.loginMs=" + SHORT_MS)
                .withConfig("maxClientCnxns", "0")
                .withConfig("enforceQuota", "true")
                .withConfig("minSessionTimeout", String.valueOf(SHORT_MS))
                .withConfig("maxSessionTimeout", String.valueOf(LONG_MS))
                .withConfig("DigestAuthenticationProvider.superDigest", idOf("super")));
        for (ServerProcess server : ensemble.servers()) {
            Files.writeString(fileOf(server.id()), RULES);
            Files.writeString(
                    server.config(), "\npaddock.accessRules=" + fileOf(server.id()) + "\n", StandardOpenOption.APPEND);
            server.start();
        }
        ensemble.awaitServing();
        shell("super", "-c", "create /tenants; create /tenants/ann; create /tenants/bob; create /shared");
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(ensemble).ifPresent(LocalEnsemble::close);
    }

    @BeforeEach
    void resetRules() throws Exception {
        use(RULES);
    }

    private static String idOf(String user) {
        return DigestIds.idOf(user + ":password", DigestIds.DEFAULT_ALGORITHM);
    }

    private static String rule(String user, String path) {
        return "digest:" + idOf(user) + " " + path + " cdrwa\n";
    }

    private static Path fileOf(int server) {
        return directory.resolve("rules" + server);
    }

    private static String shell(String user, String... words) {
        return new EmbeddedShell(ensemble.server(1).connectString(), user + ":password").run(status -> true, words);
    }

    /** Gives all servers these rules, and waits until they are in force. */
    private static void use(String rules) throws Exception {
        if (rules.equals(Files.readString(fileOf(1)))) {
            return;
        }
        String before = shell("super", "get", "/zookeeper/paddock/denials");
        for (ServerProcess server : ensemble.servers()) {
            Files.writeString(fileOf(server.id()), rules);
        }
        soon().await(
                        "the new rules on all servers",
                        () -> shell("super", "get", "/zookeeper/paddock/denials")
                                        .lines()
                                        .filter(line -> line.matches("server=\\d\t(trial|enforce)\t.*")
                                                && !before.contains(line))
                                        .count()
                                == 3);
    }

    private static RawClient logIn(String user, int timeoutMs) throws Exception {
        RawClient client = RawClient.openSession(ensemble.server(1).address(), timeoutMs);
        client.call(Requests.authenticate(user + ":password"), soon());
        return client;
    }

    private static Code codeOf(RawClient client, Request request) throws IOException, InterruptedException {
        return Code.get(client.call(request, soon()).error());
    }

    private static boolean isListed(HandshakeReply session) {
        return shell("super", "sessions").contains("0x" + Long.toHexString(session.sessionId()) + " ");
    }

    /** Pings, so that only the rules can end the session. */
    private static void awaitEnd(RawClient client) throws InterruptedException {
        soon().await("the end of the connection", () -> {
            try {
                client.call(Request.ping(), soon());
                return false;
            } catch (IOException ended) {
                return true;
            }
        });
    }

    @Test
    void aStrangerGetsNothingAndLosesItsConnectionAndItsSession() throws Exception {
        try (RawClient stranger = logIn("guess", SHORT_MS)) {
            List<Code> codes = List.of(
                    codeOf(stranger, Requests.exists(1, "/")),
                    codeOf(stranger, Requests.getData(2, "/zookeeper/config")),
                    codeOf(stranger, Requests.sync(3, "/")),
                    codeOf(stranger, KeeperRequests.multi(List.of())));

            awaitEnd(stranger);

            assertThat(codes).containsOnly(Code.NOAUTH);
            soon().await("the end of the session", () -> !isListed(stranger.session()));
            assertThat(shell("super", "access", "denials")).containsPattern("digest:guess +- +any rule");
        }
    }

    @Test
    void aStrangerThatDropsItsConnectionLeavesNoSession() throws Exception {
        RawClient stranger = logIn("guess", LONG_MS);
        assertThat(isListed(stranger.session())).isTrue();

        stranger.close();

        Deadline.in(Duration.ofMillis(LONG_MS / 2))
                .await("the end of the session", () -> !isListed(stranger.session()));
    }

    @Test
    void aStrangerCannotKeepASessionAliveByResumingIt() throws Exception {
        try (RawClient stranger = logIn("guess", SHORT_MS)) {
            assertThat(resume(stranger.session()))
                    .map(HandshakeReply::isAccepted)
                    .hasValue(true);

            soon().await("the end of the session", () -> {
                try {
                    return resume(stranger.session())
                            .filter(reply -> !reply.isAccepted())
                            .isPresent();
                } catch (IOException barred) {
                    return false;
                }
            });
        }
    }

    @Test
    void aTenantProvisionsItsSubtreesAndLeavesNoDenial() throws Exception {
        use(RULES + rule("kim", "/tenants/kim"));
        String source =
                Files.writeString(directory.resolve("kim.yaml"), "a: 1\nb: 2\n").toString();

        assertThat(shell("kim", "apply", source, "--root", "/tenants/kim", "--yes", "--no-backup"))
                .contains("Applied 3 changes");
        shell("kim", "-c", "rm -r /tenants/kim; create /tenants/kim; create /tenants/kim/t");
        assertThat(shell("kim", "apply", source, "--root", "/tenants/kim/t", "--yes", "--no-backup"))
                .contains("Applied 2 changes");
        shell("super", "setquota", "-N", "6", "/tenants/kim");
        assertThat(shell("kim", "apply", source, "--root", "/tenants/kim/u", "--yes", "--no-backup"))
                .contains("would exceed the hard quota");
        assertThat(shell("kim", "ls", "/tenants/kim")).isEqualTo("[t]\n");

        assertThat(shell("super", "access", "denials")).doesNotContain("kim");
    }

    @Test
    void rulesProtectSecretsAndKeepValuesOutOfPlans() throws Exception {
        use(RULES + rule("kim", "/vault") + "world:anyone /vault/public r\n");
        Path source = Files.writeString(
                directory.resolve("vault.yaml"), "key: {$data: hunter2, $sensitive: true}\npay: salary\n");
        String plan = directory.resolve("vault.plan").toString();
        String apply = "apply " + source + " --yes --no-backup --root ";

        assertThat(shell("kim", "-c", apply + "/vault/public")).contains("everybody could read the secret");
        assertThat(shell("kim", "plan", source.toString(), "--root", "/vault", "--out", plan))
                .contains("+ /vault/pay (secret)")
                .doesNotContain("Warning");
        assertThat(Files.readString(Path.of(plan))).doesNotContain("c2FsYXJ5");
        assertThat(shell("kim", "apply", plan, "--no-backup")).contains("Applied");
        assertThat(shell("kim", "-c", "create /vault/public news; diff /vault/public /vault/pay"))
                .contains("1 different")
                .doesNotContain("salary");
        assertThat(shell("kim", "diff", "/vault/public", "/vault/pay", "--show-values"))
                .contains("salary");
        assertThat(shell("kim", "mirror", "/vault/public", "/vault/public-not", "--dry-run"))
                .contains("+ /vault/public-not (secret)");
        for (String copy : List.of("cp", "mirror")) {
            assertThat(shell("kim", copy, "/vault/key", "/vault/public/key"))
                    .contains("Only access rules protect the secret /vault/key");
        }
    }

    @Test
    void aTenantWithoutALoginCreatesItsRootWithAnAclThatExcludesIt() throws Exception {
        use(RULES + "ip:127.0.0.1 /tenants/local cdrwa\n");
        Path source = Files.writeString(directory.resolve("local.yaml"), "$subtreeAcl: \"world:anyone:r\"\na: 1\n");

        String output = EmbeddedShell.outputOf(
                ensemble.server(1).connectString(),
                "apply",
                source.toString(),
                "--root",
                "/tenants/local",
                "--yes",
                "--backup",
                directory.resolve("before.json").toString());

        assertThat(output).contains("Applied");
        assertThat(shell("super", "getAcl", "/tenants/local")).contains(": r").doesNotContain("cdrwa");
        assertThat(shell("super", "access", "denials")).contains("No request has lacked a grant");
    }

    @Test
    void aTenantLearnsOnlyThatASourceOwnsAnAncestor() throws Exception {
        use(RULES + rule("kim", "/owned/kim"));
        shell(
                "super",
                "-c",
                "create /owned; create /owned/.provisioned planted world:anyone:cdrwa,digest:" + idOf("bob") + ":r");
        try (RawClient kim = logIn("kim", LONG_MS)) {
            assertThat(codeOf(kim, Requests.getData(1, "/.provisioned"))).isEqualTo(Code.NONODE);
            assertThat(codeOf(kim, Requests.getData(2, "/owned/.provisioned"))).isEqualTo(Code.NOAUTH);
            assertThat(kim.call(KeeperRequests.multiRead(List.of(Requests.getData(3, "/owned/.provisioned"))), soon())
                            .body()
                            .text())
                    .doesNotContain("planted");
            assertThat(shell("kim", "getAcl", "/owned/.provisioned")).contains("bob:x");
        }
    }

    @Test
    void theReportWarnsOfAParentThatATenantCouldNotCreate() throws Exception {
        use(RULES + rule("kim", "/absent/kim") + rule("kim", "/container/kim"));
        shell("super", "create", "-c", "/container");

        assertThat(shell("super", "access", "denials"))
                .contains("/absent is missing", "/container is a container")
                .doesNotContain("/tenants ");
    }

    @Test
    void aOneShotWatchOutlastsASlipInTheFile() throws Exception {
        use(RULES + rule("ann", "/shared"));
        try (RawClient ann = logIn("ann", LONG_MS)) {
            ann.call(Requests.watchData(1, "/shared"), soon());
            use(RULES + rule("ann", "/shraed"));
            shell("super", "set", "/shared", "missed");
            ann.call(Requests.sync(2, "/"), soon());
            assertThat(ann.events()).isEmpty();

            use(RULES + rule("ann", "/shared"));
            ann.call(Requests.sync(3, "/"), soon());

            assertThat(ann.events()).extracting(Received.Event::path).containsExactly("/shared");
        }
    }

    @Test
    void aTenantCreatesItsRootAndMeetsOnlyExistingAncestors() throws Exception {
        use(RULES + rule("eve", "/tenants/eve") + rule("eve", "/missing/eve"));
        try (RawClient eve = logIn("eve", LONG_MS)) {
            assertThat(List.of(
                            codeOf(eve, Requests.create(1, "/tenants", "", 0)),
                            codeOf(eve, Requests.create(2, "/tenants/eve", "", 0)),
                            codeOf(eve, Requests.create(3, "/missing", "", 0)),
                            codeOf(eve, Requests.exists(4, "/missing")),
                            codeOf(eve, Requests.getChildren(5, "/tenants")),
                            codeOf(eve, Requests.getData(6, "/zookeeper/config")),
                            codeOf(eve, KeeperRequests.discovery())))
                    .containsExactly(Code.NODEEXISTS, Code.OK, Code.NOAUTH, Code.NONODE, Code.OK, Code.OK, Code.NONODE);
            assertThat(shell(
                            "eve",
                            "snapshot",
                            "save",
                            directory.resolve("stolen").toString()))
                    .contains("Only an operator");
        }
    }

    @Test
    void aWithdrawnGrantEndsForAnOpenConnectionAndItsWatches() throws Exception {
        use(RULES + rule("ann", "/shared"));
        try (RawClient ann = logIn("ann", LONG_MS)) {
            ann.call(Requests.watchTree(1, "/shared"), soon());
            ann.call(Requests.watchTree(2, "/tenants/ann"), soon());
            shell("super", "set", "/shared", "before");

            use(RULES);
            shell("super", "-c", "set /shared after; set /tenants/ann after");

            assertThat(codeOf(ann, Requests.getData(3, "/shared"))).isEqualTo(Code.NOAUTH);
            assertThat(ann.events()).extracting(Received.Event::path).containsExactly("/shared", "/tenants/ann");
        }
    }

    @Test
    void aRestoredWatchWaitsForItsGrant() throws Exception {
        try (RawClient ann = logIn("ann", LONG_MS)) {
            long zxid = ann.call(Requests.sync(1, "/"), soon()).zxid();
            ann.call(Requests.setWatches(2, zxid, "/shared", "/shared/new"), soon());
            shell("super", "set", "/shared", "missed");
            ann.call(Requests.sync(3, "/"), soon());
            assertThat(ann.events()).isEmpty();

            use(RULES + rule("ann", "/shared"));
            soon().await("the missed event", () -> !ann.events().isEmpty());
            shell("super", "create", "-e", "/shared/new");
            ann.call(Requests.sync(4, "/"), soon());

            assertThat(ann.events())
                    .extracting(Received.Event::path)
                    .containsExactly("/shared", "/shared/new", "/shared");
        }
    }

    @Test
    void aClientThatLosesAllGrantsIsDisconnectedBeforeItLosesItsLock() throws Exception {
        try (RawClient bob = logIn("bob", LONG_MS)) {
            bob.call(Requests.create(1, "/tenants/bob/lock", "", EPHEMERAL), soon());

            use(rule("ann", "/tenants/ann"));
            awaitEnd(bob);

            assertThat(shell("super", "ls", "/tenants/bob")).contains("lock");
            assertThat(resume(bob.session())).isEmpty();
            use(RULES);
            assertThat(resume(bob.session())).map(HandshakeReply::isAccepted).hasValue(true);
        }
    }

    private static Optional<HandshakeReply> resume(HandshakeReply session) throws IOException, InterruptedException {
        try (RawClient client = RawClient.connect(ensemble.server(1).address())) {
            return client.handshake(Handshake.forSession(session, SHORT_MS, 0), soon());
        }
    }

    @Test
    void trialModeRejectsNothingAndReportsTheDenialsOfAllServers() throws Exception {
        use("mode trial\n" + RULES);
        for (ServerProcess server : ensemble.servers()) {
            new EmbeddedShell(server.connectString(), "ann:password").run("set", "/tenants/bob", "trial");
        }

        assertThat(shell("super", "access", "denials"))
                .containsPattern("digest:ann +/tenants/bob +w +3 +127.0.0.1 +/tenants/bob")
                .contains("Server 3 is in trial mode");
        soon().await(
                        "the notice",
                        () -> shell("super", "get", "/zookeeper/paddock/health").contains("notice\trules-trial"));
    }

    @Test
    void theShellShowsWhichRuleGrantsWhatAndOnlyToOperators() {
        assertThat(shell("super", "access", "digest:bob", "/tenants/bob/x"))
                .contains("digest:bob is granted cdrwa on /tenants/bob/x")
                .containsPattern("2 +digest:bob +/tenants/bob +cdrwa")
                .doesNotContain(idOf("bob"), "ann");
        assertThat(shell("ann", "access")).contains("/tenants/ann").doesNotContain("bob");
        // The command 'access' would prove that this test can read the data directory.
        String ofBob = "access/" + HexFormat.of().formatHex("/\ndigest:bob".getBytes(StandardCharsets.UTF_8));
        for (String request : List.of(ofBob, "denials")) {
            assertThat(shell("ann", "get", "/zookeeper/paddock/" + request)).contains("Insufficient permission");
        }
        assertThat(shell("ann", "access", "digest:bob")).contains("/tenants/bob");
        assertThat(shell("super", "access", "digest:bob:password")).contains("without a password");
    }

    @Test
    void healthReportsAFaultyFileAndRulesThatDiffer() throws Exception {
        Files.writeString(fileOf(2), RULES + "sasl:typo\n");
        Files.writeString(fileOf(3), RULES + "sasl:more /more r\n");

        soon().await(
                        "both problems",
                        () -> shell("super", "get", "/zookeeper/paddock/health")
                                .matches("(?s).*rules-faulty\t2\t.*line 3.*rules-differ.*server 1, 2; server 3.*"));

        assertThat(ensemble.server(2).words().monitor())
                .containsEntry("zk_access_rules_enforced", "1")
                .containsEntry("zk_access_rules_faulty", "1")
                .containsKey("zk_access_rule_denials");
        new EmbeddedShell(ensemble.server(2).connectString(), "ann:password").run("ls", "/tenants/ann");
        Files.writeString(fileOf(2), RULES);
        Files.writeString(fileOf(3), RULES);
        soon().await(
                        "no problem",
                        () -> !shell("super", "get", "/zookeeper/paddock/health")
                                .contains("rules-"));
    }
}
