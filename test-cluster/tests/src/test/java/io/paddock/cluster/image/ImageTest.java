package io.paddock.cluster.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.tls.Certificates;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The image replaces the official, Bitnami's and Confluent's in existing deployments. */
@Tag("surface")
final class ImageTest {
    private static final String SERVING = "Paddock serves on";
    private static final String WAITING = "waits for its peers";
    private static final String OPTIONS = "tr '\\0' ' ' </proc/1/cmdline";
    private static final String USER = "stat -c %u:%g /proc/1/fd/..";

    @TempDir
    private static Path description;

    private static Image image;

    @TempDir
    private Path folder;

    private final List<Container> containers = new ArrayList<>();

    @BeforeAll
    static void build() throws Exception {
        image = Image.build(description);
    }

    @AfterAll
    static void removeImage() throws Exception {
        if (image != null) {
            image.remove();
        }
    }

    @AfterEach
    void removeContainers() {
        containers.forEach(Container::close);
    }

    @Test
    void onlyOneLayerHasTheRelease() throws Exception {
        List<Path> copies = new ArrayList<>();
        for (String layer : image.layers().split(":", -1)) {
            Path programs = Path.of(layer, "opt");
            if (Files.isDirectory(programs)) {
                try (Stream<Path> files = Files.walk(programs)) {
                    files.filter(file -> file.getFileName().toString().matches("paddock-server-.*\\.jar"))
                            .forEach(copies::add);
                }
            }
        }

        assertThat(copies).hasSize(1);
    }

    @Test
    void theOfficialImagesDeploymentWorksWithVolumesOfRootAndTheVariablesOfServices() throws Exception {
        Path data = volume();
        Path log = volume();
        Container server = container()
                .with("ZOO_MY_ID=1", "ZOO_SERVERS=server.1=localhost:2888:3888;2181", "ZOO_TICK_TIME=1500")
                .with("ZOO_4LW_COMMANDS_WHITELIST=ruok, conf", "ZOO_CFG_EXTRA=maxClientCnxns=7\nmaxSessionTimeout=9000")
                .with("ZOO_PORT=tcp://10.0.0.1:2181", "ZOO_SERVICE_HOST=10.0.0.1", "ZOO_PORT_2181_TCP_ADDR=10.0.0.1")
                .with("ZOOKEEPER_CLIENT_PORT=tcp://10.0.0.2:2181", "ZOOKEEPER_SERVICE_PORT_CLIENT=2181")
                .with("ZOOKEEPER_HOST=zk", "PADDOCK_IGNORED_VARIABLES=ZOOKEEPER_HOST")
                .mounting(data, "/data")
                .mounting(log, "/datalog")
                .withMemoryLimit(800)
                .start("zkServer.sh", "start-foreground")
                .awaitLog("binding to port /0.0.0.0:2181")
                .awaitLog(SERVING);

        assertThat(server.output("echo ruok | nc localhost 2181")).isEqualTo("imok");
        assertThat(server.output("./bin/zkServer.sh status")).contains("Mode: standalone");
        assertThat(server.output("curl -sf localhost:8080/commands/ruok")).contains("ruok");
        assertThat(server.output("wget -qO- localhost:8080/commands/ruok")).contains("ruok");
        assertThat(server.output("echo conf | nc localhost 2181"))
                .contains("tickTime=1500", "maxClientCnxns=7", "maxSessionTimeout=9000");
        assertThat(server.output(USER)).isEqualTo("1000:1000\n");
        assertThat(server.output(OPTIONS)).contains("-Xmx400m", "-XX:AOTCache");
        assertThat(server.output("cat /usr/share/doc/paddock/notices/THIRD-PARTY.txt"))
                .contains("rocksdbjni", "OpenJDK 25");
        assertThat(server.output("setpriv --reuid=1000 --regid=1000 --clear-groups cat /proc/1/maps"))
                .contains("/opt/paddock/runtime/lib/server/libjvm.so", "/opt/paddock/lib/server/server-runtime.aot");
        assertThat(server.output("paddock shell lock /lock -- echo held")).contains("held");
        assertThat(server.stop()).isZero();
        assertThat(server.log()).contains("connect with: paddock shell").doesNotContain("Warning:", "zoo.cfg:");
        assertThat(data.resolve("myid")).hasContent("1");
        assertThat(log.resolve("raft")).isDirectory();
    }

