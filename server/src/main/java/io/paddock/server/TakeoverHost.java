package io.paddock.server;

import io.paddock.raft.FatalHandler;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.DefaultConsole;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.takeover.Takeover;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server's process as a takeover needs it.
 *
 * @param arguments the command line
 */
record TakeoverHost(List<String> arguments, FatalHandler fatal) implements Takeover.Host {
    private static final Logger LOG = LoggerFactory.getLogger(TakeoverHost.class);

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
    public void tryStart(Path folder) throws IOException {
        LOG.info("starting and stopping an empty server, so that the switch is quick");
        TrialStart.run(currentConfig(), new DataDirectory(folder, folder), fatal);
    }
}
