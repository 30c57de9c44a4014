package io.paddock.testing.isolation;

import io.paddock.server.PaddockServer;
import io.paddock.server.RestartLoop;
import io.paddock.server.StartListener;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The only class that refers to the server. {@link ServerClassLoader} defines it, so no other class may refer to it. */
public final class ServerAdapter implements EmbeddedServer {
    private static final Logger LOG = LoggerFactory.getLogger("io.paddock.testing.TestingServer");

    private final CompletableFuture<HostPort> serving = new CompletableFuture<>();
    private final String name;
    private final RestartLoop loop;
    private final Thread restarts;

    /** Starts the server. */
    public ServerAdapter(String name, Path config) throws Exception {
        this.name = name;
        loop = new RestartLoop(
                ConfigLoader.load(new String[] {config.toString()}, new Properties())
                        .config(),
                this::failed,
                () -> new StartListener() {
                    @Override
                    public void waitingForPeers() {
                        LOG.debug("{} is waiting for the other servers", name);
                    }

                    @Override
                    public void serving(HostPort address) {
                        serving.complete(address);
                    }
                });
        loop.start();
        restarts = new Thread(this::restartOnRequest, "paddock-restarts");
        restarts.setDaemon(true);
        restarts.start();
    }

    private void restartOnRequest() {
        try {
            loop.run();
        } catch (IOException | InterruptedException | RuntimeException fault) {
            failed("it cannot restart", fault);
        }
    }

    private void failed(String reason, Throwable fault) {
        LOG.error("{} failed: {}", name, reason, fault);
        serving.completeExceptionally(new IOException(name + " failed: " + reason, fault));
    }

    @Override
    public Future<?> serving() {
        return serving;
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
        loop.stop(PaddockServer::close);
        try {
            restarts.join();
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }
}