    @Test
    void bitnamisVariablesMakeOneEnsembleThatNeedsALoginForAnyUserWithAReadOnlyRoot() throws Exception {
        Path data = volumeOf(4711);
        Container first = bitnami(1).mounting(data, "/bitnami/zookeeper").start("/entrypoint.sh", "/run.sh");
        first.awaitLog(WAITING);
        assertThat(first.exec("zkServer.sh status").status()).isOne();
        assertThat(first.output("/opt/bitnami/scripts/zookeeper/healthcheck.sh"))
                .isEmpty();

        Container second = bitnami(2).inNetworkOf(first).start().awaitLog(SERVING);
        first.awaitLog(SERVING);

        assertThat(first.output("zkCli.sh create /a one")).contains("Created /a");
        assertThat(second.output("paddock shell -c 'sync /; get /a'")).endsWith("one\n");
        assertThat(second.exec("/opt/paddock/bin/shell.sh -s localhost:2182 create /b")
                        .status())
                .isEqualTo(4);
        assertThat(data.resolve("data/myid")).hasContent("1");
        assertThat(data.resolve("data/raft")).isDirectory();
        assertThat(first.log()).doesNotContain("s3cret");
    }

    private Container bitnami(int id) throws IOException {
        Path secrets = volume();
        Files.writeString(secrets.resolve("passwords"), "other,a\"s3cret\\\n");
        return container()
                .with("ZOO_SERVER_ID=" + id, "ZOO_PORT_NUMBER=218" + id, "ZOO_ENABLE_ADMIN_SERVER=no")
                .with("ZOO_SERVERS=127.0.0.1:2888:3888,127.0.0.2:2888:3888,127.0.0.3:2888:3888")
                .with("ZOO_ENABLE_AUTH=yes", "ZOO_SERVER_USERS=bob,ann", "ZOO_SERVER_PASSWORDS_FILE=/secrets/passwords")
                .with("ZOO_CLIENT_USER=ann", "ZOO_CLIENT_PASSWORD=a\"s3cret\\", "ZOO_HEAP_SIZE=128")
                .with("ZOO_ENABLE_QUORUM_AUTH=yes", "ZOO_QUORUM_LEARNER_USER=zk", "ZOO_QUORUM_LEARNER_PASSWORD=s3cret")
                .with("ZOO_QUORUM_SERVER_USERS=zk", "ZOO_QUORUM_SERVER_PASSWORDS=s3cret", "ZOO_DATA_LOG_DIR=")
                .mounting(secrets, "/secrets")
                .readOnlyAs(4711);
    }

    @Test
    @Tag("release")
    void confluentsVariablesMakeOneEnsembleThatItsToolsReach() throws Exception {
        Path data = volume();
        Path log = volume();
        Container first = confluent(1)
                .mounting(data, "/var/lib/zookeeper/data")
                .mounting(log, "/var/lib/zookeeper/log")
                .start("/etc/confluent/docker/run")
                .awaitLog(WAITING);
        assertThat(first.exec("cub zk-ready localhost:12181 1").status()).isOne();

        Container second = confluent(2).inNetworkOf(first).start().awaitLog(SERVING);

        assertThat(first.output("cub zk-ready localhost:12181 60")).isEmpty();
        assertThat(second.output("zookeeper-shell localhost:12181 ls /")).contains("[zookeeper]");
        // The client prints the event of its connection from another thread.
        assertThat(second.output(
                        "echo 'ls /' | zookeeper-shell localhost:12181 | grep -v -i -e watche -e '^$' | tail -1"))
                .isEqualTo("[zookeeper]\n");
        assertThat(second.output("echo ruok | nc -w 60 localhost 22181")).isEqualTo("imok");
        assertThat(second.output(OPTIONS)).contains("-Xmx128M");
        assertThat(second.output("paddock shell --operator get /zookeeper/paddock/rights"))
                .contains("super=true");
        assertThat(data.resolve("myid")).hasContent("1");
        assertThat(log.resolve("raft")).isDirectory();
    }

