package io.paddock.testing.isolation;

import io.paddock.server.PaddockServer;
import io.paddock.server.RestartLoop;
import io.paddock.server.StartListener;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.HostPort;
import io.paddock.server.config.Notice;
import io.paddock.server.config.ParsedConfig;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.SettingTable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The only class that refers to the server. {@link ServerClassLoader} defines it, so no other class may refer to it. */
public final class ServerAdapter implements EmbeddedServer {
    private static final Logger LOG = LoggerFactory.getLogger("io.paddock.testing.TestingServer");

    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final CompletableFuture<Void> serving = new CompletableFuture<>();
    private final AtomicBoolean hasEnded = new AtomicBoolean();
    private final String name;
    private final ServerConfig config;
    private final RestartLoop loop;
    private final Thread runner = new Thread(this::run, "paddock-restarts");
    private volatile Runnable onFailure = () -> {};
    private volatile boolean isAnnounced;

    /** Whether the loop has its server, which may be after that has begun to serve. */
    private volatile boolean isBuilt;

    /** Reads the configuration. */
    public ServerAdapter(String name, Path file, Properties systemProperties) throws ConfigException {
        this.name = name;
        ParsedConfig parsed = ConfigLoader.load(new String[] {file.toString()}, forServer(systemProperties));
        for (Notice notice : parsed.notices()) {
            switch (notice.level()) {
                case INFO -> LOG.info(notice.text());
                case WARNING -> LOG.warn(notice.text());
            }
        }
        config = parsed.config();
        loop = new RestartLoop(config, this::failed, Progress::new);
        runner.setDaemon(true);
    }

    /**
     * Leaves out the application's own properties, such as {@code paddock.version}, which would stop a server process. A name
     * that may be meant for a restriction stays, so that the server rejects it.
     */
    private static Properties forServer(Properties all) {
        Properties kept = new Properties();
        for (String name : all.stringPropertyNames()) {
            if (!name.matches("(?i)paddock(?!\\.(access|operator)).*")
                    || SettingTable.findInAnySpelling(name).isPresent()) {
                kept.setProperty(name, all.getProperty(name));
            }
        }
        return kept;
    }

    private final class Progress implements StartListener {
        @Override
        public void portsOpened() {
            startedAsMember();
        }

        @Override
        public void waitingForPeers() {
            LOG.debug("{} is waiting for the other servers", name);
        }

        @Override
        public void serving(HostPort address) {
            isAnnounced = true;
            completeIfServing();
        }
    }

    private void startedAsMember() {
        if (!config.ensemble().isStandalone()) {
            started.complete(null);
        }
    }

    private void completeIfServing() {
        if (isBuilt && isAnnounced) {
            started.complete(null);
            serving.complete(null);
        }
    }

    @Override
    public void start(Runnable onFailure) {
        this.onFailure = onFailure;
        runner.start();
    }

    private void run() {
        try {
            loop.start();
            isBuilt = true;
            startedAsMember();
            completeIfServing();
            loop.run();
        } catch (IOException | InterruptedException | RuntimeException | Error fault) {
            end("it cannot start", fault, fault);
        }
    }

    private void failed(String reason, Throwable fault) {
        end(reason, fault, new IOException(name + " failed: " + reason, fault));
    }

    /** A server process would exit. Another thread stops this one, because closing waits for the server's threads. */
    private void end(String reason, Throwable fault, Throwable reported) {
        LOG.error("{} failed: {}", name, reason, fault);
        if (hasEnded.getAndSet(true)) {
            return;
        }
        boolean isReported = started.completeExceptionally(reported);
        serving.completeExceptionally(reported);
        Thread stopper = new Thread(() -> stopAfterFailure(isReported), "paddock-failure");
        stopper.setDaemon(true);
        stopper.start();
    }

    private void stopAfterFailure(boolean isReported) {
        try {
            loop.stop(PaddockServer::close);
        } finally {
            if (!isReported) {
                onFailure.run();
            }
        }
    }

    @Override
    public Future<?> started() {
        return started;
    }

    @Override
    public Future<?> serving() {
        return serving;
    }

    @Override
    public Optional<InetSocketAddress> clientAddress() {
        return fromHere(config.clientPort().listen());
    }

    @Override
    public Optional<InetSocketAddress> secureClientAddress() {
        return fromHere(config.clientPort().secureListen());
    }

    private static Optional<InetSocketAddress> fromHere(HostPort address) {
        String host = address.isAnyHost() ? "localhost" : address.host();
        return address.isNone()
                ? Optional.empty()
                : Optional.of(InetSocketAddress.createUnresolved(host, address.port()));
    }

    @Override
    public boolean isLeader() {
        return loop.server().filter(PaddockServer::isLeader).isPresent();
    }

    @Override
    public boolean serves(long sessionId) {
        return loop.server().filter(server -> server.serves(sessionId)).isPresent();
    }

    @Override
    public boolean dropConnection(long sessionId) {
        return loop.server().map(server -> server.dropConnection(sessionId)).orElse(false);
    }

    @Override
    public int expireSession(long sessionId) throws IOException, InterruptedException {
        return loop.server()
                .orElseThrow(() -> new IOException(name + " is restarting"))
                .expireSession(sessionId)
                .code();
    }

    @Override
    public void close() {
        hasEnded.set(true);
        IOException closed = new IOException(name + " was stopped while it started");
        started.completeExceptionally(closed);
        serving.completeExceptionally(closed);
        loop.stop(PaddockServer::close);
        try {
            runner.join();
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }
}
