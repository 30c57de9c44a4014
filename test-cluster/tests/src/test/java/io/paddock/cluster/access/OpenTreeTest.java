package io.paddock.cluster.access;

import static io.paddock.cluster.access.ClientPortWays.NO_DATA;
import static io.paddock.cluster.access.GuardedServer.SECRET;
import static io.paddock.cluster.access.GuardedServer.soon;
import static io.paddock.cluster.access.ReservedPathWays.PART;
import static io.paddock.cluster.access.ReservedPathWays.ROOT;
import static io.paddock.cluster.access.ReservedPathWays.UPLOAD;
import static io.paddock.cluster.access.ReservedPathWays.freeze;
import static io.paddock.cluster.access.ReservedPathWays.get;
import static io.paddock.cluster.access.ReservedPathWays.parts;
import static io.paddock.cluster.access.ReservedPathWays.set;
import static io.paddock.cluster.access.ReservedPathWays.upload;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.acl.DigestIds;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.command.EnsembleFormat;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a tree without ACLs, every client is an operator. It still cannot read secrets, or disturb the super user. */
final class OpenTreeTest {

    private static final String SUPER = "super:password";
    private static final EnsembleSettings SETTINGS = EnsembleSettings.of(ServerKind.PADDOCK, 1)
            .embedded()
            .withConfig("DigestAuthenticationProvider.superDigest", DigestIds.idOf(SUPER, DigestIds.DEFAULT_ALGORITHM))
            .withConfig("audit.enable", "true")
            .withConfig("paddock.finalizeUpgrades", "true");

    private static LocalEnsemble shared;

    @TempDir
    Path folder;

    private OfficialClient superUser;
    private OfficialClient anonymous;
    private ZooKeeper root;
    private ZooKeeper stranger;

    @BeforeAll
    static void start() throws Exception {
        shared = LocalEnsemble.start(SETTINGS);
        awaitFormat(shared.server(1));
    }

