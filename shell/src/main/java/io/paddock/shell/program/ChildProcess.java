package io.paddock.shell.program;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.shell.outcome.ShellFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A program that runs at this shell's terminal under a {@link Watchdog}. Guarded by its own lock, which is held while
 * processes start and stop: a shutdown hook may call {@link #close} at any moment, and must not return before their end.
 */
public final class ChildProcess implements AutoCloseable {
    /** The reason for the end of a program. */
    public enum Cause {
        EXITED,
        DEADLINE,
        WATCHDOG_LOST
    }

    /** The treatment of processes that still run when the program exits by itself. */
    public enum Orphans {
        STOP,
        LEAVE
    }

    /** The end of a program, with its exit status and whether processes that outlived it were stopped. */
    public record End(Cause cause, int status, boolean hadOrphans) {}

    private static final long POLL_MS = 100;
    private static final long WATCHDOG_EXIT_MS = 5_000;

    /**
     * Keeps signals for the shell's terminal or process group from the watchdog, and restarts it a few times, because
     * {@code killall -9 java} hits it together with the shell. sh reports that death to the closed pipe, so it must
     * ignore SIGPIPE too.
     */
    private static final String DETACHED = "trap '' HUP INT PIPE QUIT TERM TSTP TTIN TTOU;"
            + " exec $(command -v setsid >/dev/null && echo setsid) /bin/sh -c"
            + " 'for start in 1 2 3 4 5; do \"$@\" && exit; done' watchdog \"$@\"";

    /** The name is unique, so a program under several locks has the markers of all. */
    private final String marker = "PADDOCK_RUN_" + UUID.randomUUID().toString().replace("-", "");

    private final long graceMs;

    @GuardedBy("this")
    private Optional<Process> watchdog = Optional.empty();

    @GuardedBy("this")
    private Optional<Process> program = Optional.empty();

    @GuardedBy("this")
    private List<String> reports = List.of();

    @GuardedBy("this")
    private long stopAtNanos;

    @GuardedBy("this")
    private boolean isClosed;

    /** Starts nothing yet. {@code graceMs} is the time between SIGTERM and SIGKILL. */
    public ChildProcess(long graceMs) {
        this.graceMs = graceMs;
    }

    /** Starts the watchdog through this main class. Its JVM takes a moment, in which the caller can do other work. */
    public synchronized void startWatchdog(Class<?> main) {
        requireOpen();
        try {
            watchdog = Optional.of(watchdogCommand(main).start());
        } catch (IOException | URISyntaxException e) {
            throw noWatchdog(e);
        }
    }

    /** Waits until the watchdog that {@link #startWatchdog} has started is ready. */
    public synchronized void awaitWatchdog() {
        requireOpen();
        try {
            BufferedReader lines = watchdog.orElseThrow().inputReader(StandardCharsets.UTF_8);
            Set<String> errors = new LinkedHashSet<>();
            for (String line = lines.readLine(); !Watchdog.READY.equals(line); line = lines.readLine()) {
                if (line == null) {
                    throw new IOException(String.join(" ", errors));
                }
                errors.add(line);
            }
        } catch (IOException e) {
            throw noWatchdog(e);
        }
    }

    private static ShellFailure noWatchdog(Exception cause) {
        return ShellFailure.refused("Cannot start the watchdog of the program: " + cause.getMessage());
    }

    private ProcessBuilder watchdogCommand(Class<?> main) throws URISyntaxException {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Path classes = location(main);
        List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", DETACHED, "watchdog", java.toString()));
        words.addAll(List.of("-Xrs", "-Xmx32m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
        words.addAll(List.of("-cp", classes.toString(), main.getName(), marker, Long.toString(graceMs)));
        ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
        // Agents, ports and heap sizes in these are meant for other programs.
        List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS").forEach(builder.environment()::remove);
        return builder;
    }

    /** Returns the jar or directory. A class from a cache that was trained in another directory has no code source. */
    private static Path location(Class<?> type) throws URISyntaxException {
        String name = type.getName().replace('.', '/') + ".class";
        String resource =
                Objects.requireNonNull(type.getResource("/" + name), name).toString();
        String root = resource.substring(0, resource.length() - name.length());
        return Path.of(new URI(root.replaceFirst("^jar:(.*)!/$", "$1")));
    }

    /**
     * Runs the program after {@link #awaitWatchdog}, and returns when it has ended with its children. After an exception,
     * {@link #close} stops them.
     *
     * @param variables additional environment variables
     * @param deadline the current time for SIGTERM, by {@link System#nanoTime}
     */
    public End run(List<String> words, Map<String, String> variables, LongSupplier deadline, Orphans orphans)
            throws InterruptedException {
        Process running = start(words, variables, deadline.getAsLong());
        do {
            long atNanos = deadline.getAsLong();
            boolean isWatched = send(new Watchdog.Order(running.pid(), atNanos, false));
            boolean isLate = atNanos - System.nanoTime() <= 0;
            if ((isLate || !isWatched) && ProcessFamily.isRunning(running.toHandle())) {
                return end(running, isWatched ? Cause.DEADLINE : Cause.WATCHDOG_LOST);
            }
        } while (!running.waitFor(POLL_MS, TimeUnit.MILLISECONDS));
        if (orphans == Orphans.LEAVE) {
            send(new Watchdog.Order(running.pid(), deadline.getAsLong(), true));
        }
        return end(running, Cause.EXITED);
    }

    private synchronized Process start(List<String> words, Map<String, String> variables, long atNanos) {
        requireOpen();
        if (!send(new Watchdog.Order(Watchdog.Order.NOT_STARTED, atNanos, false))) {
            throw ShellFailure.refused("The watchdog has ended; " + words.get(0) + " was not started");
        }
        ProcessBuilder builder = new ProcessBuilder(words).inheritIO();
        builder.environment().putAll(variables);
        builder.environment().put(marker, "1");
        try {
            program = Optional.of(builder.start());
            return program.get();
        } catch (IOException e) {
            throw ShellFailure.refused(ProgramRun.failureToStart(words.get(0), e));
        }
    }

    private synchronized void requireOpen() {
        if (isClosed) {
            throw ShellFailure.refused("The shell is exiting; the program was not started");
        }
    }

    /** Returns false if the watchdog is gone. */
    private synchronized boolean send(Watchdog.Order order) {
        stopAtNanos = order.stopAtNanos();
        try {
            order.write(watchdog.orElseThrow().getOutputStream());
            return true;
        } catch (IOException brokenPipe) {
            return false;
        }
    }

    private synchronized End end(Process running, Cause cause) {
        close();
        return new End(
                reports.contains(Watchdog.EXPIRED) ? Cause.DEADLINE : cause,
                running.exitValue(),
                reports.contains(Watchdog.ORPHANS));
    }

    /** Stops the program with its children, and waits for their end. An interruption cuts the grace period short. */
    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        long nowNanos = System.nanoTime();
        long killAtNanos = nowNanos + Math.min(0, stopAtNanos - nowNanos) + TimeUnit.MILLISECONDS.toNanos(graceMs);
        boolean isStopped = watchdog.isEmpty();
        try {
            isStopped = isStopped || dismiss(watchdog.get());
        } catch (InterruptedException ctrlC) {
            killAtNanos = nowNanos;
        }
        while (!isStopped) {
            try {
                ProcessFamily family = new ProcessFamily(marker);
                program.map(Process::toHandle).ifPresent(family::add);
                family.stop(killAtNanos);
                isStopped = true;
            } catch (InterruptedException ctrlC) {
                killAtNanos = nowNanos;
            }
        }
        // A program of another user cannot be signalled. The caller then keeps its lock for as long as it can.
        program.ifPresent(running -> running.onExit().join());
    }

    /** Returns whether the watchdog has stopped all processes. */
    private synchronized boolean dismiss(Process process) throws InterruptedException {
        try {
            process.getOutputStream().close();
        } catch (IOException brokenPipe) {
            return false;
        }
        if (!process.waitFor(graceMs + WATCHDOG_EXIT_MS, TimeUnit.MILLISECONDS) || process.exitValue() != 0) {
            return false;
        }
        reports = process.inputReader(StandardCharsets.UTF_8).lines().toList();
        return true;
    }
}
