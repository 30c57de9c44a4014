package io.paddock.cluster.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.client.Clients;
import io.paddock.cluster.ensemble.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Debian package, unpacked into a folder. The tests run the commands of its unit as systemd would, without its sandbox. */
@Tag("surface")
final class DebianPackageTest {
    private static final String UNIT = "lib/systemd/system/paddock.service";
    private static final String USER = "nobody";

    /** Lintian unpacks and examines every jar. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    @TempDir
    private static Path root;

    private static Path archive;

    @BeforeAll
    static void unpack() throws Exception {
        Clients.require("dpkg-deb (Debian)", List.of("dpkg-deb", "--version"));
        try (Stream<Path> files = Files.list(Path.of("..", "..", "dist", "target"))) {
            archive = files.filter(file -> file.toString().endsWith(".deb"))
                    .findAny()
                    .orElseThrow();
        }
        succeed(List.of("dpkg-deb", "--extract", archive.toString(), root.toString()));
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @Test
    @Tag("release")
    void lintianFindsNoErrors() throws Exception {
        Clients.require("lintian", List.of("lintian", "--version"));

        assertThat(succeed(List.of("lintian", "--allow-root", "--fail-on", "error", archive.toString())))
                .doesNotContain("\nE: ");
    }

    @Test
    void aSnapshotIsOlderThanItsRelease() throws Exception {
        String version = archive.getFileName().toString().replaceAll("paddock_|_all\\.deb", "");

        assertThat(succeed(List.of("dpkg-deb", "--field", archive.toString(), "Version")))
                .endsWith("\n" + version.replace("-SNAPSHOT", "~snapshot") + "\n");
    }

    @Test
    void theExposureOfTheUnitIsBelowFour() throws Exception {
        Clients.require("systemd-analyze", List.of("systemd-analyze", "--version"));

        assertThat(succeed(List.of(
                        "systemd-analyze",
                        "security",
                        "--offline=true",
                        root.resolve(UNIT).toString())))
                .containsPattern("exposure level for paddock.service: [0-3]\\.\\d ")
                .doesNotContain("Unknown key", "Failed to parse");
    }

    @Test
    void theServiceStartsWithADataDirThatItsUserCannotCreate() throws Exception {
        assumeRoot();
        Path data = root.resolve("var/lib/zookeeper");
        configure(data);

        String started = succeed(start());

        long pid = Long.parseLong(Files.readString(root.resolve("run/paddock/paddock.pid")));
        ProcessHandle server = ProcessHandle.of(pid).orElseThrow();
        try {
            assertThat(server.info().user()).contains(USER);
            assertThat(data.resolve("paddock.pid")).hasContent(Long.toString(pid));
            assertThat(started).contains("MainPID=" + pid);
            List<String> log = Files.readAllLines(root.resolve("var/log/paddock/paddock.log"));
            assertThat(log).isNotEmpty();
            assertThat(Files.readAllLines(root.resolve("journal"))).containsOnlyOnce(log.get(0));
            assertThat(succeed(List.of(root + "/usr/share/paddock/bin/zkServer.sh", "status")))
                    .contains("Mode: standalone");
        } finally {
            server.destroyForcibly();
        }
    }

    @Test
    @Tag("release")
    void onlyAnInvalidConfigurationEndsTheRestarts() throws Exception {
        assumeRoot();
        Path config = root.resolve("etc/paddock/zoo.cfg");
        int finalStatus = Integer.parseInt(setting("RestartPreventExitStatus"));

        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String lines = "dataDir=" + root + "/var/lib/failing\nclientPortAddress=127.0.0.1\nclientPort="
                    + taken.getLocalPort() + "\n";
            Files.writeString(config, lines);
            ChildCommand.Result passing = ChildCommand.run(start(), TIMEOUT);
            Files.writeString(config, lines + "tickTime=soon\n");
            ChildCommand.Result lasting = ChildCommand.run(start(), TIMEOUT);

            assertThat(passing.output()).contains(":" + taken.getLocalPort());
            assertThat(passing.status()).isNotIn(0, finalStatus);
            assertThat(lasting.output()).contains("tickTime");
            assertThat(lasting.status()).isEqualTo(finalStatus);
        }
        assertThat(Files.readAllLines(root.resolve(UNIT)))
                .contains("Type=notify", "Restart=on-failure", "StartLimitIntervalSec=0");
    }

    @Test
    void aFolderThatHasDisappearedIsNotCreatedAgain() throws Exception {
        assumeRoot();
        Path data = root.resolve("mnt/disk/data");
        configure(data);
        prepareFolders();
        Files.move(data, root.resolve("unmounted"));
        Files.delete(root.resolve("var/lib/misc/paddock-data"));

        assertThat(prepareFolders()).contains(data + " was in use, and is now missing or empty. Mount its disk.");
        assertThat(data).doesNotExist();
    }

    @Test
    void anEmptyMountPointEndsTheStartButAWipedMemberStarts() throws Exception {
        assumeRoot();
        Path data = root.resolve("mnt/late");
        configure(data);
        prepareFolders();
        Files.delete(data.resolve("paddock.lock"));

        assertThatTheStartWaitsFor(data);

        Files.writeString(data.resolve("myid"), "1");
        prepareFolders();
    }

    @Test
    void anEmptyLogDirectoryEndsTheStartOnlyAfterTheServerHasUsedIt() throws Exception {
        assumeRoot();
        Path data = root.resolve("mnt/store");
        Path log = root.resolve("mnt/log");
        Files.writeString(root.resolve("etc/paddock/zoo.cfg"), "dataDir=" + data + "\ndataLogDir=" + log);
        prepareFolders();
        prepareFolders();

        Files.writeString(data.resolve("log-directory"), log + "\n");

        assertThatTheStartWaitsFor(log);
    }

    private static void assertThatTheStartWaitsFor(Path directory) throws Exception {
        ChildCommand.Result result = ChildCommand.run(command("ExecStartPre"), TIMEOUT);
        assertThat(result.output()).contains(directory + " was in use");
        assertThat(result.status()).isOne();
        assertThat(root.resolve(UNIT)).content().contains("ExecStartPre=+/");
    }

    @Test
    void systemdsCleanupKeepsTheNoteOfAMigration(@TempDir Path temporary) throws Exception {
        Clients.require("systemd-tmpfiles", List.of("systemd-tmpfiles", "--version"));
        Path note = Files.createFile(temporary.resolve("paddock-migration-1"));
        Path other = Files.createFile(temporary.resolve("other"));
        String rules = "d /var/tmp - - - 0\n" + Files.readString(root.resolve("usr/lib/tmpfiles.d/paddock.conf"));
        Path file = Files.writeString(root.resolve("cleanup.conf"), rules.replace("/var/tmp", temporary.toString()));

        succeed(List.of("systemd-tmpfiles", "--clean", file.toString()));

        assertThat(note).exists();
        assertThat(other).doesNotExist();
    }

    @Test
    void aLinkOfTheServicesUserDoesNotGiveItAFolderOfRoot() throws Exception {
        assumeRoot();
        Path system = Files.createDirectories(root.resolve("etc/cron.d"));
        succeed(List.of("install", "-d", "-o", USER, root.resolve("own").toString()));
        configure(Files.createSymbolicLink(root.resolve("own/data"), system));

        prepareFolders();

        assertThat(Files.getOwner(system).getName()).isEqualTo("root");
    }

    @ParameterizedTest
    @ValueSource(strings = {"java.env", "included.env", "zoo.cfg"})
    void aFileThatTheServicesUserCanChangeNeitherRunsAsRootNorGivesItAFolder(String name) throws Exception {
        assumeRoot();
        Path settings = root.resolve("etc/paddock");
        Path system = Files.createDirectories(root.resolve("etc/for-" + name));
        configure(system);
        Files.writeString(settings.resolve("java.env"), "echo java.env runs as $(id -un)\n. $ZOOCFGDIR/included.env\n");
        Files.writeString(settings.resolve("included.env"), "echo included.env runs as $(id -un)\n");
        succeed(List.of("chown", USER, settings.resolve(name).toString()));

        try {
            assertThat(prepareFolders())
                    .contains("Others than root can change " + settings.resolve(name), "included.env runs as " + USER)
                    .doesNotContain(name + " runs as root");
            assertThat(Files.getOwner(system).getName()).isEqualTo("root");
        } finally {
            Files.delete(settings.resolve("java.env"));
            Files.delete(settings.resolve("included.env"));
            succeed(List.of("chown", "root", settings.resolve("zoo.cfg").toString()));
        }
    }

    private static void assumeRoot() {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can give a folder to another user");
    }

    private static void configure(Path data) throws IOException {
        Files.writeString(
                root.resolve("etc/paddock/zoo.cfg"),
                "dataDir=" + data + "\nclientPortAddress=127.0.0.1\nclientPort=" + FreePorts.next() + "\n");
    }

    /** Does what precedes ExecStart, and returns a command that runs it until the service is ready or has failed. */
    private static List<String> start() throws Exception {
        Clients.require("systemd-notify", List.of("systemd-notify", "--version"));
        for (String folder : List.of("run/paddock", "var/log/paddock")) {
            succeed(List.of("install", "-d", "-o", USER, root.resolve(folder).toString()));
        }
        Files.deleteIfExists(root.resolve("var/log/paddock/paddock.log"));
        prepareFolders();
        List<String> start =
                new ArrayList<>(List.of("python3", "src/test/resources/systemd/start.py", root + "/journal"));
        start.addAll(List.of("setpriv", "--reuid=" + USER, "--regid=nogroup", "--clear-groups", "--no-new-privs"));
        start.addAll(command("ExecStart"));
        return start;
    }

    private static String prepareFolders() throws Exception {
        return succeed(command("ExecStartPre"));
    }

    /** Returns a command of the unit, with the unit's environment. */
    private static List<String> command(String key) throws IOException {
        List<String> command = new ArrayList<>(List.of("env", "--chdir=/", "USER=" + USER, "PADDOCK_HEAP=128m"));
        command.addAll(List.of(setting("Environment").split(" ")));
        command.addAll(List.of(setting(key).split(" ")));
        return command;
    }

    /** Returns a value of the unit, with its paths below the unpacked package. */
    private static String setting(String key) throws IOException {
        return Files.readAllLines(root.resolve(UNIT)).stream()
                .filter(line -> line.startsWith(key + "="))
                .findAny()
                .orElseThrow()
                .replaceFirst("^\\w+=[-+]*", "")
                .replaceAll("(^|[ =])/", "$1" + root + "/");
    }

    private static String succeed(List<String> command) throws IOException, InterruptedException {
        ChildCommand.Result result = ChildCommand.run(command, TIMEOUT);
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }
}
