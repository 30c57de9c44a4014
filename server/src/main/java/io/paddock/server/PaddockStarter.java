package io.paddock.server;

import io.paddock.raft.FatalHandler;
import io.paddock.server.config.HostPort;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.migration.warmup.ServerStarter;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;

/** Starts a {@link PaddockServer} for a warm-up. */
public record PaddockStarter(FatalHandler fatal) implements ServerStarter {

    @Override
    public Serving serve(ServerConfig config) throws IOException, InterruptedException {
        CountDownLatch serves = new CountDownLatch(1);
        StartListener listener = new StartListener() {
            @Override
            public void waitingForPeers() {}

            @Override
            public void serving(HostPort address) {
                serves.countDown();
            }
        };
        PaddockServer server = PaddockServer.start(config, fatal, listener);
        try {
            serves.await();
        } catch (InterruptedException givenUp) {
            server.close();
            throw givenUp;
        }
        return new Serving(server.clientAddress().getPort(), server::close);
    }
}