    private Container confluent(int id) throws IOException {
        return container()
                .with("ZOOKEEPER_SERVER_ID=" + id, "ZOOKEEPER_CLIENT_PORT=" + id + "2181", "ZOOKEEPER_TICK_TIME=2000")
                .with("ZOOKEEPER_SERVERS=localhost:12888:13888;localhost:22888:23888;localhost:32888:33888")
                .with("ZOOKEEPER_ADMIN_SERVER_PORT=808" + id, "ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL=2")
                .with("KAFKA_OPTS=-Dzookeeper.4lw.commands.whitelist=ruok", "KAFKA_HEAP_OPTS=-Xmx128M -Xms128M");
    }

    @Test
    void aSingleServerImportsBitnamisVolumeAndHasTlsMetricsAndTheOptionsOfJavaEnv() throws Exception {
        Path data = volume();
        saveZooKeepersData(data.resolve("zookeeper/data"));
        Path conf = volume();
        Files.writeString(conf.resolve("java.env"), "ZK_SERVER_HEAP=150\n");
        Certificates certificates = new Certificates(conf);
        certificates.make("server", "CN=server");
        Path keys = certificates.keys("server", "jks").getFileName();

        Container server = container()
                .with(
                        "ALLOW_ANONYMOUS_LOGIN=yes",
                        "ZOO_ENABLE_PROMETHEUS_METRICS=yes",
                        "ZOO_CFG_4lw_commands_whitelist=*")
                .with("ZOO_TLS_CLIENT_ENABLE=true", "ZOO_TLS_CLIENT_AUTH=none")
                .with("ZOO_TLS_CLIENT_KEYSTORE_FILE=/opt/bitnami/zookeeper/conf/" + keys)
                .with("ZOO_TLS_CLIENT_KEYSTORE_PASSWORD=" + Certificates.PASSWORD)
                .mounting(data, "/bitnami")
                .mounting(conf, "/opt/bitnami/zookeeper/conf")
                .withMemoryLimit(2048)
                .start()
                .awaitLog(SERVING);

        assertThat(server.output("paddock-shell get /old")).isEqualTo("kept\n");
        assertThat(server.output("echo ruok | openssl s_client -quiet -connect localhost:3181 2>&1 | grep imok"))
                .contains("imok");
        assertThat(server.output("curl -sf localhost:7000/metrics")).contains("znode_count");
        assertThat(server.output(USER)).isEqualTo("1001:0\n");
        assertThat(server.output(OPTIONS)).contains("-Xmx150m");
    }

    @Test
    @Tag("release")
    void aMountedConfigurationWinsAndTheLogNamesTheVariablesWithoutEffect() throws Exception {
        Path conf = volume();
        Files.writeString(conf.resolve("zoo.cfg"), "dataDir = /state\nclientPort=2190\ntickTime=2000\n");
        Path data = volume();

        Container server = container()
                .with("ZOO_TICK_TIME=2000", "ZOO_MAX_CLIENT_CNXNS=5", "PADDOCK_HEAP=256m")
                .mounting(conf, "/conf")
                .mounting(data, "/state")
                .withMemoryLimit(512)
                .start("bash", "-c", "zkServer.sh start && zkServer.sh status && zkServer.sh stop");

        assertThat(server.exitStatus()).as(server.log()).isZero();
        assertThat(server.log())
                .contains("/conf/zoo.cfg takes precedence over ZOO_MAX_CLIENT_CNXNS.", "a heap of 256m needs 584 MB")
                .contains("Client port found: 2190", "Mode: standalone", "STOPPED");
        assertThat(data.resolve("raft")).isDirectory();
    }

    @Test
    void volumesForZooKeepersFilesAloneStopTheFirstStart() throws Exception {
        Container server = container()
                .mounting(volume(), "/data/version-2")
                .mounting(volume(), "/datalog/version-2")
                .start();

        assertThat(server.exitStatus()).as(server.log()).isEqualTo(2);
        assertThat(server.log())
                .contains("Paddock cannot start: the volume at /data/version-2", "Mount a volume at /data too");
    }

