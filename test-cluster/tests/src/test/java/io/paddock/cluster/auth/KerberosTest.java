package io.paddock.cluster.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Bytes;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.wire.WireReader;
import io.paddock.cluster.wire.WireWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.security.auth.Subject;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.apache.kerby.kerberos.kerb.server.SimpleKdcServer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.client.ZKClientConfig;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.GSSManager;
import org.ietf.jgss.GSSName;
import org.ietf.jgss.MessageProp;
import org.ietf.jgss.Oid;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** SASL with GSSAPI: clients and servers authenticate with Kerberos, whose server runs in this JVM. */
final class KerberosTest {
    private static final int TIMEOUT_MS = 20_000;
    /** Three servers that start together on a busy machine need more than a minute. */
    private static final Duration START = Duration.ofMinutes(4);

    private static final int AUTH_FAILED = -115;
    private static final String REALM = "PADDOCK.TEST";
    private static final String SERVER = "zookeeper/localhost";
    private static final String MEMBER = "learner/127.0.0.1";
    private static final String STRANGER = "learner/elsewhere";
    private static final String PEERS = "zkquorum/localhost";
    private static final String RULES = "RULE:[2:$1-$2]s/-/_/g RULE:[1:$1]";
    private static final byte[] NOTHING = {};
    private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule";

    @TempDir
    static Path folder;

    private static SimpleKdcServer kerberos;

    @BeforeAll
    static void startKerberos() throws KrbException, IOException {
        kerberos = new SimpleKdcServer();
        kerberos.setWorkDir(folder.toFile());
        kerberos.setKdcHost("127.0.0.1");
        kerberos.setKdcRealm(REALM);
        kerberos.setAllowUdp(false);
        kerberos.setKdcTcpPort(FreePorts.next());
        kerberos.init();
        kerberos.start();
        kerberos.createAndExportPrincipals(
                keys().toFile(), SERVER, "bob", "eve", "hbase/h-1", "root", PEERS, MEMBER, STRANGER);
        Files.writeString(folder.resolve("jaas.conf"), section("Server", SERVER));
        Files.writeString(
                folder.resolve("bare.conf"),
                Files.readString(folder.resolve("krb5.conf")).replaceAll("default_realm.*", ""));
        Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost.paddock.test localhost\n");
        Configuration.setConfiguration(new Principals());
    }

    @AfterAll
    static void stopKerberos() throws KrbException {
        Configuration.setConfiguration(null);
        kerberos.stop();
    }

    private static String section(String name, String principal) {
        return name + " { " + MODULE + " required useKeyTab=true storeKey=true useTicketCache=false keyTab=\"" + keys()
                + "\" principal=\"" + principal + "@" + REALM + "\"; };\n";
    }

    private static Path keys() {
        return folder.resolve("keys");
    }

