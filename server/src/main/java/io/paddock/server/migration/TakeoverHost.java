package io.paddock.server.migration;

import io.paddock.raft.FatalHandler;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.DefaultConsole;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.migration.warmup.ServerStarter;
import io.paddock.server.process.QuietLog;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.request.wire.RequestWarmUp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server's process as a takeover needs it.
 *
 * @param arguments the command line
 * @param starter starts the servers of the warm-up
 */
public record TakeoverHost(List<String> arguments, ServerStarter starter, FatalHandler fatal) implements Takeover.Host {
    private static final Logger LOG = LoggerFactory.getLogger(TakeoverHost.class);

    /** With the value {@code true}, this system property omits the warm-up. It is no setting: only tests use it. */
    private static final String SKIP_WARM_UP_PROPERTY = "io.paddock.skipMigrationWarmUp";

    @Override
    public ServerConfig currentConfig() throws IOException {
        String[] line = arguments.toArray(String[]::new);
        try {
            return ConfigLoader.load(line, DefaultConsole.addedTo(System.getProperties(), line))
                    .config();
        } catch (ConfigException wrong) {
            throw new IOException(wrong.getMessage(), wrong);
        }
    }

    @Override
    public void trySwitch(Path folder) throws IOException {
        if (Boolean.getBoolean(SKIP_WARM_UP_PROPERTY)) {
            return;
        }
        LOG.info("trying the switch with empty servers, so that the real one is quick");
        int servers = currentConfig().ensemble().isStandalone() ? 1 : 2;
        // Their elections would look like those of the real ensemble.
        QuietLog quiet = new QuietLog();
        Optional<IOException> failure;
        try (quiet) {
            failure = MigrationWarmUp.run(folder, servers, starter, RequestWarmUp::run, fatal);
        }
        failure.ifPresent(cause ->
                LOG.warn("the trial has failed, so the real switch may take longer: {}", SystemErrors.explain(cause)));
    }
}
