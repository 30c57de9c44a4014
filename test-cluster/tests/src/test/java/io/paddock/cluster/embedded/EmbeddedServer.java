package io.paddock.cluster.embedded;

import io.paddock.server.PaddockServer;
import io.paddock.server.RestartLoop;
import io.paddock.server.StartListener;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.HostPort;
import io.paddock.server.config.Notice;
import io.paddock.server.config.ParsedConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Paddock server in this JVM, which starts in a tenth of the CPU time of a process. It has the exit statuses of a
 * real one, but no id, and nothing can kill or pause it. Thread-safe.
 */
final class EmbeddedServer extends Process {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedServer.class);
    /** The properties that the server reads as settings. Others would affect the whole JVM. */
    private static final Pattern SETTING =
            Pattern.compile("-D(zookeeper|paddock|io\\.paddock|znode|readonlymode)\\..*=.*");

    private static final int STOPPED = 0;
    private static final int NOT_STARTED = 1;
    private static final int WRONG_CONFIG = 2;
    private static final int FATAL = 3;

    private final CompletableFuture<Optional<RestartLoop>> loop = new CompletableFuture<>();
    private final CompletableFuture<Ending> ending = new CompletableFuture<>();
    private final CountDownLatch ended = new CountDownLatch(1);

    private EmbeddedServer() {}

    /**
     * Starts a server without waiting for it.
     *
     * @throws IllegalArgumentException if an argument for the JVM needs a process
     */
    static EmbeddedServer start(Path config, Path log, List<String> jvmArguments) {
        Properties settings = new Properties();
        for (String argument : jvmArguments) {
            if (!SETTING.matcher(argument).matches()) {
                throw new IllegalArgumentException("expected only settings for an embedded server but got " + argument);
            }
            String[] parts = argument.substring("-D".length()).split("=", 2);
            settings.setProperty(parts[0], parts[1]);
        }
        EmbeddedServer server = new EmbeddedServer();
        Thread main = EmbeddedLogs.thread("embedded-main", log, () -> server.run(config, settings));
        main.start();
        EmbeddedLogs.thread("embedded-shutdown", log, () -> server.shutDown(main))
                .start();
        return server;
    }

    private void run(Path config, Properties settings) {
        try {
            ParsedConfig parsed = ConfigLoader.load(new String[] {config.toString()}, settings);
            parsed.notices().forEach(EmbeddedServer::log);
            RestartLoop servers = new RestartLoop(parsed.config(), this::halt, Unannounced::new);
            loop.complete(Optional.of(servers));
            servers.start();
            servers.run();
        } catch (ConfigException wrong) {
            fail(WRONG_CONFIG, "this server cannot start: " + wrong.getMessage(), wrong);
        } catch (IOException | InterruptedException | RuntimeException | Error failed) {
            fail(NOT_STARTED, "this server cannot start: " + failed.getMessage(), failed);
        } finally {
            loop.complete(Optional.empty());
        }
    }

    private static void log(Notice notice) {
        switch (notice.level()) {
            case INFO -> LOG.info(notice.text());
            case WARNING -> LOG.warn(notice.text());
        }
    }

    private void halt(String reason, Throwable cause) {
        fail(FATAL, "this server stops at once: " + reason, cause);
    }

    private void fail(int status, String message, Throwable cause) {
        LOG.error("{}", message, cause);
        ending.complete(new Ending(status, PaddockServer::close));
    }

    /** Runs in a thread of its own, because a failing thread of the server may hold any lock. */
    private void shutDown(Thread main) {
        try {
            Consumer<PaddockServer> how = ending.join().how();
            loop.join().ifPresent(servers -> servers.stop(how));
            main.join();
        } catch (InterruptedException | RuntimeException failed) {
            LOG.error("this server did not stop cleanly", failed);
            ending.obtrudeValue(new Ending(FATAL, PaddockServer::close));
        } finally {
            ended.countDown();
        }
    }

    /** Stops the server as SIGTERM does. */
    @Override
    public void destroy() {
        ending.complete(new Ending(STOPPED, PaddockServer::stop));
    }

    /** Closes the server even if the quorum needs it. That is no crash: it still writes its state. */
    @Override
    public Process destroyForcibly() {
        ending.complete(new Ending(STOPPED, PaddockServer::close));
        return this;
    }

    @Override
    public boolean isAlive() {
        return ended.getCount() > 0;
    }

    @Override
    public int waitFor() throws InterruptedException {
        ended.await();
        return exitValue();
    }

    @Override
    public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
        return ended.await(timeout, unit);
    }

    @Override
    public int exitValue() {
        if (isAlive()) {
            throw new IllegalThreadStateException("the server still runs");
        }
        return ending.join().status();
    }

    @Override
    public long pid() {
        throw new IllegalStateException("expected a process but the server is embedded");
    }

    @Override
    public OutputStream getOutputStream() {
        return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
        return InputStream.nullInputStream();
    }

    @Override
    public InputStream getErrorStream() {
        return InputStream.nullInputStream();
    }

    private record Ending(int status, Consumer<PaddockServer> how) {}

    /** Tests ask a server for its role instead. */
    private static final class Unannounced implements StartListener {
        @Override
        public void waitingForPeers() {}

        @Override
        public void serving(HostPort address) {}
    }
}
