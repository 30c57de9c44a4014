package io.paddock.server.http.api;

import io.paddock.raft.FatalHandler;
import io.paddock.server.config.ChangeFeedSettings;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.process.NamedThreads;
import io.paddock.server.process.ProcessLimits;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.server.storage.changes.ChangeFeed;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Derives the change feed from the configuration. */
public final class ChangeFeedFactory {

    /** The ACLs that hide earlier changes may take one of this many parts of the heap. */
    private static final int HEAP_PARTS = 32;

    private ChangeFeedFactory() {}

    /** Opens the feed if the HTTP API is on. Otherwise deletes the changes that an earlier run has recorded. */
    public static Optional<ChangeFeed> open(
            ServerConfig config,
            DataDirectory data,
            PublishedState published,
            BooleanSupplier isServing,
            FatalHandler fatal)
            throws IOException {
        if (!config.admin().server().servesApi()
                || config.admin().server().listen().isNone()) {
            DataDirectory.delete(data.changes());
            return Optional.empty();
        }
        PrivateFiles.claimFolder(data.changes());
        ChangeFeedSettings settings = config.changeFeed();
        int readersMax =
                Math.min(settings.readersMax(), ProcessLimits.ofThisProcess().connectionsMax() / 2);
        return Optional.of(new ChangeFeed(
                data.changes(),
                new ChangeFeed.Limits(
                        settings.bytesMax(),
                        Runtime.getRuntime().maxMemory() / HEAP_PARTS,
                        readersMax,
                        config.periods().feedResume().toMillis()),
                published.machine().position(),
                new ChangeEvents(),
                isServing,
                new NamedThreads("changes", fatal)));
    }
}