    /** The JAAS sections of the clients in this JVM: one for each principal, with the principal's name. */
    private static final class Principals extends Configuration {
        @Override
        public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
            Map<String, String> options = Map.of(
                    "useKeyTab", "true",
                    "keyTab", keys().toString(),
                    "storeKey", "true",
                    "useTicketCache", "false",
                    "doNotPrompt", "true",
                    "refreshKrb5Config", "true",
                    "principal", name + "@" + REALM);
            return new AppConfigurationEntry[] {
                new AppConfigurationEntry(MODULE, LoginModuleControlFlag.REQUIRED, options)
            };
        }
    }

    private static EnsembleSettings settings(ServerKind kind) {
        return EnsembleSettings.of(kind, 1)
                .withJvmArgument("-Djava.security.krb5.conf=" + folder.resolve("krb5.conf"))
                .withJvmArgument("-Djava.security.auth.login.config=" + folder.resolve("jaas.conf"))
                .withJvmArgument(
                        "-Dzookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
                .withJvmArgument("-Dzookeeper.superUser=root@" + REALM);
    }

    @ParameterizedTest
    @EnumSource(names = "PADDOCK")
    void aPrincipalCanProtectItsZnodesFromOtherClients(ServerKind kind) throws Exception {
        EnsembleSettings settings = settings(kind);
        if (kind == ServerKind.PADDOCK) {
            // Paddock needs neither a default realm nor name resolution. This hosts file gives the host a name without
            // a key.
            settings = settings.withJvmArgument("-Djava.security.krb5.conf=" + folder.resolve("bare.conf"))
                    .withJvmArgument("-Djdk.net.hosts.file=" + folder.resolve("hosts"));
        }
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings);
                StateRecordingClient bob = client(ensemble, "bob");
                StateRecordingClient eve = client(ensemble, "eve");
                StateRecordingClient root = client(ensemble, "root")) {
            bob.zookeeper().create("/own", new byte[0], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);

            assertThat(who(bob)).containsExactlyInAnyOrder("ip:127.0.0.1", "sasl:bob@" + REALM);
            assertThat(bob.zookeeper().getData("/own", false, null)).isEmpty();
            assertThat(root.zookeeper().getData("/own", false, null)).isEmpty();
            assertThatThrownBy(() -> eve.zookeeper().getData("/own", false, null))
                    .isInstanceOf(KeeperException.NoAuthException.class);
            assertThatWhoProvesNothingIsRefused(ensemble);
            if (kind == ServerKind.PADDOCK) {
                // ZooKeeper closes the connection without an answer.
                assertThatIsRefused(ensemble, client -> asBob(() -> emptyLastWord(client)));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"PADDOCK,DEFAULT,sasl:bob,sasl:hbase", "PADDOCK," + RULES + ",sasl:bob,sasl:hbase_h_1"})
    void theSettingsDetermineTheNameOfAPrincipal(ServerKind kind, String rules, String ofBob, String ofHbase)
            throws Exception {
        EnsembleSettings settings = settings(kind)
                .withJvmArgument("-Dzookeeper.security.auth_to_local=" + rules)
                .withJvmArgument("-Dzookeeper.kerberos.removeHostFromPrincipal=true")
                .withJvmArgument("-Dzookeeper.kerberos.removeRealmFromPrincipal=true");
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings);
                StateRecordingClient bob = client(ensemble, "bob");
                StateRecordingClient hbase = client(ensemble, "hbase/h-1")) {
            assertThat(who(bob)).contains(ofBob);
            assertThat(who(hbase)).contains(ofHbase);
        }
    }

    @Test
    @Tag("release")
    void zooKeeperGivesPrincipalsTheSameNamesAndPermissions() throws Exception {
        aPrincipalCanProtectItsZnodesFromOtherClients(ServerKind.ZOOKEEPER);
        theSettingsDetermineTheNameOfAPrincipal(ServerKind.ZOOKEEPER, "DEFAULT", "sasl:bob", "sasl:hbase");
        theSettingsDetermineTheNameOfAPrincipal(ServerKind.ZOOKEEPER, RULES, "sasl:bob", "sasl:hbase_h_1");
    }

    @Test
    void aServerJoinsTheEnsembleOnlyWithThePrincipalOfAMember() throws Exception {
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .withJvmArgument("-Djava.security.krb5.conf=" + folder.resolve("krb5.conf"))
                .withConfig("quorum.auth.enableSasl", "true")
                .withConfig("quorum.auth.learnerRequireSasl", "true")
                .withConfig("quorum.auth.serverRequireSasl", "true")
                .withConfig("quorum.auth.kerberos.servicePrincipal", PEERS);
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings)) {
            ServerProcess stranger = ensemble.server(3);
            stranger.startWith(peerJaas(STRANGER));
            ensemble.server(1).startWith(peerJaas(MEMBER));
            ensemble.server(2).startWith(peerJaas(MEMBER));
            ensemble.server(1).awaitServing(Deadline.in(START));
            ensemble.server(2).awaitServing(Deadline.in(START));

            soon().await(
                            "a refusal of the stranger",
                            () -> logOf(ensemble.server(1)).contains("but found " + STRANGER));
            assertThat(stranger.words().role()).isEmpty();
            stranger.kill9();
            stranger.startWith(peerJaas(MEMBER));
            stranger.awaitServing(Deadline.in(START));
            try (RawClient client = RawClient.openSession(stranger.address(), TIMEOUT_MS)) {
                assertThat(client.call(Requests.create(1, "/joined", "x", 0), soon())
                                .error())
                        .isZero();
            }
        }
    }

    private static String logOf(ServerProcess server) {
        try {
            return Files.readString(server.log());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static List<String> peerJaas(String learner) throws IOException {
        Path file = folder.resolve(learner.replace('/', '-') + ".conf");
        Files.writeString(file, section("QuorumServer", PEERS) + section("QuorumLearner", learner));
        return List.of("-Djava.security.auth.login.config=" + file);
    }

    private static void assertThatWhoProvesNothingIsRefused(LocalEnsemble ensemble) throws Exception {
        assertThatIsRefused(ensemble, client -> "nonsense".getBytes(StandardCharsets.US_ASCII));
        assertThatIsRefused(ensemble, client -> asBob(KerberosTest::ticketForAnotherService));
    }

    private static byte[] asBob(Callable<byte[]> action) throws Exception {
        LoginContext bob = new LoginContext("bob");
        bob.login();
        return Subject.callAs(bob.getSubject(), action);
    }

    private static void assertThatIsRefused(LocalEnsemble ensemble, Talk talk) throws Exception {
        try (RawClient client = RawClient.openSession(ensemble.server(1).address(), TIMEOUT_MS)) {
            byte[] lastWord = talk.lastWord(client);

            assertThat(sendToken(client, lastWord).error()).isEqualTo(AUTH_FAILED);

            assertThat(client.take(soon())).isInstanceOf(Received.End.class);
        }
    }

    /** Returns the last token that the client sends before the server refuses it. */
    @FunctionalInterface
    private interface Talk {
        byte[] lastWord(RawClient client) throws Exception;
    }

    private static byte[] ticketForAnotherService() throws GSSException {
        return contextFor("hbase/h-1").initSecContext(NOTHING, 0, 0);
    }

    /** Wraps an empty message instead of the client's choice of security layer. */
    private static byte[] emptyLastWord(RawClient client) throws Exception {
        GSSContext context = contextFor(SERVER);
        Received.Reply welcome = sendToken(client, context.initSecContext(NOTHING, 0, 0));
        byte[] token = new WireReader(welcome.body()).buffer().orElseThrow().toArray();
        context.initSecContext(token, 0, token.length);
        sendToken(client, NOTHING);
        return context.wrap(NOTHING, 0, 0, new MessageProp(false));
    }

    private static GSSContext contextFor(String service) throws GSSException {
        GSSManager manager = GSSManager.getInstance();
        GSSName name = manager.createName(service + "@" + REALM, new Oid("1.2.840.113554.1.2.2.1"));
        return manager.createContext(name, new Oid("1.2.840.113554.1.2.2"), null, GSSContext.DEFAULT_LIFETIME);
    }

    private static Received.Reply sendToken(RawClient client, byte[] token) throws Exception {
        Bytes body = new WireWriter().buffer(Optional.of(Bytes.copyOf(token))).toBytes();
        return client.call(new Request(1, OpCode.SASL, body), soon());
    }

    private static StateRecordingClient client(LocalEnsemble ensemble, String principal) throws Exception {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, principal);
        config.setProperty(ZKClientConfig.ZOOKEEPER_SERVER_PRINCIPAL, SERVER + "@" + REALM);
        return new StateRecordingClient(ensemble.connectString(), TIMEOUT_MS, config)
                .await(KeeperState.SaslAuthenticated, soon());
    }

    private static List<String> who(StateRecordingClient client) throws InterruptedException {
        return client.zookeeper().whoAmI().stream()
                .map(info -> info.getAuthScheme() + ":" + info.getUser())
                .toList();
    }

    private static Deadline soon() {
        return Deadline.in(Duration.ofSeconds(60));
    }
}
