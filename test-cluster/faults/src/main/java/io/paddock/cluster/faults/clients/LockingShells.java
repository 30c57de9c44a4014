package io.paddock.cluster.faults.clients;

import io.paddock.cluster.time.Deadline;
import io.paddock.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * Processes of the shell that run a program under {@code lock} or {@code elect}, again and again, in sessions so short that
 * faults end them. The kernel detects two holders: the program and its child hold a file lock until they die. Owned by
 * one thread.
 */
public final class LockingShells implements AutoCloseable {
    private static final String QUEUE = "/shell-lock";
    private static final int TIMEOUT_MS = 5_000;
    private static final int TURNS_MAX = 20_000;

    /** Outlasts a session, and ignores SIGTERM until the round is over. */
    private static final String PROGRAM = """
            trap '' TERM
            exec 9>>held
            if flock -n 9; then state=alone; else state=overlap; fi
            echo "$state $PADDOCK_FENCE $(date +%s%3N)" >>runs
            sleep 12 &
            trap '[ ! -e over ] || kill -9 $! $$' TERM
            wait $! || wait $!
            """;

    private final Path directory;
    private final List<Process> shells = new ArrayList<>();
    private final List<Span> fastClocks = new ArrayList<>();
    private final List<String> exits = new ArrayList<>();

    /** Starts nothing yet. The shells keep their files and logs in this new directory. */
    public LockingShells(Path directory) {
        this.directory = directory;
    }

    /** Starts one shell for the whole round. {@code command} is {@code lock} or {@code elect}. */
    public void start(String command, String connectString) throws IOException {
        if (shells.isEmpty()) {
            Files.writeString(Files.createDirectory(directory).resolve("program"), "cd \"${0%/*}\"\n" + PROGRAM);
        }
        String line = command + " " + QUEUE + " -- sh -c 'exec sh \"$PROGRAM\"'";
        Path script = Files.write(directory.resolve(command), Collections.nCopies(TURNS_MAX, line));
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                // As in an installation. Starting the servers' Log4j would double the CPU time.
                "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                "-cp",
                System.getProperty("java.class.path"),
                Shell.class.getName(),
                "--server=" + connectString,
                "--timeout=" + TIMEOUT_MS,
                "--keep-going",
                "--file=" + script);
        builder.environment().put("PROGRAM", directory.resolve("program").toString());
        shells.add(builder.redirectErrorStream(true)
                .redirectOutput(directory.resolve(command + ".log").toFile())
                .start());
    }

    /** Records that a server's clock ran fast until now. It may expire a session early, which only fencing covers. */
    public void allowOverlapsSince(Instant from) {
        fastClocks.add(new Span(from, Instant.now().plusMillis(TIMEOUT_MS)));
    }

    /** Waits until a program has run, so that the check means something. Then ends the shells with their programs. */
    public void stop(Deadline deadline) throws IOException, InterruptedException {
        deadline.await("a shell runs its program, see " + directory, () -> Files.exists(directory.resolve("runs")));
        Files.createFile(directory.resolve("over"));
        for (Process shell : shells) {
            if (!shell.isAlive()) {
                exits.add("a shell exited with status " + shell.exitValue() + ", see " + directory);
            }
            shell.destroy();
        }
        deadline.await("the shells end, see " + directory, () -> shells.stream().noneMatch(Process::isAlive));
    }

    /** Returns the names of the shells' ephemerals. Call it after {@link #stop}. */
    public static List<String> remaining(ZooKeeper zookeeper) throws KeeperException, InterruptedException {
        return zookeeper.getChildren(QUEUE, false);
    }

    /** Returns a description of each moment with two holders. Call it after {@link #stop}. */
    public List<String> problems() throws IOException {
        List<String> problems = new ArrayList<>(exits);
        long previousFence = 0;
        for (String run : Files.readAllLines(directory.resolve("runs"))) {
            String[] words = run.split(" ", -1);
            long fence = Long.parseLong(words[1]);
            Instant at = Instant.ofEpochMilli(Long.parseLong(words[2]));
            boolean isAlone = words[0].equals("alone");
            if ((!isAlone || fence <= previousFence) && fastClocks.stream().noneMatch(span -> span.contains(at))) {
                problems.add("at " + at + ", the program with the fence " + fence + " started "
                        + (isAlone ? "after" : "during") + " that with " + previousFence + ", see " + directory);
            }
            previousFence = fence;
        }
        return problems;
    }

    /** Kills the shells, whose watchdogs stop the programs. */
    @Override
    public void close() {
        shells.forEach(Process::destroyForcibly);
    }

    private record Span(Instant from, Instant to) {
        boolean contains(Instant time) {
            return !time.isBefore(from) && !time.isAfter(to);
        }
    }
}
