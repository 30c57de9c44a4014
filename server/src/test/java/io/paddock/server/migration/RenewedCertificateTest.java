package io.paddock.server.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.TlsSettings;
import io.paddock.server.security.tls.TlsMaterial;
import io.paddock.server.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RenewedCertificateTest {
    private static final Path VALID = Path.of("src/test/resources/io/paddock/server/security/tls/identity.pem");

    @TempDir
    private Path directory;

    private final String members = member(1) + member(2);

    @Test
    void theCheckPassesOnlyWithACertificateThatTheServersAccept() throws Exception {
        ServerConfig config = withOldCertificate(1);
        TlsSettings tls = config.peerTls().tls();
        assertThatThrownBy(TlsMaterial.load(tls)::requireMutualTrust)
                .hasMessageContaining("would reject the certificate");

        renew(config);

        TlsMaterial.load(tls).requireMutualTrust();
    }

    @Test
    void serversAgreeWithCertificatesThatWereRenewedWhileTheyWaited() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Callable<StateId>> servers = List.of(() -> cutOver(1), () -> cutOver(2));
        try {
            List<Future<StateId>> chosen = threads.invokeAll(servers, 3, TimeUnit.MINUTES);

            assertThat(chosen.get(0).get()).isEqualTo(chosen.get(1).get());
        } finally {
            threads.shutdownNow();
        }
    }

    private StateId cutOver(int id) throws Exception {
        ServerConfig config = withOldCertificate(id);
        TakeoverFiles files = new TakeoverFiles(DataDirectory.of(config));
        files.beginTrial();
        new Takeover(config, new RenewingHost(config), new TakeoverProgress(line -> {}), (reason, cause) -> {
                    throw new AssertionError(reason, cause);
                })
                .run();
        return files.decision().flatMap(AcceptorState::seal).orElseThrow();
    }

    private static String member(int id) {
        return "server." + id + "=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next() + "\n";
    }

    private ServerConfig withOldCertificate(int id) throws Exception {
        Path data = Files.createDirectory(directory.resolve("server-" + id));
        Files.writeString(data.resolve("myid"), id + "\n");
        Path key = Files.copy(VALID.resolveSibling("expired.pem"), data.resolve("key.pem"));
        Path file = Files.write(
                data.resolve("zoo.cfg"),
                List.of(
                        "dataDir=" + data,
                        "clientPort=0",
                        "clientPortAddress=127.0.0.1",
                        "sslQuorum=true",
                        "ssl.quorum.hostnameVerification=false",
                        "ssl.quorum.keyStore.location=" + key,
                        "ssl.quorum.trustStore.location=" + VALID,
                        members));
        return ConfigLoader.load(new String[] {file.toString()}, new Properties())
                .config();
    }

    private static void renew(ServerConfig config) throws IOException {
        Files.copy(VALID, config.peerTls().tls().keyStore().file(), StandardCopyOption.REPLACE_EXISTING);
    }

    /** Renews the certificate after the waiting server has loaded it. */
    private record RenewingHost(ServerConfig config) implements Takeover.Host {
        @Override
        public ServerConfig currentConfig() throws IOException {
            renew(config);
            return config;
        }

        @Override
        public void trySwitch(Path folder) {}
    }
}
