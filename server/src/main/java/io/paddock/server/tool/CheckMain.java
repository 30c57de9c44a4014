package io.paddock.server.tool;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.TlsSettings;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.migration.TakeoverFiles;
import io.paddock.server.security.auth.AccessPolicyFactory;
import io.paddock.server.security.auth.PeerSasl;
import io.paddock.server.security.tls.CurrentTls;
import io.paddock.server.storage.DataDirectory;
import java.io.IOException;
import java.util.List;

/**
 * Reads what a start would read, next to a running server: {@code CheckMain [zoo.cfg]}. It opens no port and no data.
 *
 * <p>Exit status: 0, 2 if the configuration, its keys or its JAAS file are invalid, and 1 if the check itself fails.
 */
public final class CheckMain {
    private CheckMain() {}

    /** Runs it. */
    public static void main(String[] arguments) {
        new ToolRunner("The check failed: ").run(() -> {
            ServerConfig config =
                    ConfigLoader.load(arguments, System.getProperties()).config();
            try {
                new TakeoverFiles(DataDirectory.of(config)).requireSameAuthentication(config);
                readCredentials(config);
            } catch (IOException unusable) {
                throw new ConfigException("Paddock cannot start: " + unusable.getMessage(), unusable);
            }
        });
    }

    private static void readCredentials(ServerConfig config) throws IOException {
        for (TlsSettings tls : List.of(
                config.clientPort().tls(),
                config.admin().server().tls(),
                config.admin().metrics().tls())) {
            if (!tls.isNone()) {
                CurrentTls.load(tls);
            }
        }
        AccessPolicyFactory.policy(config, new ServerStatistics());
        if (config.ensemble().isStandalone()) {
            return;
        }
        if (!config.peerTls().isNone()) {
            CurrentTls.load(config.peerTls().tls());
        }
        PeerSasl.open(config.peerAuth(), config.auth().jaasFile(), List.of());
    }
}
