package io.paddock.shell;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/** A shell at a pseudo-terminal, to type into and to wait for what it prints. Needs python3. */
final class TerminalSession implements AutoCloseable {
    private static final long TIMEOUT_S = 60;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Process process;
    private final TemporaryFolder folder;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition printed = lock.newCondition();

    @GuardedBy("lock")
    private final StringBuilder output = new StringBuilder();

    @GuardedBy("lock")
    private int seen;

    @GuardedBy("lock")
    private boolean isEnded;

    private TerminalSession(Process process, TemporaryFolder folder) {
        this.process = process;
        this.folder = folder;
        Thread reader = new Thread(this::readAll, "terminal-reader");
        reader.setDaemon(true);
        reader.start();
    }

    /** Starts a session, or one command if words are given, with these additional environment variables. */
    static TerminalSession start(Map<String, String> environment, String... words) throws IOException {
        TemporaryFolder folder = TemporaryFolder.make();
        List<String> command = new ArrayList<>(JavaCommand.ofShell(words));
        // A killed shell leaves its unpacked files behind.
        command.add(1, "-Djava.io.tmpdir=" + folder.path());
        return run(environment, command, folder);
    }

    /** Another program. */
    static TerminalSession run(Map<String, String> environment, List<String> program) throws IOException {
        return run(environment, program, TemporaryFolder.make());
    }

    private static TerminalSession run(Map<String, String> environment, List<String> program, TemporaryFolder folder)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "python3",
                Path.of("src/test/resources/terminal/pseudo_terminal.py").toString()));
        command.addAll(program);
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("TERM", "xterm");
        builder.environment().putAll(environment);
        return new TerminalSession(builder.redirectErrorStream(true).start(), folder);
    }

    void type(String keys) throws IOException {
        process.getOutputStream().write(keys.getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    /** Waits until this text is printed after what was waited for before. Returns what was printed in between. */
    String awaitOutput(String text) {
        long leftNanos = TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        lock.lock();
        try {
            int at = output.indexOf(text, seen);
            while (at < 0) {
                if (leftNanos <= 0 || isEnded) {
                    throw new AssertionError("expected '" + text + "' but there is only: " + output.substring(seen)
                            + "\nafter: " + output.substring(0, seen));
                }
                leftNanos = printed.awaitNanos(leftNanos);
                at = output.indexOf(text, seen);
            }
            String between = output.substring(seen, at);
            seen = at + text.length();
            return between;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        } finally {
            lock.unlock();
        }
    }

    /** Waits for a first prompt that shows a connection. The shell prompts earlier if connecting takes long. */
    void awaitConnection() throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        while (!awaitOutput(") 0] ").endsWith("(CONNECTED")) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError("expected the shell to connect within " + TIMEOUT_S + " s");
            }
            LockSupport.parkNanos(POLL_NANOS);
            // An empty line prints the prompt again, with the same number.
            type("\r");
        }
    }

    int awaitEnd() throws InterruptedException {
        if (!process.waitFor(TIMEOUT_S, TimeUnit.SECONDS)) {
            throw new AssertionError("expected the shell to end within " + TIMEOUT_S + " s");
        }
        return process.exitValue();
    }

    @Override
    public void close() {
        List<ProcessHandle> all = Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
        // One that nobody takes notice of, as in some containers, never ends for the system.
        all.forEach(each ->
                each.onExit().completeOnTimeout(each, 1, TimeUnit.SECONDS).join());
        folder.close();
    }

    private void readAll() {
        byte[] buffer = new byte[8192];
        try (InputStream in = process.getInputStream()) {
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                append(new String(buffer, 0, length, StandardCharsets.UTF_8), false);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            append("", true);
        }
    }

    private void append(String text, boolean isEnd) {
        lock.lock();
        try {
            output.append(text);
            isEnded = isEnd;
            printed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
