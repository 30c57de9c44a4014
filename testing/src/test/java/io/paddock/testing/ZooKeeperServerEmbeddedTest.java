package io.paddock.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.OutputStream;
import java.lang.reflect.Modifier;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests with an {@link Embedder} also run against ZooKeeper's own class. */
@Tag("long")
class ZooKeeperServerEmbeddedTest {
    private static final long START_MS = 60_000;

    private final Properties systemProperties =
            (Properties) System.getProperties().clone();
    private final List<ZooKeeperServerEmbedded> servers = new ArrayList<>();

    @TempDir
    Path base;

    @AfterEach
    void cleanUp() {
        servers.forEach(ZooKeeperServerEmbedded::close);
        System.setProperties(systemProperties);
    }

    @Test
    void theTypesHaveThePublicMethodsOfZooKeepers() {
        Class<?> real = org.apache.zookeeper.server.embedded.ZooKeeperServerEmbedded.class;

        assertThat(methods(ZooKeeperServerEmbedded.class)).isEqualTo(methods(real));
        assertThat(methods(ZooKeeperServerEmbedded.builder().getClass())).isEqualTo(methods(real.getClasses()[0]));
    }

    @Test
    void aPropertyOfTheApplicationIsNoSettingButAMisspeltRestrictionIs() throws Exception {
        System.setProperty("paddock.connectString", "zk1:2181");
        System.setProperty("paddock.version", "0.8.0");
        ZooKeeperServerEmbedded server = build(Embedder.PADDOCK, base, configuration("clientPort", 0));

        server.start(START_MS);

        assertThat(server.getClientPort()).isPositive();
        System.setProperty("paddock.accessRulesFile", "/rules");
        assertThatException()
                .isThrownBy(() -> build(Embedder.PADDOCK, base.resolve("other"), configuration("clientPort", 0))
                        .start(START_MS))
                .withMessageContaining("did you mean paddock.accessRules?");
    }