    private static void awaitFormat(ServerProcess server) throws InterruptedException {
        soon().await("the newest format", () -> {
            try {
                return Integer.toString(EnsembleFormat.CURRENT)
                        .equals(server.words().monitor().get("zk_format"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @AfterAll
    static void stop() throws IOException {
        shared.close();
    }

    private static OfficialClient connect(LocalEnsemble ensemble) throws IOException, InterruptedException {
        return OfficialClient.connect(ensemble.connectString(), GuardedServer.TIMEOUT_MS);
    }

    @BeforeEach
    void connectBoth() throws Exception {
        superUser = connect(shared);
        anonymous = connect(shared);
        root = superUser.zookeeper();
        root.addAuthInfo("digest", SUPER.getBytes(UTF_8));
        stranger = anonymous.zookeeper();
    }

    /** Most znodes are ephemerals, so the tree is open again afterwards. */
    @AfterEach
    void disconnect() {
        anonymous.close();
        superUser.close();
    }

    private static void assertRefused(ThrowingCallable request) {
        assertThatThrownBy(request).isInstanceOf(KeeperException.NoAuthException.class);
    }

    private void plant(String path) throws KeeperException, InterruptedException {
        root.create(path, SECRET.getBytes(UTF_8), Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL);
    }

    @Test
    void aClientIsAnOperatorExactlyWhileNoAclRestrictsIt() throws Exception {
        assertThat(get(stranger, "rights")).contains("operator=true");

        plant("/secret");
        assertRefused(() -> freeze(stranger));
        root.setACL("/secret", Ids.READ_ACL_UNSAFE, -1);
        assertRefused(() -> freeze(stranger));
        root.setACL("/secret", Ids.OPEN_ACL_UNSAFE, -1);

        assertThat(parts(stranger, freeze(stranger))).contains(SECRET);
    }

    @Test
    void aStrangerOnThisMachineNeitherReadsDeletedDataNorBlocksOthers() throws Exception {
        assertThat(get(stranger, "rights")).contains("operator=true", "trusted=false");

        assertRefused(() -> get(stranger, "past/log,1h"));
        assertRefused(() -> get(stranger, "sessions"));
        assertRefused(() -> set(stranger, "limit", "rate=0 digest:shop"));
    }

    @Test
    void aReaderOfTheDataDirectoryUndoesAMistakeButPassesNoAcl() throws Exception {
        EmbeddedShell shell = new EmbeddedShell(shared.connectString(), "");
        plant("/secret");
        shell.run("create", "/mistake", "before");
        String zxid = "0x" + Long.toHexString(root.exists("/mistake", false).getCzxid());

        assertThat(shell.run("-c", "delete /mistake; restore /mistake --yes --no-backup --at " + zxid + "; whoami"))
                .doesNotContain("operator-");

        assertThat(shell.run("-c", "get /mistake; delete /mistake")).contains("before");
        for (String command : List.of("get /secret --at " + zxid, "get /secret", "set /secret x")) {
            assertThat(shell.run(status -> status == 4, "--keep-going", "-c", "limit; " + command))
                    .doesNotContain(SECRET);
        }
    }

    @Test
    void aStrangerCannotDeleteLimitsWhoseAclsAreOpen() throws Exception {
        set(root, "limit", "rate=0 digest:shop");
        root.setACL(ROOT + "/client-limits", Ids.OPEN_ACL_UNSAFE, -1);
        root.setACL(ROOT, Ids.OPEN_ACL_UNSAFE, -1);

        assertRefused(() -> stranger.delete(ROOT + "/client-limits", -1));
        assertRefused(() -> stranger.delete(ROOT + "/tree" + ROOT, -1));

        assertThat(get(root, "limits")).contains("digest:shop");
        set(root, "removed-limit", "digest:shop");
    }

    @Test
    void aFrozenTreeIsRefusedOnceOneOfItsZnodesWasProtected() throws Exception {
        root.create("/secret", SECRET.getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        String id = freeze(stranger);

        root.setACL("/secret", Ids.CREATOR_ALL_ACL, -1);
        root.delete("/secret", -1);

        assertRefused(() -> parts(stranger, id));
    }

    @Test
    void aBackupHasNoSecretFromBelowZookeeper() throws Exception {
        plant("/zookeeper/secret");

        assertThat(get(stranger, "rights")).contains("operator=true");
        assertRefused(() -> parts(stranger, freeze(stranger)));
        assertThat(parts(root, freeze(root))).contains(SECRET);
    }

    @Test
    void aStrangerCannotReplaceProtectedZnodesBelowZookeeper() throws Exception {
        upload(stranger);
        String number = Long.toString(stranger.exists(UPLOAD, false).getCzxid());

        root.create("/zookeeper/quota/kafka", NO_DATA, Ids.READ_ACL_UNSAFE, CreateMode.EPHEMERAL);

        assertRefused(() -> set(stranger, "restore", number));
        stranger.delete(ROOT + "/tree" + UPLOAD, -1);
        assertRefused(() -> upload(stranger));
    }

    @Test
    void aStrangerCannotSlipIntoTheUploadOfTheSuperUser() throws Exception {
        for (int round = 0; round < 20; round++) {
            CompletableFuture<Integer> answered = new CompletableFuture<>();
            for (int i = 0; i < 5; i++) {
                stranger.delete(UPLOAD, -1, (code, path, context) -> {}, null);
                stranger.create(
                        PART,
                        NO_DATA,
                        Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT,
                        (code, path, context, name) -> {},
                        null);
            }
            stranger.sync("/", (code, path, context) -> answered.complete(code), null);

            root.create(UPLOAD, NO_DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);

            answered.get(1, TimeUnit.MINUTES);
            assertThat(root.getChildren(UPLOAD, false)).isEmpty();
            root.delete(UPLOAD, -1);
        }
    }

    @Test
    void theAuditLogHasTheWritesOfAClientThatHangsUpAndNoPasswords() throws Exception {
        root.create("/audited", NO_DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        root.setACL("/audited", Collections.singletonList(new ACL(Perms.ALL, new Id("auth", SUPER))), -1);

        try (RawClient client = RawClient.openSession(shared.server(1).address(), GuardedServer.TIMEOUT_MS)) {
            client.send(Requests.delete(1, "/audited"));
        }

        soon().await(
                        "the line of the deletion",
                        () -> WaysInTest.read(shared.server(1).log()).contains("operation=delete\tznode=/audited"));
        assertThat(WaysInTest.read(shared.server(1).log()))
                .contains("acl=auth:x:cdrwa")
                .doesNotContain(SUPER);
    }

    @Test
    void aStrangerCanNeitherReadNorDisturbTheUploadOfTheSuperUser() throws Exception {
        upload(root);
        String number = Long.toString(stranger.exists(UPLOAD, false).getCzxid());

        assertRefused(() -> stranger.getData(PART, false, null));
        assertThat(parts(stranger, freeze(stranger))).contains(PART).doesNotContain(SECRET);
        assertRefused(() -> stranger.setData(PART, NO_DATA, -1));
        assertRefused(
                () -> stranger.create(UPLOAD + "/0000000001", NO_DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        assertRefused(() -> stranger.delete(ROOT + "/tree" + UPLOAD, -1));
        assertRefused(() -> set(stranger, "restore", number));
        assertRefused(() -> stranger.create(
                "/zookeeper/quota/zookeeper/zookeeper_limits", NO_DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        assertThatThrownBy(() -> set(stranger, "restore", "99999999999999999"))
                .isInstanceOf(KeeperException.NoNodeException.class);
        root.delete(PART, -1);
        assertRefused(() -> stranger.delete(UPLOAD, -1));
        root.delete(UPLOAD, -1);
    }

    @Test
    void theShellRestoresProtectedZnodesWithoutALoginAndThenNamesTheSetting() throws Exception {
        String file = folder.resolve("backup").toString();
        plant("/ephemeral");
        root.create("/kafka", SECRET.getBytes(UTF_8), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        String saved = new EmbeddedShell(shared.connectString(), SUPER).run("snapshot", "save", file);
        root.delete("/kafka", -1);
        assertThat(saved).startsWith("Saved");

        try (LocalEnsemble fresh = LocalEnsemble.start(SETTINGS)) {
            awaitFormat(fresh.server(1));
            try (OfficialClient earlier = connect(fresh)) {
                upload(earlier.zookeeper());
            }
            String servers = fresh.connectString();

            assertThat(EmbeddedShell.outputOf(servers, "snapshot", "restore", file, "--yes"))
                    .contains("you are not an operator", "Restored");
            assertThat(EmbeddedShell.outputOf(servers, "snapshot", "restore", file, "--yes"))
                    .contains("paddock.operators")
                    .doesNotContain("Restored");
        }
    }

    @Test
    void aServerThatRequiresALoginAuditsTheOperatorRequestOfAClientWithoutOne() throws Exception {
        EnsembleSettings settings =
                SETTINGS.withConfig("enforce.auth.enabled", "true").withConfig("enforce.auth.schemes", "digest");
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings);
                RawClient client = RawClient.openSession(ensemble.server(1).address(), GuardedServer.TIMEOUT_MS)) {
            client.call(Requests.setData(1, ROOT + "/leader", "2\nforged"), soon());

            soon().await(
                            "the line of the refusal",
                            () -> WaysInTest.read(ensemble.server(1).log())
                                    .contains("operation=leader\targument=2 forged\terror="));
        }
    }

    @Test
    void backupsAndRestoresCanBeSwitchedOffForTheSuperUserToo() throws Exception {
        EnsembleSettings settings =
                SETTINGS.withConfig("admin.snapshot.enabled", "false").withConfig("admin.restore.enabled", "false");
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings);
                OfficialClient client = connect(ensemble)) {
            ZooKeeper operator = client.zookeeper();
            operator.addAuthInfo("digest", SUPER.getBytes(UTF_8));

            assertRefused(() -> freeze(operator));
            assertRefused(() -> set(operator, "backup", ""));
            assertRefused(() -> upload(operator));
            assertRefused(() -> set(operator, "restore", "1"));
            assertThat(EmbeddedShell.outputOf(
                            ensemble.connectString(),
                            "snapshot",
                            "save",
                            folder.resolve("none").toString()))
                    .contains("admin.snapshot.enabled=false");
        }
    }
}
