package io.paddock.shell.program;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One run of a program with this shell's output. Guarded by its own lock, so that a shutdown hook may close it at any
 * moment. Processes that a finished program leaves behind keep running.
 */
public final class ProgramRun implements AutoCloseable {
    private static final long GRACE_MS = 2_000;

    private final String marker = "PADDOCK_RUN_" + UUID.randomUUID().toString().replace("-", "");

    @GuardedBy("this")
    private Optional<Process> program = Optional.empty();

    @GuardedBy("this")
    private boolean isClosed;

    /** Returns whether a name is an executable file, or that of one in the directories of PATH. */
    public static boolean isRunnable(String name) {
        String path = new ProcessBuilder().environment().getOrDefault("PATH", "/bin:/usr/bin");
        Stream<File> files = name.contains("/")
                ? Stream.of(new File(name))
                : Stream.of(path.split(File.pathSeparator, -1))
                        .map(directory -> new File(directory.isEmpty() ? "." : directory, name));
        return files.anyMatch(file -> file.isFile() && file.canExecute());
    }

    /** Returns whether this process can start programs. An update of Java replaces the helper that it needs for that. */
    public static boolean canStartAny() throws InterruptedException {
        try {
            return new ProcessBuilder("/bin/sh", "-c", ":").start().waitFor() == 0;
        } catch (IOException impossible) {
            return false;
        }
    }

    /**
     * Returns the exit status, or nothing after the timeout. {@link #close} then stops the program.
     *
     * @param input its standard input, which it need not read
     */
    public OptionalInt run(List<String> words, Map<String, String> variables, byte[] input, long timeoutMs)
            throws IOException, InterruptedException {
        Process running = start(words, variables);
        Thread feeder = new Thread(() -> feed(running, input), "program-input");
        feeder.setDaemon(true);
        feeder.start();
        return await(timeoutMs);
    }

    /** Waits once more for the program that {@link #run} has started. */
    public OptionalInt await(long timeoutMs) throws InterruptedException {
        Process running;
        synchronized (this) {
            running = program.orElseThrow();
        }
        return running.waitFor(timeoutMs, TimeUnit.MILLISECONDS)
                ? OptionalInt.of(running.exitValue())
                : OptionalInt.empty();
    }

    private synchronized Process start(List<String> words, Map<String, String> variables) throws IOException {
        if (isClosed) {
            throw ShellFailure.silent(ExitStatus.INTERRUPTED);
        }
        ProcessBuilder builder = new ProcessBuilder(words).inheritIO().redirectInput(ProcessBuilder.Redirect.PIPE);
        builder.environment().putAll(variables);
        builder.environment().put(marker, "1");
        program = Optional.of(builder.start());
        return program.get();
    }

    private static void feed(Process running, byte[] input) {
        try (OutputStream out = running.getOutputStream()) {
            out.write(input);
        } catch (IOException unread) {
            // The program has ended, or has closed its input.
        }
    }

    /** Stops a running program with its descendants, and waits for their end. */
    @Override
    public synchronized void close() {
        isClosed = true;
        if (program.filter(Process::isAlive).isPresent()) {
            ProcessFamily family = new ProcessFamily(marker);
            family.add(program.get().toHandle());
            try {
                family.stop(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(GRACE_MS));
            } catch (InterruptedException ctrlC) {
                Thread.currentThread().interrupt();
            }
            // A program of another user cannot be signalled, and the next run must not begin before its end.
            program.get().onExit().join();
        }
    }

    /** Returns the message for a program that did not start. Java's own would repeat the name. */
    public static String failureToStart(String program, IOException error) {
        Throwable cause = Objects.requireNonNullElse(error.getCause(), error);
        return "Cannot run " + program + ": "
                + String.valueOf(cause.getMessage()).strip();
    }
}
