package io.paddock.server.migration.warmup;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.EnsembleSettings;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Properties;

/** Starts a standalone server in this process, on a free port of the loopback address, and stops it again. */
public final class StandaloneWarmUp {

    private StandaloneWarmUp() {}

    /** Uses the ID and the cluster name of a configuration, with other directories. */
    public static void run(ServerConfig of, DataDirectory data, ServerStarter starter) throws IOException {
        int id = of.ensemble().serverId();
        PrivateFiles.claimFolder(data.root());
        Files.writeString(data.root().resolve("myid"), (id == EnsembleSettings.NO_ID ? 1 : id) + "\n");
        Properties settings = new Properties();
        settings.setProperty("zookeeper.dataDir", data.root().toString());
        settings.setProperty("zookeeper.dataLogDir", data.logRoot().toString());
        settings.setProperty("zookeeper.clientPort", "0");
        settings.setProperty("zookeeper.clientPortAddress", "127.0.0.1");
        settings.setProperty("paddock.clusterName", of.ensemble().clusterName());
        try {
            starter.serve(ConfigLoader.load(new String[0], settings).config())
                    .stop()
                    .run();
        } catch (ConfigException | InterruptedException wrong) {
            throw new IOException("a trial start failed: " + wrong, wrong);
        }
    }
}
