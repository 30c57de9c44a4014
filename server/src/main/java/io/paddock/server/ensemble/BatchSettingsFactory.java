package io.paddock.server.ensemble;

import io.paddock.machine.Cost;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.request.write.BatchSettings;

/** The limits of batches and entries that follow from the configuration. */
public final class BatchSettingsFactory {

    private static final int REQUESTS_MAX = 1000;

    /** The next entry is larger if it waits for this one, and carries its commit notification. */
    private static final int ENTRIES_IN_FLIGHT_MAX = 1;

    private BatchSettingsFactory() {}

    /** Returns the settings for the batcher of this server and this start. */
    public static BatchSettings settings(ServerConfig config, int serverId, long incarnation) {
        return new BatchSettings(
                serverId,
                incarnation,
                config.znodes().enforcesQuota(),
                REQUESTS_MAX,
                config.requests().batchBytesMax(),
                Cost.ENTRY_MAX,
                config.requests().batchesInFlightMax(),
                config.requests().batchBytesMax(),
                ENTRIES_IN_FLIGHT_MAX);
    }
}
