package io.paddock.server.plan;

import io.paddock.server.config.ServerConfig;
import io.paddock.server.request.write.BatchSettings;

/** The limits of batches and entries that follow from the configuration and the heap. */
public final class BatchPlan {

    private static final int REQUESTS_MAX = 1000;
    /** Heap for each ephemeral that an entry may remove with its sessions: ten times what its removal takes. */
    private static final long HEAP_BYTES_FOR_AN_EPHEMERAL = 10_000;

    /** The next entry is larger if it waits for this one, and carries its commit notification (decision 9). */
    private static final int ENTRIES_IN_FLIGHT_MAX = 1;

    private BatchPlan() {}

    /** Returns the settings for the batcher of this server and this start. */
    public static BatchSettings settings(ServerConfig config, int serverId, long incarnation) {
        return new BatchSettings(
                serverId,
                incarnation,
                config.znodes().enforcesQuota(),
                REQUESTS_MAX,
                config.requests().batchBytesMax(),
                (int) Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / HEAP_BYTES_FOR_AN_EPHEMERAL),
                config.requests().batchesInFlightMax(),
                config.requests().batchBytesMax(),
                ENTRIES_IN_FLIGHT_MAX);
    }
}
