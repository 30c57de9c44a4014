package io.paddock.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.client.Clients;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.ReleasedBuild;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades, downgrades and restarts a server with the scripts of both releases. They run as a user that cannot write to
 * the installations, so no release trains its caches.
 */
final class ScriptedUpgradeTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Path CHECKOUT = Path.of("..", "..").toAbsolutePath().normalize();
    private static final String HOME = "usr/share/paddock";

    @TempDir
    private Path directory;

    /** The files of the Debian package of this build. */
    private Path current;

    /** The file system of the machine. */
    private Path root;

    private Path config;
    private Path data;
    private int port;
    private final List<String> written = new ArrayList<>();

    @BeforeEach
    void configure() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can run a server as another user");
        Clients.require("dpkg-deb (Debian)", List.of("dpkg-deb", "--version"));
        Clients.require("systemd-notify", List.of("systemd-notify", "--version"));
        current = directory.resolve("current");
        root = directory.resolve("root");
        config = root.resolve("etc/paddock/zoo.cfg");
        data = root.resolve("var/lib/paddock");
        port = FreePorts.next();
        succeed(bash("""
                chmod 755 .
                dpkg-deb --raw-extract "$CHECKOUT"/dist/target/*.deb current
                cp -a current root
                mkdir -p root/run/systemd/system programs
                install -d -o nobody root/{var/lib,var/log,run}/paddock
                for name in systemctl systemd-run getent install paddock; do
                  ln -s "$CHECKOUT/test-cluster/tests/src/test/resources/systemd/manager.sh" "programs/$name"
                done
                """));
        configure("");
    }

    @AfterEach
    void stopServer() throws IOException {
        if (data != null && Files.exists(data.resolve("paddock.pid"))) {
            ProcessHandle.of(pid()).ifPresent(server -> {
                server.destroyForcibly();
                server.onExit().join();
            });
        }
    }

    @Test
    void aLinkTheManualsStepsAndTheDebianPackageLeadUpAndBackToThePreviousRelease() throws Exception {
        Path earlier = assemble(ReleasedBuild.PREVIOUS);
        succeed(script(link(earlier), "zkServer.sh", "start"));
        assertServing(earlier);

        switchTheLink(earlier);
        followTheManualAndInstallThePackage(earlier);
    }

    private void switchTheLink(Path earlier) throws Exception {
        for (Path release : List.of(current, earlier)) {
            succeed(script(link(release), "zkServer.sh", "restart"));
            assertServing(release);
        }
    }

    private void followTheManualAndInstallThePackage(Path earlier) throws Exception {
        for (List<Path> step : List.of(List.of(earlier, current), List.of(current, earlier))) {
            succeed(script(step.get(0).resolve(HOME), "stop-server.sh"));
            succeed(script(step.get(1).resolve(HOME), "start-server.sh", "--daemon"));
            assertServing(step.get(1));
        }

        configure("tickTime=soon");
        assertThat(install(earlier, current)).contains("tickTime", "The previous release keeps running");
        assertServing(earlier);
        configure("");
        install(current, current);
        assertServing(current);
        install(current, earlier);
        assertServing(earlier);
    }

    @Test
    void aServerHasZooKeepersNameAndOutlivesARestartThatCannotSucceed() throws Exception {
        Path home = current.resolve(HOME);
        succeed(script(home, "zkServer.sh", "start"));
        long pid = pid();

        assertThat(processesCalled("io.paddock.server.QuorumPeerMain")).contains(Long.toString(pid));

        Map<String, String> mistakes = Map.of(
                "tickTime=soon", "",
                "secureClientPort=1\nssl.keyStore.location=/absent.p12\nssl.trustStore.location=/absent.p12", "",
                "#ZOO_ENABLE_AUTH", "ZOO_ENABLE_AUTH=yes",
                "#agent", "SERVER_JVMFLAGS=-javaagent:/absent.jar",
                "#heap", "SERVER_JVMFLAGS=-Xmx1gg");
        for (Map.Entry<String, String> mistake : mistakes.entrySet()) {
            configure(mistake.getKey());
            Files.writeString(config.resolveSibling("java.env"), mistake.getValue());

            ChildCommand.Result restart = ChildCommand.run(script(home, "zkServer.sh", "restart"), TIMEOUT);

            assertThat(restart.output()).contains("Process " + pid + " is left running");
            assertThat(restart.status()).isOne();
            assertServing(current);
        }
    }

    /** Asks the search of jcmd, which would itself send its command to the servers of other tests too. */
    private List<String> processesCalled(String name) throws Exception {
        Path source = Files.writeString(directory.resolve("Search.java"), """
                class Search {
                    public static void main(String[] names) {
                        new sun.tools.common.ProcessArgumentMatcher(names[0])
                                .getVirtualMachinePids(null)
                                .forEach(System.out::println);
                    }
                }
                """);
        return succeed(List.of(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "--add-modules=jdk.jcmd",
                        "--add-exports=jdk.jcmd/sun.tools.common=ALL-UNNAMED",
                        source.toString(),
                        name))
                .lines()
                .toList();
    }

    /** Arranges the scripts and jars of a release as in its Debian package. */
    private Path assemble(String commit) throws Exception {
        Path jars = Path.of(ReleasedBuild.of(commit).classPath().split(File.pathSeparator, -1)[0])
                .getParent();
        succeed(bash("""
                home=earlier/usr/share/paddock
                mkdir -p sources $home/lib/server earlier/lib/systemd/system
                git -C "$CHECKOUT" archive "$1" bin conf dist/src/deb | tar -x -C sources
                cp -r sources/{bin,conf} $home
                cp -r "$2"/{paddock-server-*.jar,lib} $home/lib/server
                install sources/dist/src/deb/prepare-folders.sh $home/bin
                cp sources/dist/src/deb/paddock.service earlier/lib/systemd/system
                cp -r sources/dist/src/deb/control earlier/DEBIAN
                chmod -R a+rX earlier
                """, commit, jars.toString()));
        return directory.resolve("earlier");
    }

    /** Replaces one package by another in the order of dpkg, with the paths of their scripts below the root. */
    private String install(Path from, Path to) throws Exception {
        return succeed(bash("""
                run() {
                  PATH=$PWD/programs:$PATH sh -c "$(sed -E "s,([ =-])/(usr|etc|var|run)/,\\\\1$ROOT/\\\\2/,g" "$1")" "$@"
                }
                run "$1/DEBIAN/prerm" upgrade
                rm -r root/usr/share/paddock
                cp -a "$2/usr/share/paddock" root/usr/share
                cp -a "$2/lib" root
                run "$2/DEBIAN/postinst" configure 0
                """, from.toString(), to.toString()));
    }

    private Path link(Path release) throws IOException {
        Path link = directory.resolve("paddock");
        Files.deleteIfExists(link);
        return Files.createSymbolicLink(link, release.resolve(HOME));
    }

    private void configure(String lines) throws IOException {
        Files.writeString(
                config,
                "dataDir=" + data + "\nclientPortAddress=127.0.0.1\nclientPort=" + port + "\nadmin.enableServer=false\n"
                        + lines + "\n");
    }

    /** Checks that the server of this release has all earlier writes, and adds one. */
    private void assertServing(Path release) throws Exception {
        try (Stream<Path> files = Files.list(release.resolve(HOME).resolve("lib/server"))) {
            String jar = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".jar"))
                    .findAny()
                    .orElseThrow();
            assertThat(Path.of("/proc/" + pid() + "/cmdline")).content().contains("/" + jar);
        }
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, 30_000, event -> {});
        try {
            assertThat(client.getChildren("/", false)).containsAll(written);
            String name = "step-" + written.size();
            client.create("/" + name, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            written.add(name);
        } finally {
            client.close();
        }
    }

    private long pid() throws IOException {
        return Long.parseLong(Files.readString(data.resolve("paddock.pid")).strip());
    }

    private List<String> script(Path home, String name, String... arguments) {
        List<String> command = environment();
        command.addAll(List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
        command.add(home.resolve("bin").resolve(name).toString());
        command.addAll(List.of(arguments));
        command.add(config.toString());
        return command;
    }

    private List<String> bash(String text, String... arguments) {
        List<String> command = environment();
        command.addAll(List.of("bash", "-ec", text, "bash"));
        command.addAll(List.of(arguments));
        return command;
    }

    private List<String> environment() {
        return new ArrayList<>(List.of(
                "env",
                "--chdir=" + directory,
                "JAVA_HOME=" + System.getProperty("java.home"),
                "PADDOCK_HEAP=128m",
                "PADDOCK_TRAINING_DELAY=never",
                "JVMFLAGS=-XX:TieredStopAtLevel=1",
                "CHECKOUT=" + CHECKOUT,
                "ROOT=" + root,
                "DATA=" + data));
    }

    private static String succeed(List<String> command) throws IOException, InterruptedException {
        ChildCommand.Result result = ChildCommand.run(command, TIMEOUT);
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }
}
