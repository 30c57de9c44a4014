package io.paddock.cluster.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.DigestIds;
import io.paddock.cluster.auth.JaasUsers;
import io.paddock.cluster.auth.StateRecordingClient;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.tls.Certificates;
import io.paddock.command.EnsembleFormat;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import javax.management.MBeanServerConnection;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/**
 * A real server with every port and every kind of login, the usual tree of an installation, and a client for each {@link
 * Caller}. The strict one has access rules, lists its operators, and requires certificates for HTTP.
 */
final class GuardedServer implements AutoCloseable {

    /** The data of all protected znodes. */
    static final String SECRET = "planted-secret";
    /** Only those with all permissions see this in an ACL. */
    static final String HASH = idOf(Caller.OWNER).substring("owner:".length());

    static final String KAFKA = "/kafka";
    static final int TIMEOUT_MS = 40_000;

    static final String OPEN_RULES = "world:anyone / cdrwa\n";

    private final boolean isStrict;
    private final Path rules;
    private final Certificates certificates;
    private final int securePort = FreePorts.next();
    private final int httpPort = FreePorts.next();
    private final int metricsPort = FreePorts.next();
    private final int jmxPort = FreePorts.next();
    private final LocalEnsemble ensemble;
    private final Map<Caller, StateRecordingClient> clients = new EnumMap<>(Caller.class);
    private final HttpClient withCertificate;
    private final HttpClient withoutCertificate;
    private final List<JMXConnector> jmx = new ArrayList<>();
    private boolean isRootOpen = true;

    /** @param certificates has the aliases server and app */
    GuardedServer(boolean isStrict, Certificates certificates, Path folder) throws Exception {
        this.isStrict = isStrict;
        this.rules = Files.writeString(folder.resolve("access.rules"), OPEN_RULES);
        this.certificates = certificates;
        withCertificate = HttpClient.newBuilder()
                .sslContext(certificates.context("app", List.of("server")))
                .build();
        withoutCertificate = HttpClient.newBuilder()
                .sslContext(certificates.context("", List.of("server")))
                .build();
        Path jaas = Files.writeString(
                folder.resolve("jaas.conf"),
                "Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_solr=\"s-password\"; };");
        ensemble = LocalEnsemble.start(settings(jaas));
    }

    static Deadline soon() {
        return Deadline.in(Duration.ofMinutes(1));
    }

    static String idOf(Caller caller) {
        return DigestIds.idOf(caller.login().orElseThrow(), DigestIds.DEFAULT_ALGORITHM);
    }

    private EnsembleSettings settings(Path jaas) throws Exception {
        EnsembleSettings settings = withKeys(EnsembleSettings.of(ServerKind.PADDOCK, 1), "ssl.")
                .withJvmArgument("-Djava.security.auth.login.config=" + jaas)
                .withJvmArgument("-Dcom.sun.management.jmxremote.host=127.0.0.1")
                .withJvmArgument("-Djava.rmi.server.hostname=127.0.0.1")
                .withJvmArgument("-Dcom.sun.management.jmxremote.port=" + jmxPort)
                .withJvmArgument("-Dcom.sun.management.jmxremote.authenticate=false")
                .withJvmArgument("-Dcom.sun.management.jmxremote.ssl=false")
                .withConfig("secureClientPortAddress", "127.0.0.1")
                .withConfig("secureClientPort", Integer.toString(securePort))
                .withConfig("DigestAuthenticationProvider.superDigest", idOf(Caller.SUPER_USER))
                .withConfig("extendedTypesEnabled", "true")
                .withConfig("reconfigEnabled", "true")
                .withConfig("paddock.keeperExtensions", "true")
                .withConfig("audit.enable", "true")
                .withConfig("maxClientCnxns", "0")
                .withConfig("admin.enableServer", "true")
                .withConfig("admin.rateLimiterIntervalInMS", "0")
                .withConfig("admin.serverAddress", "127.0.0.1")
                .withConfig("admin.serverPort", Integer.toString(httpPort))
                .withConfig("paddock.httpApi", "true")
                .withConfig(
                        "metricsProvider.className",
                        "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider")
                .withConfig("metricsProvider.httpHost", "127.0.0.1")
                .withConfig("metricsProvider.httpPort", Integer.toString(metricsPort));
        if (!isStrict) {
            return settings;
        }
        return withKeys(settings, "ssl.quorum.")
                .withConfig("paddock.operators", "digest:" + idOf(Caller.LISTED_OPERATOR))
                .withConfig("paddock.accessRules", rules.toString())
                .withConfig("admin.portUnification", "true")
                .withConfig("admin.needClientAuth", "true");
    }