    @Test
    void aManifestWithOneVolumeKeepsItsLogThereAndRunsOneJvmBeforeTheServer() throws Exception {
        Path data = volume();
        Path java = volume();
        Files.writeString(java.resolve("release"), "JAVA_VERSION=\"26\"\n");
        Files.setPosixFilePermissions(
                Files.writeString(
                        Files.createDirectory(java.resolve("bin")).resolve("java"),
                        "#!/bin/sh\necho A JVM starts >&2\nexec /usr/bin/java \"$@\"\n"),
                PosixFilePermissions.fromString("rwxr-xr-x"));

        Container server = container()
                .with(
                        "ZOO_STANDALONE_ENABLED=false",
                        "ZOOKEEPER_TCP_KEEP_ALIVE=true",
                        "ZOOKEEPER_ID=1",
                        "JAVA_HOME=/java",
                        "JVMFLAGS=")
                .mounting(data, "/data")
                .mounting(java, "/java")
                .start("sh", "-c", "chown -R zookeeper:zookeeper /data && exec zkServer.sh start-foreground")
                .awaitLog(SERVING);

        assertThat(data.resolve("raft")).isDirectory();
        assertThat(server.log()).containsOnlyOnce("Warning: the image does not understand ZOOKEEPER_ID");
        assertThat(server.log().lines().filter("A JVM starts"::equals)).hasSize(2);
        assertThat(server.output("/opt/bitnami/scripts/zookeeper/healthcheck.sh"))
                .isEmpty();
        assertThat(server.output("cat variables.txt")).contains("ZOO_TICK_TIME tickTime");
    }

    @Test
    void aMountedConfigurationCannotSwitchOffALoginSilently() throws Exception {
        Path conf = volume();
        Files.writeString(conf.resolve("zoo.cfg"), "dataDir=/data\nclientPort=2181\n");

        Container server = container()
                .with("ZOO_ENABLE_AUTH=yes", "ZOO_SERVER_USERS=ann", "ZOO_SERVER_PASSWORDS=secret")
                .mounting(conf, "/conf")
                .start();

        assertThat(server.exitStatus()).isEqualTo(2);
        assertThat(server.log())
                .contains("ZOO_ENABLE_AUTH would have no effect", "Add sessionRequireClientSASLAuth=true");
    }

    @Test
    void theDataOfAnEnsembleIsNotImportedWithoutTheOperator() throws Exception {
        Path data = volume();
        saveZooKeepersData(data);

        Container server = container()
                .with("ZOO_SERVERS=server.1=a:1:2;3 server.2=b:1:2;3 server.3=c:1:2;3")
                .mounting(data, "/data")
                .start();

        assertThat(server.exitStatus()).isEqualTo(2);
        assertThat(server.log()).contains("/data holds the data of a ZooKeeper ensemble", "'import'");
    }

    @Test
    void aPreparedContainerSwitchesAsZooKeepersUserAndLeavesGoingBackToAnotherOne() throws Exception {
        Path data = volume();
        saveZooKeepersData(data);
        assertThat(ChildCommand.run(List.of("chown", "-R", "4711:4711", data.toString()))
                        .status())
                .isZero();

        Container server = container()
                .with("ZOO_DATA_LOG_DIR=/data")
                .mounting(data, "/data")
                .start("migrate", "prepare")
                .awaitLog("Caught up");

        // These files do not show ZooKeeper's release.
        assertThat(server.output("paddock migrate switch --zookeeper-is-disabled"))
                .contains(SERVING);
        assertThat(server.output(USER)).isEqualTo("4711:4711\n");
        assertThat(server.output("paddock-shell get /old")).isEqualTo("kept\n");
        assertThat(server.exec("paddock migrate back").output()).contains("Stop the container");
        assertThat(server.stop()).isZero();
        Container back = container()
                .with("ZOO_DATA_LOG_DIR=/data")
                .mounting(data, "/data")
                .start("migrate", "back");
        assertThat(back.exitStatus()).as(back.log()).isZero();
    }

