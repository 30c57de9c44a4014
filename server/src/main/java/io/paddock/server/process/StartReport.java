package io.paddock.server.process;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the progress of a start. {@code start-server.sh} reads it from a pipe until the first state. This works on a
 * full disk too, and cannot be confused with an earlier start. Other programs find the newest state in the file {@code
 * dataDir/paddock.status}.
 *
 * <p>Each line in the pipe is {@code warning: TEXT}, {@code console: URL LOGIN_PAGE} or a state as in the file. System
 * properties name the pipe and the file; without them, all methods do nothing. Thread-safe.
 */
public final class StartReport {
    /** The system property that names the file with the newest state. */
    public static final String FILE = "paddock.statusFile";
    /** The system property that names the pipe. */
    public static final String PIPE = "paddock.startPipe";

    /** A pipe holds 64 KB, and the script that reads it may have been killed. */
    private static final int WARNING_BYTES_MAX = 60_000;

    private final Optional<Path> file;

    /** Reports the states of a running server, whose threads must not wait for the file's disk. */
    private final Executor writer;

    /** Not the lock of this, because a thread that logs a warning must not wait for the file's disk. */
    private final Object stateLock = new Object();

    @GuardedBy("stateLock")
    private boolean hasFailed;

    private Optional<Path> pipe;
    private int warningBytes;

    private StartReport(Optional<Path> file, Optional<Path> pipe, Executor writer) {
        this.file = file;
        this.pipe = pipe;
        this.writer = writer;
    }

    /** Creates a report to the file and the pipe in these system properties, if any. */
    public static StartReport of(Properties systemProperties) {
        // Only the newest state waits for the thread.
        Executor writer = new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.MILLISECONDS,
                new ArrayBlockingQueue<>(1),
                StartReport::writerThread,
                new ThreadPoolExecutor.DiscardOldestPolicy());
        return of(systemProperties, writer);
    }

    static StartReport of(Properties systemProperties, Executor writer) {
        return new StartReport(path(systemProperties, FILE), path(systemProperties, PIPE), writer);
    }

    private static Thread writerThread(Runnable task) {
        Thread thread = new Thread(task, "status");
        thread.setDaemon(true);
        return thread;
    }

    private static Optional<Path> path(Properties properties, String name) {
        return Optional.ofNullable(properties.getProperty(name)).map(Path::of);
    }

    /** Reports a problem that does not prevent the start. */
    public synchronized void warning(String text) {
        if (pipe.isEmpty()) {
            return;
        }
        byte[] line = ("warning: " + line(text) + "\n").getBytes(StandardCharsets.UTF_8);
        warningBytes += line.length;
        if (warningBytes <= WARNING_BYTES_MAX) {
            toScript(line);
        }
    }

    /** Reports the address of the web console, and that of the file which logs a browser in. */
    public synchronized void console(String url, URI loginPage) {
        toScript(("console: " + url + " " + loginPage + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** The server serves clients at this address. Does not wait for the disk. */
    public void serving(String address) {
        writer.execute(() -> become("serving " + address));
    }

    /** The server runs and waits for others of its ensemble. Does not wait for the disk. */
    public void waitingForPeers() {
        writer.execute(() -> become("waiting-for-peers"));
    }

    /** The process takes over from ZooKeeper, and has got this far. */
    public void takingOver(String progress) {
        become("taking-over " + line(progress));
    }

    /** The server could not start or had to stop. This state is final, although other threads run until the process ends. */
    public void failed(String reason) {
        synchronized (stateLock) {
            become("failed: " + line(reason));
            hasFailed = true;
        }
    }

    /** A regular expression would take quadratic time for spaces, and the text may contain a client's path. */
    private static String line(String text) {
        return text.lines().map(String::strip).filter(part -> !part.isEmpty()).collect(Collectors.joining("; "));
    }

    /** The file comes first, because a caller may read it when the script returns. A warning about it goes only to the log. */
    private void become(String state) {
        synchronized (stateLock) {
            if (hasFailed) {
                return;
            }
            Optional<Path> script = takePipe();
            file.ifPresent(path -> replace(path, state));
            script.ifPresent(path -> send(path, (state + "\n").getBytes(StandardCharsets.UTF_8)));
        }
    }

    private synchronized Optional<Path> takePipe() {
        Optional<Path> script = pipe;
        pipe = Optional.empty();
        return script;
    }

    private void toScript(byte[] line) {
        pipe.ifPresent(path -> send(path, line));
    }

    private synchronized void send(Path script, byte[] line) {
        try (OutputStream out = new FileOutputStream(script.toFile())) {
            out.write(line);
        } catch (IOException unreadable) {
            pipe = Optional.empty();
            log().info("the start script has stopped reading the start status", unreadable);
        }
    }

    /** Replaces the file atomically. The server continues if that fails. */
    private static void replace(Path file, String state) {
        Path draft = file.resolveSibling(file.getFileName() + ".draft");
        try {
            Files.writeString(draft, state + "\n", StandardCharsets.UTF_8);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException failed) {
            log().warn("cannot write {}: {}", file, SystemErrors.explain(failed));
        }
    }

    /** Not a constant, because Main configures the log first. */
    private static Logger log() {
        return LoggerFactory.getLogger(StartReport.class);
    }
}
