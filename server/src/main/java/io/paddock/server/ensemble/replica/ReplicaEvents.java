package io.paddock.server.ensemble.replica;

import io.paddock.raft.LogObserver;
import io.paddock.raft.WritePath;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.metrics.Timing;
import io.paddock.store.Position;
import java.util.OptionalInt;
import java.util.function.IntConsumer;

/**
 * Passes on what Raft reports about this server.
 *
 * @param onLeading runs before a new leader serves
 * @param onLeader gets each leader that this server finds, and must not block
 */
public record ReplicaEvents(
        LeadingListener onLeading,
        IntConsumer onLeader,
        PeerChannel peers,
        WritePath writePath,
        ConnectedClients connections,
        ServerStatistics statistics,
        LogObserver logObserver,
        Elections elections,
        int leaderPriority,
        long fsyncWarningMs)
        implements Replica.Listener {

    @Override
    public void leads(long term, long lastMs) {
        onLeading.leads(term, lastMs);
    }

    @Override
    public void leaderIs(OptionalInt leader, long term) {
        leader.ifPresent(onLeader);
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
        statistics.fsynced(tookMs, fsyncWarningMs);
    }

    @Override
    public boolean hasClients() {
        return !connections.isEmpty();
    }

    @Override
    public void dropClients(String reason) {
        connections.sendAllAway(reason);
    }

    /** Prepares the duties of a new leader. */
    public interface LeadingListener {
        /** See {@link Replica.Listener#leads}. */
        void leads(long term, long lastMs);
    }
}
