package io.paddock.cluster.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.admin.FourLetterClient;
import io.paddock.cluster.packages.Installation;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of docs/start/tutorial.md in the release archive, and compares their output with the page.
 *
 * <p>A first line {@code ...} stands for any lines. A block without a command is further output of the watch.
 */
@Tag("surface")
@Tag("release")
@Tag("timed")
final class TutorialTest {
    private static final Path PAGE = Path.of("..", "..", "docs/start/tutorial.md");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```console\n(.*?)^```$");
    private static final Pattern PROMPT = Pattern.compile("(?m)^(?=\\$ )");
    private static final Pattern CLIENT_PORT = Pattern.compile(":218([123])");

    private final int firstPort = freeFirstPort();
    private final List<Program> started = new ArrayList<>();
    private final List<String> watchOutput = new ArrayList<>();

    @TempDir
    private Path directory;

    private Path home;
    private String exports = "";
    private Program watch;
    private int killedId;

    @AfterEach
    void stop() throws IOException, InterruptedException {
        for (Program program : started) {
            program.kill();
        }
        for (int id = 1; id <= 3 && home != null; id++) {
            Path pid = home.resolve("data/ensemble/server" + id + "/data/paddock.pid");
            if (Files.exists(pid)) {
                ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))
                        .ifPresent(ProcessHandle::destroyForcibly);
            }
        }
    }

    @Test
    void everyCommandPrintsTheOutputOnThePage() throws Exception {
        home = Installation.unpackInto(directory).home();
        String page = CLIENT_PORT
                .matcher(Files.readString(PAGE))
                .replaceAll(port -> ":" + (firstPort + Integer.parseInt(port.group(1)) - 1));

        for (MatchResult block : BLOCK.matcher(page).results().toList()) {
            for (String step : PROMPT.splitAsStream(block.group(1)).toList()) {
                List<String> lines = step.lines().toList();
                if (step.startsWith("$ ")) {
                    follow(lines.get(0).substring(2), lines.subList(1, lines.size()));
                } else {
                    awaitWatchOutput(lines);
                }
            }
        }

        assertThat(started).hasSizeGreaterThan(10);
        assertThat(watch.awaitExit()).isZero();
    }

    private void follow(String command, List<String> expected) throws IOException, InterruptedException {
        if (command.startsWith("export ")) {
            exports += command + "\n";
        } else if (command.contains(" watch ")) {
            watch = start(command);
            awaitWatchOutput(expected);
        } else if (command.contains(" status")) {
            awaitRoles(command, expected);
        } else if (command.startsWith("kill ")) {
            killedId = awaitLeader();
            run(command.replaceFirst("server\\d", "server" + killedId), expected);
        } else if (command.contains(" -s ")) {
            run(command.replaceFirst(":\\d+", ":" + (firstPort + killedId - 1)), expected);
        } else {
            run(command, expected);
        }
    }

    private void run(String command, List<String> expected) throws IOException, InterruptedException {
        Program program = start(command);
        int status = program.awaitExit();
        String output = withoutProcessIds(program.lines());

        assertThat(status).as("%s%n%s", command, output).isEqualTo(command.endsWith("# fails") ? 1 : 0);
        if (expected.indexOf("...") == 0) {
            assertThat(output).as(command).endsWith(withoutProcessIds(expected.subList(1, expected.size())));
        } else {
            assertThat(output).as(command).isEqualTo(withoutProcessIds(expected));
        }
    }

    private static String withoutProcessIds(List<String> lines) {
        return String.join("\n", lines).replaceAll("process \\d+", "process N");
    }

    private void awaitWatchOutput(List<String> lines) throws InterruptedException {
        watchOutput.addAll(lines);
        watch.await("the watch prints " + watchOutput, () -> watch.lines().size() >= watchOutput.size());
        assertThat(watch.lines()).isEqualTo(watchOutput);
    }

    /** Waits for the end of an election, as the page asks the reader to. Any server may win it. */
    private void awaitRoles(String command, List<String> expected) throws IOException, InterruptedException {
        Deadline deadline = Deadline.in(Program.TIMEOUT);
        Program status;
        do {
            status = start(command);
            status.awaitExit();
        } while (!roles(status.lines()).equals(roles(expected)) && !deadline.hasPassed());
        assertThat(roles(status.lines())).as(command).isEqualTo(roles(expected));
    }

    private static List<String> roles(List<String> lines) {
        return lines.stream()
                .map(line -> line.replaceAll(":\\d+", ":PORT"))
                .sorted()
                .toList();
    }

    private int awaitLeader() throws InterruptedException {
        List<Integer> leaders = new ArrayList<>();
        Deadline.in(Program.TIMEOUT).await("a server leads", () -> {
            IntStream.rangeClosed(1, 3).filter(this::isLeader).forEach(leaders::add);
            return !leaders.isEmpty();
        });
        return leaders.get(0);
    }

    private boolean isLeader(int id) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), firstPort + id - 1);
        return new FourLetterClient(address).role().equals(Optional.of("leader"));
    }

    private Program start(String command) throws IOException {
        // Twice the shell's default, which the page relies on.
        String script = exports + command.replace("bin/shell.sh", "bin/shell.sh --connect-timeout 20000");
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", script)
                .directory(home.toFile())
                .redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("PADDOCK_HEAP", "128m");
        builder.environment().put("SERVER_JVMFLAGS", "-XX:TieredStopAtLevel=1");
        builder.environment().put("PADDOCK_CLIENT_PORT", Integer.toString(firstPort));
        builder.environment().put("PADDOCK_SERVERS", "127.0.0.1:" + firstPort);
        Program program = Program.start(builder, directory);
        started.add(program);
        return program;
    }

    /** start-ensemble.sh derives twelve ports from the first. All stay below the ranges that other tests claim. */
    private static int freeFirstPort() {
        int from = 4200 + 3 * (int) (ProcessHandle.current().pid() % 200);
        return IntStream.range(from, 5000)
                .filter(first -> IntStream.of(0, 707, 1707, 5899)
                        .flatMap(offset -> IntStream.range(first + offset, first + offset + 3))
                        .allMatch(TutorialTest::isFree))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
