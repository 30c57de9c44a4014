package io.paddock.server.ensemble;

import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.server.ensemble.lease.LeaseKeeper;
import io.paddock.server.ensemble.lease.ServerTicks;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.ensemble.protocol.LeaseRequest;
import io.paddock.server.ensemble.protocol.SessionReport.Heard;
import io.paddock.server.process.LoopPulse;
import io.paddock.server.process.ServerTimer;
import io.paddock.server.request.state.PublishedState;
import io.paddock.session.Session;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Connects the leases with the clients, the peer port and the timer.
 *
 * @param loops the clients of one that stops may have got events after their last pings
 * @param expire proposes the expiries that are due, in the timer's thread
 */
record LeaseHost(
        PublishedState published,
        PeerChannel peers,
        RaftNode raft,
        ServerTimer timer,
        LoopPulse loops,
        ServerTicks ticks,
        Runnable expire)
        implements LeaseKeeper.Host {
    @Override
    public OptionalLong stoppedNanos() {
        return loops.stoppedAt(System.nanoTime());
    }

    @Override
    public void forEachSession(Consumer<Session> action) {
        published.lock().lockShared();
        try {
            published.sessions().forEach(action);
        } finally {
            published.lock().unlockShared();
        }
    }

    @Override
    public List<Heard> takeHeard(OptionalLong stoppedNanos) {
        return published.takeHeard(stoppedNanos).stream()
                .map(client -> new Heard(client.sessionId(), client.owner().connection()))
                .toList();
    }

    @Override
    public long longestTickMs() {
        return ticks.longestMs();
    }

    @Override
    public boolean announceTick() {
        ticks.look(raft.members().stream().map(RaftMember::id).collect(Collectors.toSet()), raft.leader());
        return ticks.isAnnounced();
    }

    @Override
    public void request(LeaseRequest request) {
        peers.request(request);
    }

    @Override
    public void later(long delayMs, Runnable task) {
        timer.laterOrHalt(TimeUnit.MILLISECONDS.toNanos(delayMs), task);
    }

    @Override
    public void expiriesMayBeDue() {
        later(0, expire);
    }
}