    @Test
    void snapshotsWithoutTheirLogAreNotImportedWithoutTheOperator() throws Exception {
        Path data = volume();
        saveZooKeepersData(data);
        Files.delete(data.resolve("version-2/log.2"));

        Container server = container().mounting(data, "/data").start();

        assertThat(server.exitStatus()).isEqualTo(2);
        assertThat(server.log()).contains("lacks its transaction log");
    }

    @Test
    void aMountedConfigurationCannotLeaveAServerAloneSilently() throws Exception {
        Path conf = volume();
        Files.writeString(conf.resolve("zoo.cfg"), "dataDir=/data\nclientPort=2181\n");

        Container server = container()
                .with("ZOO_SERVERS=a:1:2,b:1:2,c:1:2")
                .mounting(conf, "/conf")
                .start();

        assertThat(server.exitStatus()).isEqualTo(2);
        assertThat(server.log()).contains("this server would run alone");
    }

    @Test
    void variablesFromHooksAreCheckedToo() throws Exception {
        Path hooks = volume();
        Files.setPosixFilePermissions(
                Files.writeString(hooks.resolve("a.envsh"), "ZOO_SERVER=a:1:2\n"),
                PosixFilePermissions.fromString("rwxr-xr-x"));

        Container server = container().mounting(hooks, "/docker-entrypoint.d").start();

        assertThat(server.exitStatus()).isEqualTo(2);
        assertThat(server.log()).contains("not understand ZOO_SERVER.");
    }

    @Test
    void theSubcommandServerUsesTheVariablesAndJavaEnvDropsNoneOfTheirOptions() throws Exception {
        Path conf = volume();
        Files.writeString(conf.resolve("java.env"), "export SERVER_JVMFLAGS=-Xmx150m\n");
        Path data = volume();

        Container server = container()
                .with("ZOO_ENABLE_AUTH=yes", "ZOO_SERVER_USERS=admin", "ZOO_SERVER_PASSWORDS=secret")
                .with("JAVA_TOOL_OPTIONS=-XX:+UseG1GC -verbose:gc", "KAFKA_OPTS=-Dkept=yes")
                .mounting(conf, "/conf")
                .mounting(data, "/data")
                .start("paddock", "server")
                .awaitLog(SERVING);

        assertThat(server.output(OPTIONS)).contains("-Xmx150m", "-Dkept=yes", "jaas.generated");
        assertThat(server.output(USER)).isEqualTo("1000:1000\n");
        assertThat(data.resolve("myid")).hasContent("1");
    }

    @Test
    void aUserThatCannotWriteToTheVolumeGetsTheRemedy() throws Exception {
        Container server =
                container().mounting(volume(), "/data").readOnlyAs(4711).start();

        assertThat(server.exitStatus()).isOne();
        assertThat(server.log()).contains("user 4711 cannot write to /data", "chown -R 4711");
    }

    private Container container() throws IOException {
        Container container = new Container(image, folder).with("JVMFLAGS=-XX:TieredStopAtLevel=1");
        containers.add(container);
        return container;
    }

    /** Returns a folder as an engine creates it for a bind mount: only root can write to it. */
    private Path volume() throws IOException {
        return Files.setPosixFilePermissions(
                Files.createTempDirectory(folder, "volume"), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private Path volumeOf(int user) throws IOException {
        return Files.setAttribute(volume(), "unix:uid", user);
    }

    private static void saveZooKeepersData(Path dataDir) throws Exception {
        DataTree tree = new DataTree();
        tree.createNode("/old", "kept".getBytes(StandardCharsets.UTF_8), Ids.OPEN_ACL_UNSAFE, 0, -1, 1, 1);
        tree.lastProcessedZxid = 1;
        FileTxnSnapLog files = new FileTxnSnapLog(dataDir.toFile(), dataDir.toFile());
        files.save(tree, new ConcurrentHashMap<>(), true);
        files.close();
        // A log with only its header: the mark, the version and the id of the database.
        Files.write(
                dataDir.resolve("version-2/log.2"), HexFormat.of().parseHex("5a4b4c47" + "00000002" + "0".repeat(16)));
    }
}