    private EnsembleSettings withKeys(EnsembleSettings settings, String prefix) throws Exception {
        return settings.withConfig(
                        prefix + "keyStore.location",
                        certificates.keys("server", "p12").toString())
                .withConfig(prefix + "keyStore.password", Certificates.PASSWORD)
                .withConfig(
                        prefix + "trustStore.location",
                        certificates.trust("p12", List.of("app", "server")).toString())
                .withConfig(prefix + "trustStore.password", Certificates.PASSWORD);
    }

    /** Connects the clients and creates the tree. */
    void prepare() throws Exception {
        Configuration.setConfiguration(new JaasUsers(Map.of("solr", "s-password")));
        for (Caller caller : Caller.values()) {
            clients.put(caller, connect(caller));
        }
        soon().await("the newest format", this::isNewestFormat);
        Deadline storing = soon();
        while (listsOperators() && root().exists(ReservedPathWays.ROOT + "/rules/file", false) == null) {
            assertThat(storing.hasPassed()).as("the rules are not stored").isFalse();
            Deadline.pause();
        }
        root().create(KAFKA, SECRET.getBytes(UTF_8), aclOfKafka(), CreateMode.PERSISTENT);
        List<ACL> ofSolr = withAdministrator(new ACL(Perms.ALL, new Id("sasl", "solr")));
        root().create("/solr", new byte[0], ofSolr, CreateMode.PERSISTENT);
        client(Caller.OTHER_SASL_USER).getData("/solr", false, null);
        client(Caller.OWNER).create(KAFKA + "/controller", SECRET.getBytes(UTF_8), aclOfKafka(), CreateMode.EPHEMERAL);
    }

    private boolean isNewestFormat() {
        try {
            return process().words().monitor().get("zk_format").equals(Integer.toString(EnsembleFormat.CURRENT));
        } catch (IOException failed) {
            throw new IllegalStateException(failed);
        }
    }

