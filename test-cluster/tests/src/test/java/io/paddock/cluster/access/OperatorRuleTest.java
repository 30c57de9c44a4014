package io.paddock.cluster.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.DigestIds;
import io.paddock.backupfile.SavedStat;
import io.paddock.backupfile.SavedZnode;
import io.paddock.clients.OperatorSecret;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.migration.ZooKeeperImport;
import io.paddock.cluster.past.DiskSearch;
import io.paddock.cluster.past.EditedBackup;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.EphemeralType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tries every combination of an ensemble's origin, its setting, its tree and a client's place against the documented rule. */
final class OperatorRuleTest {

    private static final String HERE = "127.0.0.1";

    /** Sidecar proxies connect from this address, which no interface has. */
    private static final String ELSEWHERE = "127.0.0.6";

    private static final String ANN = "ann:password";
    private static final String LISTED = "digest:" + DigestIds.idOf(ANN, DigestIds.DEFAULT_ALGORITHM);
    private static final String ROOT = "/zookeeper/paddock/";

    enum Origin {
        NEW,
        MIGRATED
    }

    private final int httpPort = FreePorts.next();
    private ServerProcess server;

    @ParameterizedTest
    @EnumSource
    void eachClientGetsThePrivilegesOfTheRule(Origin origin) throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 1)
                .embedded()
                .withConfig("maxClientCnxns", "0")
                .withConfig("audit.enable", "true")
                .withConfig("paddock.finalizeUpgrades", "true")
                .withConfig("paddock.httpApi", "true")
                .withConfig("admin.serverAddress", HERE)
                .withConfig("admin.serverPort", String.valueOf(httpPort)))) {
            server = ensemble.server(1);
            prepare(origin);
            String earlierSecret = "operator-secret:guess";
            for (String setting : List.of("", LISTED, "")) {
                server.startWith(setting.isEmpty() ? List.of() : List.of("-Dpaddock.operators=" + setting));
                server.awaitServing(soon());
                Path file = server.dataFolder().resolve("operator-secret");
                String secret =
                        Files.readString(file).replaceFirst("(?s).*digest:", "").strip();

                tryAll(setting, secret, earlierSecret);

                String health = EmbeddedShell.outputOf(server.connectString(), "health", "-p", "-l");
                assertThat(health).contains("Operators are the super user");
                server.stop();
                String password = secret.substring(secret.indexOf(':') + 1);
                assertThat(DiskSearch.find(server.dataFolder(), password))
                        .containsExactlyInAnyOrder(file, file.resolveSibling("operator-secret.html"));
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .isEqualTo("rw-------");
                assertThat(Files.readString(server.log())).doesNotContain(password);
                earlierSecret = secret;
            }
            soon().await(
                            "the line of the start",
                            () -> WaysInTest.read(server.log()).contains("Operators are the super user"));
        }
    }

    @Test
    void anUntrustedOperatorRestoresOnlyABackupWithThePresentLimits(@TempDir Path directory) throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(
                EnsembleSettings.of(ServerKind.PADDOCK, 1).embedded().withConfig("extendedTypesEnabled", "true"))) {
            server = ensemble.server(1);
            Path free = directory.resolve("free");
            Path blocking = directory.resolve("blocking");
            EmbeddedShell shell = new EmbeddedShell(server.connectString(), "");
            shell.run(
                    "-c",
                    "limit block digest:shop; snapshot save %s; limit remove digest:shop; snapshot save %s"
                            .formatted(blocking, free));

            assertThat(restoreWithoutLogin(blocking)).contains("last.restored=false", "other client limits");
            assertThat(restoreWithoutLogin(free)).contains("last.restored=true");
            assertThat(shell.run("snapshot", "restore", "--yes", blocking.toString()))
                    .as("a reader of the data directory")
                    .contains("Restored");
            for (long owner : List.of(EphemeralType.CONTAINER_EPHEMERAL_OWNER, EphemeralType.TTL.toEphemeralOwner(1))) {
                assertThat(restoreWithoutLogin(withOwnerOfLimits(blocking, owner)))
                        .as("the present limits in a znode that would vanish")
                        .contains("last.restored=false", "other client limits");
            }
            assertThat(restoreWithoutLogin(withOwnerOfLimits(blocking, 0))).contains("last.restored=true");
        }
    }

    private static Path withOwnerOfLimits(Path backup, long owner) throws IOException {
        return EditedBackup.of(backup, description -> description, znode -> {
            SavedStat of = znode.stat();
            SavedStat owned = new SavedStat(
                    of.czxid(),
                    of.mzxid(),
                    of.ctimeMs(),
                    of.mtimeMs(),
                    of.version(),
                    of.childCreates(),
                    of.aversion(),
                    owner,
                    of.pzxid());
            return znode.path().equals(ROOT + "client-limits")
                    ? new SavedZnode(znode.path(), znode.data(), owned, znode.acl())
                    : znode;
        });
    }

    private String restoreWithoutLogin(Path file) throws Exception {
        Stat upload = new Stat();
        try (OfficialClient client = OfficialClient.connect(server.connectString(), 40_000)) {
            if (client.zookeeper().exists(ZnodePath.UPLOAD, false) != null) {
                client.zookeeper().delete(ZnodePath.UPLOAD + "/0000000000", -1);
                client.zookeeper().delete(ZnodePath.UPLOAD, -1);
            }
            client.zookeeper()
                    .create(ZnodePath.UPLOAD, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, upload);
            client.zookeeper()
                    .create(
                            ZnodePath.UPLOAD + "/",
                            Files.readAllBytes(file),
                            Ids.OPEN_ACL_UNSAFE,
                            CreateMode.PERSISTENT_SEQUENTIAL);
        }
        Supplier<String> outcome = () -> EmbeddedShell.outputOf(server.connectString(), "get", ROOT + "restore");
        try (RawClient client = RawClient.connectFrom(HERE, server.address())) {
            assertThat(client.handshake(Handshake.forNewSession(40_000), soon()))
                    .isPresent();
            client.send(Requests.setData(1, ROOT + "restore", String.valueOf(upload.getCzxid())));
            soon().await("the outcome", () -> outcome.get().contains("last.upload=" + upload.getCzxid()));
        }
        return outcome.get();
    }

    private void prepare(Origin origin) throws Exception {
        if (origin == Origin.MIGRATED) {
            try (LocalEnsemble old = LocalEnsemble.start(EnsembleSettings.of(ServerKind.ZOOKEEPER, 1))) {
                new EmbeddedShell(old.connectString(), "").run("create", "/old");
                old.server(1).stop();
                ZooKeeperImport.copy(
                        old.server(1).dataFolder().resolve("version-2"),
                        server.dataFolder().resolve("version-2"));
            }
            ZooKeeperImport.run(server, 0);
        }
    }

    private void tryAll(String setting, String secret, String earlierSecret) throws Exception {
        EmbeddedShell shell = new EmbeddedShell(server.connectString(), "");
        soon().await(
                        "the newest format",
                        () -> shell.run("get", "/zookeeper/paddock").contains("sequence.raise=true"));
        for (boolean isOpen : List.of(false, true)) {
            shell.run("--operator", "-c", (isOpen ? "delete /closed" : "create /closed x ip:10.0.0.1:r") + "; limit");
            for (String login : List.of(ANN, secret, earlierSecret)) {
                boolean isNamed = login.equals(secret) || (login.equals(ANN) && setting.equals(LISTED));
                boolean isOperator = isNamed || (isOpen && !setting.equals(LISTED));
                String place = "setting '" + setting + "', open " + isOpen + ", " + login;

                for (String source : List.of(HERE, ELSEWHERE)) {
                    assertThat(admitted(source, login))
                            .as(place + " from " + source)
                            .isEqualTo(expected(isOperator, isNamed, isNamed));
                }
                for (String form : List.of("HTTP/1.1", "HTTP/1.0", "HTTP/1.1\r\nX-Forwarded-For: 127.0.0.1")) {
                    assertThat(isAdmitted(login, form)).as(place).isEqualTo(isNamed);
                }
            }
            boolean isOperatorByAcls = isOpen && !setting.equals(LISTED);
            assertThat(admitted(HERE, proof(secret))).isEqualTo(expected(isOperatorByAcls, true, false));
            assertThat(admitted(ELSEWHERE, proof(secret)))
                    .as("a proof from another address")
                    .isEqualTo(expected(isOperatorByAcls, false, false));
            assertThat(admitted(HERE, proof(earlierSecret))).isEqualTo(expected(isOperatorByAcls, false, false));
            shell.run("-c", "log /; limit; sessions");
        }
    }

    private static String proof(String secret) {
        return new String(OperatorSecret.proof(secret.getBytes(UTF_8), HERE), UTF_8);
    }

    private static List<Boolean> expected(boolean isOperator, boolean isTrusted, boolean isNamed) {
        return List.of(isOperator, isTrusted, isTrusted, isTrusted, isTrusted, isTrusted, isNamed, isOperator);
    }

    private List<Boolean> admitted(String source, String login) throws Exception {
        try (RawClient client = RawClient.connectFrom(source, server.address())) {
            assertThat(client.handshake(Handshake.forNewSession(40_000), soon()))
                    .isPresent();
            client.call(Requests.authenticate(login), soon());
            return client
                    .callAll(List.of(
                            Requests.getData(1, ROOT + "restore"),
                            Requests.getData(2, ROOT + "past/invalid"),
                            Requests.getData(3, ROOT + "sessions"),
                            Requests.getData(4, ROOT + "limits"),
                            Requests.setData(5, ROOT + "limit", "invalid"),
                            Requests.setData(6, ROOT + "removed-limit", "invalid"),
                            Requests.setData(7, ROOT + "purge", "invalid"),
                            Requests.setData(8, ROOT + "format", "1000")))
                    .stream()
                    .map(reply -> reply.error() != ErrorCode.NO_AUTH.code())
                    .toList();
        }
    }

    private boolean isAdmitted(String login, String versionAndHeaders) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), httpPort)) {
            socket.getOutputStream()
                    .write(("DELETE /v1/limits?client=sasl:absent " + versionAndHeaders
                                    + "\r\nHost: localhost\r\nAuthorization: Basic "
                                    + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)) + "\r\n\r\n")
                            .getBytes(UTF_8));
            String status = new String(socket.getInputStream().readNBytes("HTTP/1.1 403".length()), UTF_8);
            assertThat(status).matches("HTTP/1.. 40[34]");
            return status.endsWith("404");
        }
    }

    private static Deadline soon() {
        return Deadline.in(Duration.ofMinutes(2));
    }
}
