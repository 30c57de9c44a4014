package io.paddock.cluster.migration;

import static io.paddock.cluster.migration.Machine.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.admin.FourLetterClient;
import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.client.Clients;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The runbook with Debian's ZooKeeper and Paddock's package, both unpacked into a directory. The users {@code daemon} and
 * {@code nobody} stand for those of the two services, whose commands run without systemd.
 */
final class DebianRunbookTest {
    private static final Path PACKAGES = Path.of("target", "debian-zookeeper").toAbsolutePath();
    private static final Path CHECKOUT = Path.of("..", "..").toAbsolutePath();
    private static final String AS_ZOOKEEPER = "setpriv --reuid=daemon --regid=daemon --clear-groups ";
    private static final String AS_PADDOCK = "setpriv --reuid=nobody --regid=nogroup --clear-groups ";
    private static final String CONFIG = " /etc/zookeeper/conf/zoo.cfg";

    @TempDir
    private Path root;

    private final List<Process> zooKeepers = new ArrayList<>();
    private int port;

    @BeforeEach
    void install() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can act as two users");
        Clients.require(
                "Debian's ZooKeeper (test-cluster/programs/debian-zookeeper.sh)",
                List.of("test", "-d", PACKAGES.toString()));
        Clients.require("systemd-notify", List.of("systemd-notify", "--version"));
        port = FreePorts.next();
        succeed("for file in '" + PACKAGES + "'/*.deb '" + CHECKOUT
                + "'/dist/target/*.deb; do dpkg-deb -x \"$file\" .; done");
        Path libraries = Files.createDirectory(root.resolve("libraries"));
        for (String name : ServerKind.ZOOKEEPER.classPath().split(File.pathSeparator, -1)) {
            Path jar = Path.of(name);
            if (!jar.getFileName().toString().startsWith("zookeeper-")) {
                Files.copy(jar, libraries.resolve(jar.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        succeed("""
                paddock server --prepare
                chmod -R a+rX .
                ln -s conf_example /etc/zookeeper/conf
                echo 1 >/etc/zookeeper/conf/myid
                ln -sf /etc/zookeeper/conf/myid /var/lib/zookeeper/myid
                sed -i -E "s,=/(etc|var),=$PWD/\\1," /etc/zookeeper/conf/environment /etc/paddock/zoo.cfg
                echo 'JAVA_OPTS=-Dzookeeper.extendedTypesEnabled=true' >>/etc/zookeeper/conf/environment
                sed -i 's|^clientPort=.*|clientPort=PORT\\nclientPortAddress=127.0.0.1|' /etc/{paddock,zookeeper/conf}/zoo.cfg
                sed -i 's|^dataDir=.*|dataDir=/var/lib/zookeeper\\nadmin.enableServer=false|' /etc/zookeeper/conf/zoo.cfg
                echo 4lw.commands.whitelist=mntr >>/etc/zookeeper/conf/zoo.cfg
                install -d -m 0750 -o daemon -g daemon /var/{lib,log}/zookeeper
                install -d -m 0750 -o nobody -g nogroup /var/{lib,log}/paddock /run/paddock
                """.replace("PORT", Integer.toString(port)));
    }

    @AfterEach
    void stopServices() throws Exception {
        for (Process zooKeeper : zooKeepers) {
            zooKeeper.destroyForcibly().waitFor();
        }
        for (String data : List.of("zookeeper", "paddock")) {
            Path pid = root.resolve("var/lib/" + data + "/paddock.pid");
            if (Files.exists(pid)) {
                ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))
                        .ifPresent(ProcessHandle::destroyForcibly);
            }
        }
    }

    @Test
    void eachServiceGetsTheWholeTreeUnderItsOwnUser() throws Exception {
        long zooKeeper = startZooKeeper();
        createAndList("/before");
        succeed(AS_ZOOKEEPER + "paddock migrate prepare" + CONFIG);
        assertThat(succeed(AS_ZOOKEEPER + "paddock migrate switch --stop 'kill " + zooKeeper + "'" + CONFIG))
                .contains("Proved: the copy has the digest");

        for (String line : commandsForTheService()) {
            if (line.startsWith("ln ")) {
                assertThat(run(service()).output()).contains("belongs to the migrated data");
            }
            succeed(line.replace("paddock:", "nobody:"));
        }
        succeed(service());
        assertThat(run(AS_PADDOCK + "paddock migrate back" + CONFIG).output()).contains("as root", "keeps running");
        assertThat(createAndList("/between")).contains("before");

        assertThat(succeed("paddock migrate back" + CONFIG)).containsPattern(Site.LOAD_PROOF);
        startZooKeeper();
        assertThat(createAndList("/after")).contains("before", "between");
        succeed("test -z \"$(find /var/lib/zookeeper ! -user daemon | tee -a /dev/stderr)\"");
    }

    private static List<String> commandsForTheService() throws IOException {
        List<String> commands = Files.readAllLines(CHECKOUT.resolve("docs/zookeeper/migrate.md")).stream()
                .dropWhile(line -> !line.equals("## Run Paddock as a service"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("       ") && !line.contains("systemctl"))
                .map(String::strip)
                .toList();
        assertThat(commands).anyMatch(line -> line.startsWith("ln "));
        return commands;
    }

    private String service() throws IOException {
        Properties unit = new Properties();
        unit.load(new StringReader(Files.readString(root.resolve("lib/systemd/system/paddock.service"))));
        return "set -a; umask " + unit.getProperty("UMask") + "; " + unit.getProperty("Environment")
                + "; . /etc/default/paddock; python3 '"
                + Path.of("src/test/resources/systemd/start.py").toAbsolutePath() + "' journal " + AS_PADDOCK
                + unit.getProperty("ExecStart");
    }

    private long startZooKeeper() throws Exception {
        Path log = root.resolve("zookeeper.out");
        Process process = new ProcessBuilder(
                        bash(
                                ". /etc/zookeeper/conf/environment; exec " + AS_ZOOKEEPER
                                        + "\"$JAVA_HOME/bin/java\" -XX:+UseSerialGC " + Site.SCRIPT_OPTIONS
                                        + " $JAVA_OPTS"
                                        + " -cp /usr/share/java/zookeeper.jar:/usr/share/java/zookeeper-jute.jar:'libraries/*' $ZOOMAIN $ZOOCFG"))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        zooKeepers.add(process);
        FourLetterClient words = new FourLetterClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        Deadline.in(TIMEOUT)
                .await(
                        "ZooKeeper serves",
                        () -> !process.isAlive() || words.role().isPresent());
        assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
        return process.pid();
    }

    /** A TTL needs the option in ZooKeeper's environment file. */
    private List<String> createAndList(String path) throws Exception {
        try (OfficialClient client = OfficialClient.connect("127.0.0.1:" + port, Site.SESSION_TIMEOUT_MS)) {
            client.zookeeper()
                    .create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, null, 3_600_000);
            return client.zookeeper().getChildren("/", false);
        }
    }

    private String succeed(String script) throws Exception {
        ChildCommand.Result result = run(script);
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }

    private ChildCommand.Result run(String script) throws Exception {
        return ChildCommand.run(bash(script), TIMEOUT);
    }

    /** Moves the system's paths in the script below the root of this test. */
    private List<String> bash(String script) {
        return List.of(
                "env",
                "--chdir=" + root,
                "PATH=" + root + "/usr/bin:" + System.getenv("PATH"),
                "JAVA_HOME=" + System.getProperty("java.home"),
                "PADDOCK_HEAP=128m",
                "JVMFLAGS=" + Site.SCRIPT_OPTIONS,
                "bash",
                "-ec",
                script.replaceAll("(?<=[ =>:])/(?=etc/|var/|run/|usr/)", Matcher.quoteReplacement(root + "/")));
    }
}
