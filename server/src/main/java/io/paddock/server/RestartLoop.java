package io.paddock.server;

import io.paddock.raft.FatalHandler;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.process.RestartHandler;
import io.paddock.server.process.UnavailablePortException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a server, and starts it again whenever it requests that. A restart takes the current {@code server.N} lines and
 * keeps all other settings.
 *
 * <p>Call {@link #start} and then {@link #run}. Any thread may call the other methods.
 */
public final class RestartLoop {

    private static final Logger LOG = LoggerFactory.getLogger(RestartLoop.class);

    /** The pause before a restart doubles while the runs are short, so that a lasting fault does not take a whole CPU. */
    private static final long PAUSE_MS_MIN = 200;

    private static final long PAUSE_MS_MAX = 5_000;
    private static final long SHORT_RUN_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final FatalHandler fatal;
    private final Supplier<StartListener> listeners;
    private final LongAdder droppedLogMessages;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private ServerConfig config;
    private long pauseMs;
    private long begunNanos;
    private volatile ServerRun current = new ServerRun();
    private volatile boolean isStarting;

    /** Changed under the lock of this, so that the process does not exit while a restart closes the server. */
    private volatile Optional<PaddockServer> server = Optional.empty();

    /**
     * For a program that owns the log, and contains a server.
     *
     * @param listeners supplies the listener of each start
     */
    public RestartLoop(ServerConfig config, FatalHandler fatal, Supplier<StartListener> listeners) {
        this(config, fatal, listeners, new LongAdder());
    }

    RestartLoop(
            ServerConfig config, FatalHandler fatal, Supplier<StartListener> listeners, LongAdder droppedLogMessages) {
        this.droppedLogMessages = droppedLogMessages;
        this.config = config;
        this.fatal = fatal;
        this.listeners = listeners;
    }

    /**
     * Returns when a server has started, or the loop is stopped.
     *
     * @throws IOException if a start fails without requesting another one; nothing stays open then
     */
    public void start() throws IOException, InterruptedException {
        while (!isStopped() && !tryStart(current)) {
            prepareRestart();
        }
    }

    /**
     * Does the same as {@link #start}, but repeats a start that finds a client port in use, for {@code limit} from the
     * first failure.
     *
     * <p>This is for the start after a cutover: a supervisor may restart ZooKeeper, which takes its ports for a moment
     * before it fails at the fence.
     */
    void startAwaitingPorts(Duration limit) throws IOException, InterruptedException {
        long firstNanos = 0;
        for (boolean isFirst = true; true; isFirst = false) {
            try {
                start();
                return;
            } catch (IOException | UncheckedIOException failed) {
                boolean isPort = failed instanceof UnavailablePortException
                        || failed.getCause() instanceof UnavailablePortException;
                if (isFirst) {
                    firstNanos = System.nanoTime();
                }
                if (!isPort || System.nanoTime() - firstNanos >= limit.toNanos()) {
                    throw failed;
                }
                if (isFirst) {
                    LOG.warn(
                            "{}; waiting up to {} s for the port. If a supervisor restarts ZooKeeper, disable its service",
                            failed.getMessage(),
                            limit.toSeconds());
                }
                prepareRestart();
            }
        }
    }

    private boolean tryStart(ServerRun run) throws IOException {
        begunNanos = System.nanoTime();
        RestartHandler restart = reason -> {
            boolean isFirst = run.end();
            if (isFirst && reason.equals(RestartHandler.NEW_MEMBERSHIP)) {
                LOG.info("this server restarts: {}", reason);
            } else if (isFirst) {
                LOG.warn("this server restarts to repair its data: {}", reason);
            }
        };
        isStarting = true;
        try {
            started(PaddockServer.start(
                    config, new PaddockServer.Host(fatal, restart, listeners.get(), run, droppedLogMessages)));
            return true;
        } catch (IOException | RuntimeException failed) {
            if (!run.hasEnded()) {
                throw failed;
            }
            LOG.debug("a start was cancelled", failed);
            return false;
        } finally {
            startEnded();
        }
    }

    private synchronized void startEnded() {
        isStarting = false;
        notifyAll();
    }

    private synchronized void started(PaddockServer running) {
        server = Optional.of(running);
        if (isStopped()) {
            closeServer(PaddockServer::close);
        }
    }

    private void prepareRestart() throws InterruptedException {
        current = new ServerRun();
        boolean wasShort = System.nanoTime() - begunNanos < SHORT_RUN_NANOS;
        pauseMs = Math.max(PAUSE_MS_MIN, wasShort ? Math.min(PAUSE_MS_MAX, 2 * pauseMs) : 0);
        CurrentLines lines = CurrentLines.read(config);
        if (!stopped.await(pauseMs, TimeUnit.MILLISECONDS)) {
            config = lines.confirm();
        }
    }

    /**
     * Restarts the server on each request. Returns when the loop is stopped and its server is closed.
     *
     * @throws IOException if a restart fails
     */
    public void run() throws IOException, InterruptedException {
        while (!isStopped()) {
            current.awaitEnd();
            server.ifPresent(running -> config = CurrentLines.ifUsable(config, running.listedServers()));
            closeServer(PaddockServer::close);
            prepareRestart();
            start();
        }
    }

    /** Returns the server, unless it is starting or stopped. */
    public Optional<PaddockServer> server() {
        return server;
    }

    /**
     * Ends the loop. Cancels a start in progress without waiting for it, unless that server already serves.
     *
     * @param how stops or closes a server that has started
     * @return whether there was such a server
     */
    public synchronized boolean stop(Consumer<PaddockServer> how) {
        awaitServingStart();
        boolean hasStarted = server.isPresent();
        stopped.countDown();
        current.end();
        closeServer(how);
        return hasStarted;
    }

    /** The other servers may count on this one for their quorum. The rest of its start waits for none of them. */
    private synchronized void awaitServingStart() {
        try {
            while (isStarting && current.mayServe()) {
                wait();
            }
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void closeServer(Consumer<PaddockServer> how) {
        Optional<PaddockServer> closing = server;
        server = Optional.empty();
        closing.ifPresent(how);
    }

    private boolean isStopped() {
        return stopped.getCount() == 0;
    }
}
