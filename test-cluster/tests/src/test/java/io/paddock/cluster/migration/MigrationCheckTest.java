package io.paddock.cluster.migration;

import static io.paddock.cluster.migration.Machine.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Bytes;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.wire.WireReader;
import io.paddock.cluster.wire.WireWriter;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.ParsedConfig;
import io.paddock.server.migration.command.MigrationCheck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.apache.zookeeper.Version;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code migrate check} next to a running ZooKeeper, and the access that both servers then give to the same clients. */
final class MigrationCheckTest {
    private static final int NO_AUTH = -102;
    private static final int AUTHENTICATION_REQUIRED = -124;
    private static final int AUTH_XID = -4;

    @Test
    void paddockGivesTheSameAccessOnceTheOperatorHasFollowedTheCheck(@TempDir Path directory) throws Exception {
        // After a sufficient module, ZooKeeper does not load Kafka's class, which it lacks here.
        String jaas = "-Djava.security.auth.login.config="
                + Files.writeString(
                        directory.resolve("jaas.conf"),
                        "Server { org.apache.zookeeper.server.auth.DigestLoginModule sufficient;"
                                + " org.apache.kafka.common.security.plain.PlainLoginModule required"
                                + " user_app=\"secret\" user_root=\"secret\"; };");
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.ZOOKEEPER, 1)
                .withConfig("authProvider.1", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
                .withConfig(
                        "DigestAuthenticationProvider.superDigest",
                        DigestAuthenticationProvider.generateDigest("admin:secret"))
                .withConfig("fips-mode", "false")
                .withConfig("superUsers", "app")
                .withConfig("allowSaslFailedClients", "yes");
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings)) {
            ServerProcess zooKeeper = ensemble.server(1);
            zooKeeper.useEnvironment(Map.of("JAVA_TOOL_OPTIONS", "-Dzookeeper.superUser=root"));
            zooKeeper.startWith(List.of(jaas, "-Dzookeeper.sessionRequireClientSASLAuth=true"));
            List<Integer> before = access(zooKeeper);
            Path file = zooKeeper.config();
            Files.setLastModifiedTime(file, FileTime.from(Instant.now().plusSeconds(60)));

            List<String> report = check(file);

            assertThat(report)
                    .contains("OK ZooKeeper has the version " + Version.getVersion())
                    .anyMatch(line -> line.contains("is process " + zooKeeper.pid()));
            assertThat(report)
                    .filteredOn(line -> line.startsWith("PREVENTS"))
                    .satisfiesExactly(
                            line -> assertThat(line).contains("ZooKeeper rejects a client without credentials"),
                            line -> assertThat(line).contains("-Dzookeeper.sessionRequireClientSASLAuth"),
                            line -> assertThat(line).contains("-Dzookeeper.superUser"),
                            line -> assertThat(line).contains(jaas));

            Files.write(
                    file,
                    report.stream()
                            .filter(line -> line.contains("add to zoo.cfg: "))
                            .map(line -> line.replaceFirst(".*add to zoo.cfg: ", ""))
                            .toList(),
                    StandardOpenOption.APPEND);
            zooKeeper.kill9();
            zooKeeper.wipe();
            ServerProcess paddock = ensemble.prepareTwin(1, ServerKind.PADDOCK);
            paddock.startWith(List.of(jaas));

            assertThat(access(paddock))
                    .isEqualTo(before)
                    .containsExactly(0, 0, AUTHENTICATION_REQUIRED, NO_AUTH, NO_AUTH, 0);
        }
    }

    @Test
    void anObserverThatOnlyItsOwnFileListsPreventsTheMigration() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(EnsembleSettings.of(ServerKind.ZOOKEEPER, 2)
                .withConfig("initLimit", "30")
                .withConfig("syncLimit", "30"))) {
            ServerProcess observer = ensemble.prepareFurther(true);
            observer.start();
            observer.awaitServing(Deadline.in(TIMEOUT));

            assertThat(check(observer.config()))
                    .anyMatch(line -> line.matches("PREVENTS server . does not list this server.*"));
            assertThat(check(ensemble.server(1).config())).noneMatch(line -> line.startsWith("PREVENTS"));

            observer.kill9();

            assertThat(check(observer.config()))
                    .anyMatch(line -> line.startsWith("CHANGES cannot see ZooKeeper's process"));
        }
    }

    private static List<String> check(Path file) throws Exception {
        ParsedConfig parsed = ConfigLoader.load(new String[] {file.toString()}, new Properties());
        return new MigrationCheck(parsed.config())
                .run(parsed.notices(), Set.of("world")).stream()
                        .map(finding -> finding.level() + " " + finding.text())
                        .toList();
    }

    /** Returns the errors of creating a protected znode, and of reading it with various identities. */
    private static List<Integer> access(ServerProcess server) throws Exception {
        server.awaitServing(Deadline.in(TIMEOUT));
        List<Integer> errors = new ArrayList<>();
        Request read = Requests.getData(9, "/protected");
        try (RawClient root = RawClient.openSession(server.address(), Site.SESSION_TIMEOUT_MS);
                RawClient anonymous = RawClient.openSession(server.address(), Site.SESSION_TIMEOUT_MS);
                RawClient app = RawClient.openSession(server.address(), Site.SESSION_TIMEOUT_MS)) {
            logIn(root, "root");
            logIn(app, "app");
            WireWriter znode = new WireWriter().text("/protected").text("");
            errors.add(error(
                    root,
                    new Request(
                            3,
                            OpCode.CREATE,
                            znode.int32(1)
                                    .int32(31)
                                    .text("sasl")
                                    .text("other")
                                    .int32(0)
                                    .toBytes())));
            for (RawClient client : List.of(root, anonymous, app)) {
                errors.add(error(client, read));
            }
            for (String credentials : List.of("super:secret", "admin:secret")) {
                Bytes packet = new WireWriter()
                        .int32(0)
                        .text("digest")
                        .text(credentials)
                        .toBytes();
                assertThat(error(app, new Request(AUTH_XID, OpCode.AUTH, packet)))
                        .isZero();
                errors.add(error(app, read));
            }
        }
        return errors;
    }

    private static int error(RawClient client, Request request) throws Exception {
        return client.call(request, Deadline.in(TIMEOUT)).error();
    }

    private static void logIn(RawClient client, String user) throws Exception {
        SaslClient sasl = Sasl.createSaslClient(
                new String[] {"DIGEST-MD5"}, user, "zookeeper", "zk-sasl-md5", Map.of(), questions -> {
                    for (Callback question : questions) {
                        if (question instanceof NameCallback name) {
                            name.setName(user);
                        } else if (question instanceof PasswordCallback password) {
                            password.setPassword("secret".toCharArray());
                        } else if (question instanceof RealmCallback realm) {
                            realm.setText(realm.getDefaultText());
                        }
                    }
                });
        byte[] token = new byte[0];
        for (int xid = 1; !sasl.isComplete(); xid++) {
            Request step = new Request(
                    xid,
                    OpCode.SASL,
                    new WireWriter().buffer(Optional.of(Bytes.copyOf(token))).toBytes());
            token = sasl.evaluateChallenge(
                    new WireReader(client.call(step, Deadline.in(TIMEOUT)).body())
                            .buffer()
                            .orElseThrow()
                            .toArray());
        }
    }
}
