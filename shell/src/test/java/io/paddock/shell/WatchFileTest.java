package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.outcome.ExitStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code watch --file} keeps a file equal to a subtree, or fails and leaves it as it was. */
@OnAServer
class WatchFileTest {
    private static final String FIRST = "db_host='db1'\n";

    /** Adds the file to a log, in one step. */
    private static final String PROGRAM =
            "touch \"$0\"; cat \"$0\" \"$PADDOCK_FILE\" >\"$0.new\"; mv \"$0.new\" \"$0\"";

    private final ShellUnderTest shell = new ShellUnderTest(Map.of());

    @TempDir
    private Path directory;

    private String servers = "";
    private Path file;
    private Path log;

    @BeforeEach
    void takeAnEmptyTree(ServerUnderTest.Server server) throws Exception {
        servers = server.addressOfEmptyTree();
        file = Files.createDirectory(directory.resolve("etc")).resolve("app.env");
        log = directory.resolve("log");
        write("put -p /app/db/host db1");
    }

    @Test
    void theProgramRunsAtTheStartAndThenOnlyAfterAnotherText() throws Exception {
        Files.writeString(file, FIRST);
        try (ShellUnderTest.Running watch = watch(servers, "-n", "2")) {
            await(log, FIRST);
            write("set /app/db/host db1");
            write("create /app/port 80");

            assertThat(watch.join()).isEqualTo(ExitStatus.DONE);
        }
        assertThat(textOf(log)).isEqualTo(FIRST + FIRST + "port='80'\n");
        assertThat(file.getParent().toFile().list()).containsExactly("app.env");
    }

    /** A transaction changes all znodes at once, so a mixture has two values, and a part has fewer lines. */
    @Test
    void everyVersionOfTheFileShowsOneMoment() throws Exception {
        List<String> paths =
                IntStream.range(0, 300).mapToObj(key -> "/app/k" + key).toList();
        write("rm -r /app/db; "
                + paths.stream().map(path -> "create " + path + " 0").collect(Collectors.joining("; ")));
        ZooKeeper writer = new ZooKeeper(servers, 40_000, _ -> {});
        try (ShellUnderTest.Running watch = watch(servers)) {
            await(file, "k0='0'");
            for (int version = 1; version <= 100; version++) {
                byte[] data = Integer.toString(version).getBytes(StandardCharsets.UTF_8);
                writer.multi(
                        paths.stream().map(path -> Op.setData(path, data, -1)).toList());
                assertOneMoment(textOf(file).lines().toList());
            }
            await(log, "k99='100'");
            watch.interrupt();
        } finally {
            writer.close();
        }

        List<String> runs = textOf(log).lines().toList();
        for (int from = 0; from < runs.size(); from += paths.size()) {
            assertOneMoment(runs.subList(from, from + paths.size()));
        }
    }

    private static void assertOneMoment(List<String> lines) {
        assertThat(lines).hasSize(300);
        assertThat(lines.stream().map(line -> line.replaceFirst(".*=", "")).distinct())
                .hasSize(1);
    }

    @Test
    void theFileCatchesUpAfterALostConnectionAndReturnsAfterItsDeletion(ServerUnderTest.Server server)
            throws Exception {
        try (Relay relay = new Relay(server.address());
                ShellUnderTest.Running watch = watch(servers.replace(server.address(), relay.address()))) {
            await(log, FIRST);
            relay.cut();
            write("set /app/db/host db2");
            relay.reconnect();
            await(log, "db2");

            Files.delete(file);

            await(file, "db_host='db2'\n");
            watch.interrupt();
        }
    }

    @Test
    void theProgramRunsAlsoIfSomebodyElseHasWrittenTheNewTextFirst(ServerUnderTest.Server server) throws Exception {
        try (Relay relay = new Relay(server.address());
                ShellUnderTest.Running watch = watch(servers.replace(server.address(), relay.address()))) {
            await(log, FIRST);
            relay.cut();
            write("set /app/db/host db2; watch --file '" + file + "' -n 1 /app");
            relay.reconnect();

            await(log, "db2");
            watch.interrupt();
        }
    }

    /** No client can ask whether the server would answer without a login. */
    @Test
    void theFileIsPrivateAfterALogin() throws Exception {
        write("addauth digest shop:secret; watch --file '" + file + "' -n 1 /app");

        assertThat(mode()).isEqualTo("rw-------");
    }

    @Test
    void theFileBecomesPrivateWithItsDataUnlessAModeIsGiven() throws Exception {
        try (ShellUnderTest.Running watch = watch(servers)) {
            await(log, FIRST);
            assertThat(mode()).isEqualTo("rw-r--r--");

            write("setAcl /app/db/host ip:127.0.0.1:cdrwa");

            ShellUnderTest.await(() -> mode().equals("rw-------"), "a private file", shell.transcript());
            watch.interrupt();
        }
        write("watch --file '" + file + "' --mode 640 -n 1 /app");
        assertThat(mode()).isEqualTo("rw-r-----");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            create /app/db_host other              | has the key
            create -x /app/binary ff               | not text
            create /app/closed x world:anyone:a    | /app/closed
            """)
    void aStateThatTheFileCannotShowEndsTheWatchAndLeavesTheFile(String change, String message) throws Exception {
        try (ShellUnderTest.Running watch = watch(servers)) {
            await(log, FIRST);

            write(change);

            assertThat(watch.join()).isNotEqualTo(ExitStatus.DONE);
        }
        assertThat(shell.transcript().text()).contains(message);
        assertThat(textOf(file)).isEqualTo(FIRST);
        assertThat(textOf(log)).isEqualTo(FIRST);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --file DIR/app.env /mistyped           | /mistyped
            --file DIR/app.conf /app               | Give --format
            --file DIR/app.env --mode 999 /app     | three octal digits
            --file DIR --format env /app           | not a regular file
            --file DIR/missing/app.env /app        | Cannot write
            --file - --format env /app             | needs the name of a file
            --format env /app                      | need --file
            """)
    void aMistakeChangesNoFile(String arguments, String message) throws Exception {
        Files.writeString(file, "old");

        ExitStatus status = shell.run("-s", servers, "-c", "watch " + arguments.replace("DIR", "" + file.getParent()));

        assertThat(status).isNotEqualTo(ExitStatus.DONE);
        assertThat(shell.transcript().text()).contains(message);
        assertThat(textOf(file)).isEqualTo("old");
        assertThat(file.getParent().toFile().list()).containsExactly("app.env");
    }

    private ShellUnderTest.Running watch(String connectString, String... options) throws IOException {
        return shell.start(Stream.of(
                        Stream.of("-s", connectString, "--timeout", "12000", "watch", "--file", file.toString()),
                        Stream.of(options),
                        Stream.of("/app", "--", "sh", "-c", PROGRAM, log.toString()))
                .flatMap(words -> words)
                .toArray(String[]::new));
    }

    private void write(String commands) {
        assertThat(new ShellUnderTest(Map.of()).run("-s", servers, "-c", commands))
                .isEqualTo(ExitStatus.DONE);
    }

    private void await(Path which, String text) {
        ShellUnderTest.await(() -> textOf(which).contains(text), text + " in " + which, shell.transcript());
    }

    private String mode() {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String textOf(Path which) {
        try {
            return Files.readString(which);
        } catch (NoSuchFileException notYet) {
            return "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
