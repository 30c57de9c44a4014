package io.paddock.server.ensemble;

import io.paddock.raft.LogPosition;
import java.util.Optional;

/** The facts about the data of this server that admission needs. */
public interface OwnData extends StoreHealth {
    /** Returns the last entry in the store, which is {@link LogPosition#START} for a new one. Empty if no store is sound. */
    Optional<LogPosition> soundPosition();

    /** The corruption that the attempt to rebuild the store has found in the log. */
    Optional<String> logCorruption();

    /** Returns the cluster ID in the sound store. */
    long clusterId();

    /** Whether a migration from ZooKeeper has just written the store. */
    boolean isKnownToBeNew();
}
