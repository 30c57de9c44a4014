package io.paddock.server.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.config.ConfigException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ContainerPlannerTest {
    private static final String USERS = "ZOO_ENABLE_AUTH=yes ZOO_SERVER_USERS=ann ZOO_SERVER_PASSWORDS=secret";

    private final InMemoryHost host = new InMemoryHost();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ZOO_ENABLE_AUTHENTICATION=yes ZOOKEEPER_ID=2 | not understand ZOO_ENABLE_AUTHENTICATION.
            ZOOKEEPER_QUORUM_AUTH_ENABLED=true ZOO_SERVERS=a:1:2,b:1:2 | would run without quorum.auth.serverRequireSasl
            ZOOKEEPER_SESSION_REQUIRE_CLIENT_SASL_AUTH=true | would run without sessionRequireClientSASLAuth
            ZOO_SERVERS=a:1:2 ZOOKEEPER_SERVERS=a:1:2;b:1:2 | are both set
            ZOOKEEPER_SERVER_2=b:2888:3888 | would run alone
            ZOO_MYID=2 ZOO_SERVERS=a:1:2,b:1:2 | not understand ZOO_MYID
            ZOO_ENABLE_AUTH=on | ZOO_ENABLE_AUTH is 'on': expected yes or no
            ZOO_SERVER_ID=2 ZOO_SERVERS=a:1:2,b:1:2,c:1:2 ZOO_ENABLE_AUTH=yes | ZOO_ENABLE_AUTH needs ZOO_SERVER_USERS
            ZOO_ENABLE_AUTH=yes ZOO_SERVER_USERS=a,b ZOO_SERVER_PASSWORDS=c | ZOO_SERVER_USERS has 2 entries
            ZOO_SERVER_PASSWORDS_FILE=/missing | ZOO_SERVER_PASSWORDS_FILE is /missing
            ZOO_SERVER_USERS=a ZOO_SERVER_PASSWORDS=b | ZOO_SERVER_USERS would have no effect
            ALLOW_ANONYMOUS_LOGIN=no | no login is configured
            ZOO_MY_ID=1 ZOOKEEPER_SERVER_ID=2 ZOO_SERVERS=a:1:2,b:1:2 | ZOO_MY_ID is '1', but ZOOKEEPER_SERVER_ID is '2'
            ZOO_MY_ID=zk-1 ZOO_SERVERS=a:1:2,b:1:2 | the server's id is 'zk-1'
            ZOO_SERVERS=a:1:2::4,b:1:2::5 | the server's id is 1, but the servers are 4 5
            ZOO_SERVERS=a:2181,b:2181 | ZOO_SERVERS contains 'a:2181'
            ZOOKEEPER_SERVERS=a:1:2;b:1:2 | ZOOKEEPER_SERVERS needs ZOOKEEPER_SERVER_ID
            ZOOKEEPER_SERVER_ID=1 ZOOKEEPER_SERVERS=a:1:2,b:1:2 | with semicolons in between
            SERVER_ID=4 SERVER_COUNT=3 | the server's id is 4, but the servers are 1 2 3
            SERVER_ID=2 SERVER_COUNT=three | SERVER_COUNT is 'three'
            /zookeeper/data@bind /zookeeper/data/version-2/snapshot.1 | /zookeeper/txns for Debezium's image. ZOO_DATA_LOG_DIR
            ZOO_PORT_NUMBER=1 ZOOKEEPER_CLIENT_PORT=2 | give clientPort different values
            """)
    void aVariableThatCannotTakeEffectStopsTheStartWithItsName(String variables, String message) {
        assertThatThrownBy(host.with(variables)::containerPlan)
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ZOOKEEPER_ID=2",
                "ZOOKEEPER_AUTH_PROVIDER_1=a.B",
                "ZOOKEEPER_JAAS_LOGIN_RENEW=3600000",
                "ZOOKEEPER_REQUIRE_CLIENT_AUTH_SCHEME=sasl",
                "ZOOKEEPER_DATA_DIR=/elsewhere",
                "ZOOKEEPER_CONNECT=a:2181,b:2181",
                "ZOOKEEPER_QUORUM_AUTH_ENABLE_SASL=true",
                "ZOO_SSL_QUORUM_HOSTNAME_VERIFICATION=true",
                "ZOOKEEPER_SERVERS=zk:2181 ZOO_SERVERS=zk:2888:3888",
                "ZOO_SKIP_ACL=yes",
                "ZOO_ENABLE_AUTHENTICATION=no",
                "ZOO_SERVERS=zk:2181",
                "ZOO_MY_ID=zk-1",
                "ZOO_HEAP_SIZE=big"
            })
    void aHarmlessVariableWithoutEffectCausesOnlyAWarning(String variable) throws Exception {
        ContainerPlan usual = host.containerPlan();

        ContainerPlan plan = host.with(variable).containerPlan();

        assertThat(plan.warnings()).singleElement().asString().contains(variable.split("=", 2)[0]);
        assertThat(plan.files()).isEqualTo(usual.files());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ZOO_CFG_EXTRA=secureClientPort=2281 | secureClientPort=2281 clientPort=2181
            ZOO_CFG_EXTRA=secureClientPort=2181 | secureClientPort=2181
            ZOO_CFG_EXTRA=secureClientPort=2281 ZOO_SERVERS=server.1=a:1:2 | secureClientPort=2281 server.1=a:1:2
            ZOOKEEPER_SECURE_CLIENT_PORT=2281 | secureClientPort=2281
            ZOOKEEPER_GROUPS=1:2;3 ZOOKEEPER_WEIGHTS=5;0 | group.1=1:2 group.2=3 weight.1=5 weight.2=0 clientPort=2181
            ZOO_TLS_CLIENT_ENABLE=yes | secureClientPort=3181 clientPort=2181
            ZOO_STANDALONE_ENABLED=false ZOO_MY_ID=3 | server.3=localhost:2888:3888 clientPort=2181
            ZOO_STANDALONE_ENABLED=false ZOO_CFG_EXTRA=dynamicConfigFile=/members | clientPort=2181
            ZOO_SERVERS=a:1:2,b:1:2::7 ZOO_PORT_NUMBER=9 | server.1=a:1:2;9 server.7=b:1:2;9 clientPort=9
            SERVER_ID=2 SERVER_COUNT=2 | server.1=zookeeper-1:2888:3888 server.2=zookeeper-2:2888:3888 clientPort=2181
            SERVER_ID=1 SERVER_COUNT=1 | clientPort=2181
            SERVER_ID=7 SERVER_COUNT=3 ZOO_SERVERS=server.1=a:1:2;3 | server.1=a:1:2;3
            SERVER_ID=7 SERVER_COUNT=3 ZOO_CFG_EXTRA=server.1=a:1:2;3 | server.1=a:1:2;3
            ZOOKEEPER_SERVERS=server.1=a:1:2;3 ZOOKEEPER_CLIENT_PORT=tcp://10.0.0.1:2181 | server.1=a:1:2;3
            """)
    void theVariablesGiveThePortsOfTheirImage(String variables, String lines) throws Exception {
        ContainerPlan plan = host.with(variables).containerPlan();

        assertThat(file(plan, "/conf/zoo.cfg")
                        .text()
                        .lines()
                        .filter(line -> line.matches("(server|group|weight)\\..*|.*Port=.*")))
                .containsExactlyInAnyOrder(lines.split(" ", -1));
    }

    @Test
    void debeziumsVariablesGiveTheId() throws Exception {
        ContainerPlan plan = host.with("SERVER_ID=2 SERVER_COUNT=3").containerPlan();

        assertThat(file(plan, "/data/myid").text()).isEqualTo("2\n");
        assertThat(plan.warnings()).isEmpty();
    }

    @Test
    void aPlanFitsIntoAVariableHoweverLongTheClassPathIs() throws Exception {
        for (int i = 0; i < 1400; i++) {
            host.file("/jars/" + "long".repeat(25) + i + ".jar", "");
        }

        assertThat(host.with("CLASSPATH=/jars/*").containerPlan().assignments().toString())
                .hasSizeLessThan(128 << 10);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                USERS + " | sessionRequireClientSASLAuth=false",
                USERS + " | sessionRequireClientSASLAuth=true sessionRequireClientSASLAuth=false",
                "ZOO_TLS_QUORUM_ENABLE=yes | sslQuorum=false",
                "ZOOKEEPER_SSL_QUORUM=TRUE | tickTime=2000",
                "ZOO_CFG_ENFORCE_AUTH_ENABLED=true | tickTime=2000",
                "ZOOKEEPER_SSL_CLIENT_AUTH=need | ssl.clientAuth=want",
                "ZOOKEEPER_SKIP_ACL=no | skipACL=yes",
                "SERVER_COUNT=3 SERVER_ID=2 | tickTime=2000",
                "ZOO_SERVERS=a:1:2,b:1:2 | server.1=localhost:2888:3888"
            })
    void aMountedFileCannotLeaveAServerOpenOrAlone(String variables, String lines) {
        host.with(variables).file("/conf/zoo.cfg", "dataDir=/data\n" + lines.replace(' ', '\n'));

        assertThatThrownBy(host::containerPlan)
                .hasMessageContaining(variables.split("=", 2)[0] + " would have no effect");
    }

    @Test
    void anUpgradeDoesNotOpenThePlainPortOfAServerWithTls() throws Exception {
        host.with("ZOO_CFG_EXTRA=secureClientPort=2281 /data/store-1");

        ContainerPlan plan = host.containerPlan();

        assertThat(file(plan, "/conf/zoo.cfg").text()).doesNotContain("clientPort=");
        assertThat(file(plan, "/data/plain-port").text()).isEmpty();
        assertThat(file(host.with("ZOO_PORT=2181").containerPlan(), "/conf/zoo.cfg")
                        .text())
                .contains("clientPort=2181");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "secureClientPort=2281"})
    void aNewContainerWithTlsKeepsThePlainPortOfTheLastOne(String earlier) throws Exception {
        String note = file(host.with("ZOO_CFG_EXTRA=" + earlier).containerPlan(), "/data/plain-port")
                .text();
        host.with("ZOO_CFG_EXTRA=secureClientPort=2281 /data/store-1").file("/data/plain-port", note);

        ContainerPlan plan = host.containerPlan();

        assertThat(note).isNotEmpty();
        assertThat(file(plan, "/conf/zoo.cfg").text()).contains("clientPort=2181");
    }

    @Test
    void variablesCanMakeAServerAcceptTlsBeforeItConnectsWithTls() throws Exception {
        host.with("ZOO_TLS_QUORUM_ENABLE=no ZOO_CFG_portUnification=true"
                + " ZOO_CFG_ssl_quorum_keyStore_location=/k.pem ZOO_CFG_ssl_quorum_trustStore_location=/t.pem");

        assertThat(file(host.containerPlan(), "/conf/zoo.cfg").text())
                .contains(
                        "portUnification=true",
                        "ssl.quorum.keyStore.location=/k.pem",
                        "ssl.quorum.trustStore.location=/t.pem")
                .doesNotContain("sslQuorum=true");
    }

    @Test
    void twoValuesForATimeoutCauseOnlyAWarning() throws Exception {
        ContainerPlan plan =
                host.with("ZOO_TICK_TIME=500 ZOOKEEPER_TICK_TIME=900").containerPlan();

        assertThat(plan.warnings()).singleElement().asString().endsWith("uses ZOO_TICK_TIME.");
        assertThat(file(plan, "/conf/zoo.cfg").text()).contains("tickTime=500");
    }

    @Test
    void aMountedFileNeedNotRepeatAProtectionThatIsOnByDefault() throws Exception {
        host.with("ZOOKEEPER_SSL_QUORUM_HOSTNAME_VERIFICATION=true").file("/conf/zoo.cfg", "dataDir=/data");

        assertThat(host.containerPlan().step()).isEqualTo(ContainerPlan.Step.RUN);
    }

    @Test
    void theVariablesForUsersOverrideAJaasFileInJavaToolOptions() throws Exception {
        host.with(USERS + " JAVA_TOOL_OPTIONS=-Djava.security.auth.login.config=/client.conf");

        assertThat(file(host.containerPlan(), "/data/jaas.generated").text()).contains("user_ann");
    }

    @Test
    void aSystemPropertyCanSupplyTheProtectionThatAFileLacks() throws Exception {
        host.with(USERS + " KAFKA_OPTS=-Dzookeeper.sessionRequireClientSASLAuth=true")
                .file("/conf/zoo.cfg", "dataDir=/data");

        assertThat(host.containerPlan().warnings()).isEmpty();
    }

    @Test
    void aRestartAcceptsTheFilesOfTheFirstStart() throws Exception {
        ContainerPlan first = host.with(USERS + " ZOO_SERVERS=a:1:2,b:1:2 ZOO_MY_ID=2 /data@bind /datalog@bind")
                .containerPlan();
        first.files().forEach(file -> host.file(file.path().toString(), file.text()));

        ContainerPlan second = host.containerPlan();

        assertThat(second.warnings()).isEmpty();
        assertThat(second.directories()).isEqualTo(first.directories());
        assertThat(second.files())
                .containsExactly(file(first, "/data/jaas.generated"))
                .allMatch(ContainerPlan.NewFile::isSecret);
    }

    @Test
    void rootPlansWithTheAccessOfTheServersUser() throws Exception {
        ContainerPlan plan =
                host.with("PADDOCK_LAUNCH_LEAVES_ROOT=yes /bitnami@bind").containerPlan();

        assertThat(plan.user()).isEqualTo("1001:0");
        assertThat(plan.config()).hasToString("/bitnami/zookeeper/data/zoo.cfg");
    }

    @Test
    void rootLeavesAVolumeThatIsClosedToItToTheServersUser() throws Exception {
        ContainerPlan plan = host.with("PADDOCK_LAUNCH_LEAVES_ROOT=yes /data")
                .readOnly("/data")
                .containerPlan();

        assertThat(plan.step()).isEqualTo(ContainerPlan.Step.ASK_AGAIN);
        assertThat(plan.files()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0::/a/b, a/b/memory.max", "0::/a/b, a/memory.max", "4:memory:/a/b, memory/a/memory.limit_in_bytes"})
    void theHeapFitsTheLimitOfEachGroupAboveTheProcess(String membership, String file) throws Exception {
        host.file("/proc/self/cgroup", membership).file("/sys/fs/cgroup/" + file, (500 << 20) + "\n");

        assertThat(host.containerPlan().variables()).containsEntry("ZK_SERVER_HEAP", "200");
    }

    @Test
    void theHeapFitsALimitThatOnlyJavaFinds() throws Exception {
        assertThat(host.withMemory(500 << 20).containerPlan().variables()).containsEntry("ZK_SERVER_HEAP", "200");
    }

    @Test
    void aContainerThatReplacesZooKeepersUsesItsWholeMemory() throws Exception {
        host.with("PADDOCK_MIGRATE=yes /data/version-2/log.1").file("/sys/fs/cgroup/memory.max", (2L << 30) + "\n");

        ContainerPlan plan = host.containerPlan();

        assertThat(plan.step()).isEqualTo(ContainerPlan.Step.SWITCH);
        assertThat(plan.variables()).containsEntry("PADDOCK_HEAP", "1232m");
    }

    private static ContainerPlan.NewFile file(ContainerPlan plan, String path) {
        return plan.files().stream()
                .filter(file -> file.path().equals(Path.of(path)))
                .findFirst()
                .orElseThrow();
    }
}