    /** Returns a new client, which the caller closes. */
    StateRecordingClient connect(Caller caller) throws Exception {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty("zookeeper.fips-mode", "false");
        config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, Boolean.toString(caller == Caller.OTHER_SASL_USER));
        config.setProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, "solr");
        if (caller == Caller.CERTIFICATE) {
            config.setProperty("zookeeper.client.secure", "true");
            config.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
            config.setProperty(
                    "zookeeper.ssl.keyStore.location",
                    certificates.keys("app", "p12").toString());
            config.setProperty("zookeeper.ssl.keyStore.password", Certificates.PASSWORD);
            config.setProperty(
                    "zookeeper.ssl.trustStore.location",
                    certificates.trust("p12", List.of("server")).toString());
            config.setProperty("zookeeper.ssl.trustStore.password", Certificates.PASSWORD);
        }
        String address = caller == Caller.CERTIFICATE
                ? "127.0.0.1:" + securePort
                : process().connectString();
        StateRecordingClient client = new StateRecordingClient(address, TIMEOUT_MS, config);
        if (caller == Caller.OTHER_SASL_USER) {
            return client.await(KeeperState.SaslAuthenticated, soon());
        }
        caller.login().ifPresent(login -> client.zookeeper().addAuthInfo("digest", login.getBytes(UTF_8)));
        return client.await(KeeperState.SyncConnected, soon());
    }

    static List<ACL> aclOfKafka() {
        return withAdministrator(
                new ACL(Perms.ALL, new Id("digest", idOf(Caller.OWNER))),
                new ACL(Perms.READ, new Id("digest", idOf(Caller.READER))));
    }

    /** Returns a mutable list, because the client calls contains(null), which lists of List.of reject. */
    private static List<ACL> withAdministrator(ACL... others) {
        List<ACL> acl = new ArrayList<>(List.of(others));
        acl.add(new ACL(Perms.ALL, new Id("digest", idOf(Caller.ADMINISTRATOR))));
        return acl;
    }

    /** Gives the ephemeral to the super user, because its owner would lose its session with the grant. */
    void takeOverEphemeral() throws KeeperException, InterruptedException {
        root().delete(KAFKA + "/controller", -1);
        root().create(KAFKA + "/controller", SECRET.getBytes(UTF_8), aclOfKafka(), CreateMode.EPHEMERAL);
    }

    /** Replaces the access rules by others, and waits until they are in force. */
    void useRules(String text) throws Exception {
        String before =
                ReservedPathWays.get(root(), "denials").lines().findFirst().orElseThrow();
        Files.writeString(rules, text);
        Deadline deadline = soon();
        while (ReservedPathWays.get(root(), "denials").startsWith(before)) {
            assertThat(deadline.hasPassed())
                    .as("the server has not loaded %s", text)
                    .isFalse();
            Deadline.pause();
        }
    }

    /** Leaves {@code /} to the administrator. */
    void closeRoot() throws KeeperException, InterruptedException {
        root().setACL("/", withAdministrator(), -1);
        isRootOpen = false;
    }

    /** Creates a protected znode with the secret below {@code /kafka}, and returns its path. */
    String plant() throws KeeperException, InterruptedException {
        return root().create(KAFKA + "/n", SECRET.getBytes(UTF_8), aclOfKafka(), CreateMode.PERSISTENT_SEQUENTIAL);
    }

    /** Like {@link #plant}, but the znode is open at first. */
    String plantAndProtect() throws KeeperException, InterruptedException {
        String path = root().create(
                        KAFKA + "/n", SECRET.getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        root().setACL(path, aclOfKafka(), -1);
        return path;
    }

    /** Creates an open znode below a path. A reader of changes that gets it has got all earlier ones. */
    String mark(String parent) throws KeeperException, InterruptedException {
        return root().create(parent + "/mark", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /** Returns a path below {@code /kafka} once it is the subtree with the most watches. */
    String awaitWatchedPath() throws KeeperException, InterruptedException {
        String path = KAFKA + "/watched";
        Deadline deadline = soon();
        while (!ReservedPathWays.get(root(), "top").contains(path) && !deadline.hasPassed()) {
            for (int i = 0; i < 100; i++) {
                root().exists(path + "/" + i, true);
            }
            Deadline.pause();
        }
        return path;
    }

    /** Returns the place in the changes before a znode was created. */
    String placeBefore(String path) throws KeeperException, InterruptedException {
        return "0x" + Long.toHexString(root().exists(path, false).getCzxid() - 1);
    }

    ZooKeeper client(Caller caller) {
        return clients.get(caller).zookeeper();
    }

    ZooKeeper root() {
        return client(Caller.SUPER_USER);
    }

    ServerProcess process() {
        return ensemble.server(1);
    }

    /** All callers but {@link Caller#NONE} show the certificate if the server requires one. */
    HttpClient http(Caller caller) {
        return caller == Caller.NONE ? withoutCertificate : withCertificate;
    }

    /** A caller without a certificate tries plain HTTP. */
    URI uri(Caller caller, String path) {
        String scheme = isStrict && caller != Caller.NONE ? "https" : "http";
        return URI.create(scheme + "://127.0.0.1:" + (path.equals("/metrics") ? metricsPort : httpPort) + path);
    }

    @SuppressWarnings("BanJNDI") // connects to the server that this class has started
    MBeanServerConnection beans() throws IOException {
        if (jmx.isEmpty()) {
            jmx.add(JMXConnectorFactory.connect(
                    new JMXServiceURL("service:jmx:rmi:///jndi/rmi://127.0.0.1:" + jmxPort + "/jmxrmi")));
        }
        return jmx.get(0).getMBeanServerConnection();
    }

    boolean listsOperators() {
        return isStrict;
    }

    boolean needsCertificates() {
        return isStrict;
    }

    boolean isRootOpen() {
        return isRootOpen;
    }

    @Override
    public void close() throws IOException {
        try (ensemble) {
            assertThat(process().isAlive())
                    .as(
                            "the server still runs; its log ends with%n%s",
                            process().logTail())
                    .isTrue();
            clients.values().parallelStream().forEach(StateRecordingClient::close);
            for (JMXConnector connector : jmx) {
                connector.close();
            }
        } finally {
            Configuration.setConfiguration(null);
        }
    }
}