    private static List<String> methods(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()))
                .map(method -> method.toString().replace(type.getPackageName(), ""))
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void aServerOnPortZeroServesAndKeepsItsDataBelowTheBaseDirectory(Embedder embedder) throws Exception {
        Properties configuration = configuration("clientPort", 0);
        ZooKeeperServerEmbedded server = build(embedder, base, configuration);
        assertThat(server.getClientPort()).isZero();

        server.start();

        assertThat(server.getClientPort()).isPositive();
        assertThat(server.getConnectionString()).isEqualTo("127.0.0.1:" + server.getClientPort());
        assertThat(server.getSecureClientPort()).isZero();
        assertThatIllegalStateException()
                .isThrownBy(server::getSecureConnectionString)
                .withMessage("No client address is configured");
        assertThat(configuration).containsEntry("dataDir", base.resolve("data").toString());
        try (TestClient client = TestClient.of(server.getConnectionString())) {
            client.create("/a");
        }

        server.close();
        server.start(START_MS);

        try (TestClient client = TestClient.of(server.getConnectionString())) {
            assertThat(client.zookeeper().exists("/a", false)).isNotNull();
        }
    }

    @ParameterizedTest
    @EnumSource
    void oneThreadStartsTheMembersOfAnEnsembleOneByOne(Embedder embedder) throws Exception {
        Properties members = new Properties();
        for (int id = 1; id <= 3; id++) {
            members.put("server." + id, "127.0.0.1:" + FreePort.reserve() + ":" + FreePort.reserve());
        }
        for (int id = 1; id <= 3; id++) {
            Path own = base.resolve("server" + id);
            Files.writeString(Files.createDirectories(own.resolve("data")).resolve("myid"), String.valueOf(id));
            Properties configuration = configuration("clientPort", id == 1 ? 0 : FreePort.reserve());
            configuration.putAll(members);

            build(embedder, own, configuration).start(START_MS);
        }

        for (int i = 0; i < servers.size(); i++) {
            try (TestClient client = TestClient.of(servers.get(i).getConnectionString())) {
                client.zookeeper().create("/n-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
                assertThat(client.zookeeper().getChildren("/", false)).hasSize(i + 2);
            }
        }
    }

    @Test
    void aMemberThatWaitsForTheOthersCanBeClosed() throws Exception {
        Properties configuration = configuration("clientPort", 0);
        for (int id = 1; id <= 3; id++) {
            configuration.put("server." + id, "127.0.0.1:" + FreePort.reserve() + ":" + FreePort.reserve());
        }
        Files.writeString(Files.createDirectories(base.resolve("data")).resolve("myid"), "1");
        ZooKeeperServerEmbedded server = build(Embedder.PADDOCK, base, configuration);
        server.start(START_MS);

        server.close();

        new ServerSocket(server.getClientPort(), 1, InetAddress.getLoopbackAddress()).close();
    }

    @ParameterizedTest
    @EnumSource
    void aClientOfTheSameProcessUsesTheKeysOfTheConfigurationForTls(Embedder embedder) throws Exception {
        String keys = createKeys().toString();
        Properties configuration = configuration("secureClientPort", 0);
        configuration.put("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory");
        for (String store : List.of("ssl.keyStore.", "ssl.trustStore.")) {
            configuration.put(store + "location", keys);
            configuration.put(store + "password", "secret");
        }
        ZooKeeperServerEmbedded server = build(embedder, base, configuration);

        server.start(START_MS);

        assertThat(server.getSecureConnectionString()).isEqualTo("127.0.0.1:" + server.getSecureClientPort());
        assertThatIllegalStateException().isThrownBy(server::getConnectionString);
        ZKClientConfig secure = new ZKClientConfig();
        secure.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
        secure.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
        try (TestClient client = TestClient.of(server.getSecureConnectionString(), secure)) {
            assertThat(client.create("/a")).isEqualTo("/a");
        }
    }

    private Path createKeys() throws Exception {
        Path keys = base.resolve("keys.p12");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-keystore", keys.toString()));
        command.addAll(
                List.of("-genkeypair -keyalg EC -dname CN=test -ext san=ip:127.0.0.1,dns:localhost -storepass secret"
                        .split(" ", -1)));
        Process keytool = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(keytool.waitFor()).isZero();
        // ZooKeeper trusts only entries without a key.
        char[] password = "secret".toCharArray();
        KeyStore store = KeyStore.getInstance(keys.toFile(), password);
        store.setCertificateEntry("trusted", store.getCertificate("mykey"));
        try (OutputStream out = Files.newOutputStream(keys)) {
            store.store(out, password);
        }
        return keys;
    }

    @Test
    void systemPropertiesApply() throws Exception {
        System.setProperty("zookeeper.extendedTypesEnabled", "true");
        ZooKeeperServerEmbedded server = build(Embedder.PADDOCK, base, configuration("clientPort", 0));

        server.start();

        try (TestClient client = TestClient.of(server.getConnectionString())) {
            assertThat(client.zookeeper()
                            .create("/a", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, null, 60_000))
                    .isEqualTo("/a");
        }
    }

    @ParameterizedTest
    @EnumSource
    void anInvalidSettingFailsTheBuild(Embedder embedder) {
        Properties configuration = configuration("clientPort", 0);
        configuration.put("tickTime", "soon");

        assertThatException().isThrownBy(() -> embedder.build(base, configuration));
    }

    @Test
    void theBuilderNamesWhatIsMissing() {
        assertThatIllegalStateException()
                .isThrownBy(ZooKeeperServerEmbedded.builder()::build)
                .withMessage("baseDir is null");
        assertThatIllegalStateException()
                .isThrownBy(ZooKeeperServerEmbedded.builder().baseDir(base)::build)
                .withMessage("configuration is null");
    }

    @Test
    void aStartThatFailsOrTakesTooLongThrowsAndReleasesEverything() throws Exception {
        int port = FreePort.reserve();
        // With the default handler, which must not end this process.
        ZooKeeperServerEmbedded server = ZooKeeperServerEmbedded.builder()
                .baseDir(base)
                .configuration(configuration("clientPort", port))
                .build();
        servers.add(server);

        try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThatIOException().isThrownBy(server::start).withMessageContaining("" + taken.getLocalPort());
        }
        assertThatThrownBy(() -> server.start(0)).isInstanceOf(TimeoutException.class);

        server.start(START_MS);
        assertThat(server.getClientPort()).isEqualTo(port);
    }

    private ZooKeeperServerEmbedded build(Embedder embedder, Path directory, Properties configuration)
            throws Exception {
        ZooKeeperServerEmbedded server = embedder.build(directory, configuration);
        servers.add(server);
        return server;
    }

    private static Properties configuration(String portName, int port) {
        Properties configuration = new Properties();
        configuration.put(portName, String.valueOf(port));
        configuration.put(portName + "Address", "127.0.0.1");
        configuration.put("admin.enableServer", "false");
        configuration.put("tickTime", "1000");
        configuration.put("initLimit", "30");
        configuration.put("syncLimit", "10");
        return configuration;
    }
}
