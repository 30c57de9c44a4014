package io.paddock.shell.command;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A program that runs at this shell's terminal while a condition holds. If the shell itself is stopped, a shutdown hook
 * stops the program and waits for its end: it must not continue without its lock, and the lock is released at once. Its
 * child processes are stopped too, because a script's shell ends at once on SIGTERM, but the program that it waits for
 * does not.
 */
final class ChildProcess {
    /** How the program ended: by itself with a status, or because it was stopped. */
    record End(int status, boolean isStopped) {}

    private static final long LOOK_MS = 50;

    private final long graceMs;
    private final Thread hook;

    @GuardedBy("this")
    private Process process;

    @GuardedBy("this")
    private boolean isShellEnding;

    private ChildProcess(long graceMs, Runnable afterwards) {
        this.graceMs = graceMs;
        this.hook = new Thread(() -> stopWithShell(afterwards), "stop-child");
    }

    /**
     * Starts the program.
     *
     * @param program the program and its arguments
     * @param variables additional environment variables
     * @param graceMs the time between SIGTERM and SIGKILL
     * @param afterwards runs after its end if the shell is stopped
     */
    static ChildProcess start(List<String> program, Map<String, String> variables, long graceMs, Runnable afterwards) {
        ProcessBuilder builder = new ProcessBuilder(program).inheritIO();
        builder.environment().putAll(variables);
        ChildProcess child = new ChildProcess(graceMs, afterwards);
        try {
            // Register it before the program starts, so that a shell that is stopped at this moment does not leave the
            // program running.
            Runtime.getRuntime().addShutdownHook(child.hook);
            child.begin(builder);
            return child;
        } catch (IllegalStateException shellIsEnding) {
            throw ShellFailure.refused("The shell is exiting; " + program.get(0) + " was not started.");
        } catch (IOException e) {
            child.forgetHook();
            throw ShellFailure.refused("Cannot run " + program.get(0) + ": " + e.getMessage());
        }
    }

    private synchronized void begin(ProcessBuilder builder) throws IOException {
        if (isShellEnding) {
            throw new IllegalStateException("the shell is exiting");
        }
        process = builder.start();
    }

    private synchronized Optional<Process> endWithShell() {
        isShellEnding = true;
        return Optional.ofNullable(process);
    }

    /** Waits for the end of the program. Stops it when the condition no longer holds or this thread is interrupted. */
    End runWhile(BooleanSupplier condition) throws InterruptedException {
        Process running = running();
        try {
            while (!running.waitFor(LOOK_MS, TimeUnit.MILLISECONDS)) {
                if (!condition.getAsBoolean()) {
                    stop(running);
                    return new End(running.exitValue(), true);
                }
            }
            return new End(running.exitValue(), false);
        } catch (InterruptedException ctrlC) {
            stop(running);
            throw ctrlC;
        } finally {
            kill(running.toHandle());
            forgetHook();
        }
    }

    private synchronized Process running() {
        return process;
    }

    private void stop(Process running) throws InterruptedException {
        List<ProcessHandle> signalled = family(running.toHandle());
        signalled.forEach(ProcessHandle::destroy);
        long signalledNanos = System.nanoTime();
        long graceNanos = TimeUnit.MILLISECONDS.toNanos(graceMs);
        try {
            while (signalled.stream().anyMatch(ProcessHandle::isAlive)
                    && System.nanoTime() - signalledNanos < graceNanos) {
                TimeUnit.MILLISECONDS.sleep(LOOK_MS);
            }
        } finally {
            signalled.forEach(ChildProcess::kill);
        }
        running.waitFor();
    }

    /** Kills it and the processes that it has started since SIGTERM. */
    private static void kill(ProcessHandle process) {
        if (process.isAlive()) {
            family(process).forEach(ProcessHandle::destroyForcibly);
        }
    }

    /**
     * Returns the process and its descendants, itself first. Otherwise a script would continue with its next step when
     * the current one ends.
     */
    private static List<ProcessHandle> family(ProcessHandle process) {
        return Stream.concat(Stream.of(process), process.descendants()).toList();
    }

    private void stopWithShell(Runnable afterwards) {
        Optional<Process> running = endWithShell();
        try {
            if (running.isPresent()) {
                stop(running.get());
            }
        } catch (InterruptedException killedAtOnce) {
            // The process is ending.
        }
        afterwards.run();
    }

    private void forgetHook() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shellIsEnding) {
            // The hook is running already, and finds that the program has ended.
        }
    }
}
