package io.paddock.server.ensemble.replica;

import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.metrics.Timing;
import io.paddock.store.Position;
import java.util.OptionalInt;
import java.util.function.LongConsumer;

/**
 * Passes on what Raft reports about this server.
 *
 * @param onLeading runs before a new leader serves, with the time of the last applied entry
 */
public record ReplicaEvents(
        LongConsumer onLeading,
        PeerChannel peers,
        ConnectedClients connections,
        ServerStatistics statistics,
        Elections elections,
        int leaderPriority,
        long fsyncWarningMs)
        implements Replica.Listener {

    @Override
    public void leads(long lastMs) {
        onLeading.accept(lastMs);
    }

    @Override
    public void leaderIs(OptionalInt leader, long term) {
        elections.leaderIs(leader, term);
        peers.follow(leader);
    }

    @Override
    public void checkpointMade(Position position, long tookMs) {
        statistics.snapshotMade(position.zxid(), System.currentTimeMillis());
        statistics.measured(Timing.SNAPSHOT_TIME, tookMs);
    }

    @Override
    public void logFlushed(long tookMs) {
        statistics.measured(Timing.FSYNC_TIME, tookMs);
    }

    @Override
    public boolean hasClients() {
        return !connections.isEmpty();
    }

    @Override
    public void dropClients(String reason) {
        connections.sendAllAway(reason);
    }
}
