package io.paddock.server.migration;

import io.paddock.raft.FatalHandler;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.migration.warmup.EnsembleWarmUp;
import io.paddock.server.migration.warmup.ServerStarter;
import io.paddock.server.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Runs a whole takeover of an empty ZooKeeper in this process, on free ports of the loopback address, and serves a few
 * requests. Java needs seconds to load and compile that code, which clients would otherwise wait for.
 */
public final class MigrationWarmUp implements Takeover.Host {

    private final ServerConfig config;
    private final FatalHandler fatal;

    private MigrationWarmUp(ServerConfig config, FatalHandler fatal) {
        this.config = config;
        this.fatal = fatal;
    }

    /** Like {@link EnsembleWarmUp#run}, but also returns the failure of a start, because a migration needs no trial. */
    public static Optional<IOException> run(
            Path folder, int servers, ServerStarter starter, EnsembleWarmUp.Client client, FatalHandler fatal) {
        try {
            return EnsembleWarmUp.run(
                    folder, servers, config -> new MigrationWarmUp(config, fatal).serve(starter), client);
        } catch (IOException failed) {
            return Optional.of(failed);
        }
    }

    private ServerStarter.Serving serve(ServerStarter starter) throws IOException, InterruptedException {
        new TakeoverFiles(DataDirectory.of(config)).beginTrial();
        new Takeover(config, this, new TakeoverProgress(line -> {}), fatal).run();
        return starter.serve(config);
    }

    @Override
    public ServerConfig currentConfig() {
        return config;
    }

    /** This is the trial. */
    @Override
    public void trySwitch(Path folder) {}
}
