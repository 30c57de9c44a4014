package io.paddock.cluster.access;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The password in a copy of a data directory expires, while those who have logged in continue for a limited time. */
final class CopiedSecretTest {

    private static final int SESSION_TIMEOUT_MS = 40_000;
    private static final String USER = "operator-secret:";

    private final int httpPort = FreePorts.next();
    private ServerProcess server;

    private LocalEnsemble start(int periodMs) throws Exception {
        LocalEnsemble ensemble = LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 1)
                .embedded()
                .withTickTimeMs(100)
                .withConfig("maxSessionTimeout", String.valueOf(SESSION_TIMEOUT_MS))
                .withConfig("paddock.operators", "sasl:nobody")
                .withConfig("paddock.httpApi", "true")
                .withConfig("admin.serverAddress", "127.0.0.1")
                .withConfig("admin.serverPort", String.valueOf(httpPort)));
        server = ensemble.server(1);
        server.startWith(List.of("-Dio.paddock.secretMs=" + periodMs));
        return ensemble;
    }

    @Test
    void aCopiedPasswordExpiresAlthoughItIsInUse() throws Exception {
        try (LocalEnsemble ensemble = start(4_000)) {
            ensemble.awaitServing();
            String copied = login();
            try (OfficialClient client = connect(copied)) {
                String lasting = USER + privileges(copied).get("password").asString();
                assertThat(isSuper(client)).isTrue();

                soon().await(
                                "the expiry",
                                () -> !privileges(copied).get("super").asBoolean());

                try (OfficialClient late = connect(copied)) {
                    assertThat(isSuper(late)).isFalse();
                }
                assertThat(privileges(copied).has("password")).isFalse();
                assertThat(isSuper(client)).isTrue();
                assertThat(privileges(lasting).get("super").asBoolean()).isTrue();
                assertThat(USER + privileges(lasting).get("password").asString())
                        .isEqualTo(lasting);
                assertThat(privileges(login()).get("super").asBoolean()).isTrue();
            }
        }
    }

    @Test
    void aShellOpensFurtherSessionsAfterItsFirstPasswordHasExpired(@TempDir Path directory) throws Exception {
        try (LocalEnsemble ensemble = start(4_000)) {
            ensemble.awaitServing();
            EmbeddedShell shell = new EmbeddedShell(server.connectString(), "");
            String backup = directory.resolve("backup").toString();
            shell.run("--operator", "snapshot", "save", backup);

            for (String option : List.of("--operator", "--auth=@" + file())) {
                shell.confirmAfter(this::awaitExpiry, option, "snapshot", "restore", backup);
            }
        }
    }

    private void awaitExpiry() {
        String first = login();
        try {
            soon().await("the expiry", () -> !privileges(first).get("super").asBoolean());
        } catch (InterruptedException stopped) {
            throw new IllegalStateException(stopped);
        }
    }

    @Test
    void aConnectionAndAConsoleLoginEndAlthoughTheyAreInUse() throws Exception {
        try (LocalEnsemble ensemble = start(50)) {
            ensemble.awaitServing();
            AtomicReference<String> lasting = new AtomicReference<>("");
            soon().await("a login", () -> {
                lasting.set(USER + privileges(login()).path("password").asString());
                return !USER.equals(lasting.get());
            });

            try (OfficialClient client = connect(String.valueOf(lasting.get()))) {
                assertThat(isSuper(client)).isTrue();
                soon().await("the end of the connection", () -> !isSuper(client));
                assertThat(privileges(String.valueOf(lasting.get()))
                                .get("super")
                                .asBoolean())
                        .isFalse();
            }
        }
    }

    private Path file() {
        return server.dataFolder().resolve("operator-secret");
    }

    private String login() {
        try {
            return Files.readString(file()).replaceFirst("(?s).*digest:", "").strip();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private OfficialClient connect(String login) throws Exception {
        OfficialClient client = OfficialClient.connect(server.connectString(), SESSION_TIMEOUT_MS);
        client.zookeeper().addAuthInfo("digest", login.getBytes(UTF_8));
        return client;
    }

    private static boolean isSuper(OfficialClient client) {
        try {
            return new String(client.zookeeper().getData("/zookeeper/paddock/rights", false, null), UTF_8)
                    .contains("super=true");
        } catch (KeeperException.ConnectionLossException closed) {
            return false;
        } catch (KeeperException | InterruptedException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private JsonNode privileges(String login) {
        try {
            URLConnection connection = URI.create("http://127.0.0.1:" + httpPort + "/v1/login")
                    .toURL()
                    .openConnection();
            connection.setRequestProperty(
                    "Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
            try (InputStream in = connection.getInputStream()) {
                return new ObjectMapper().readTree(in);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
