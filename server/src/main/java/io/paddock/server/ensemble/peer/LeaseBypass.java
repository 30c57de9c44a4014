package io.paddock.server.ensemble.peer;

import io.netty.channel.EventLoop;
import io.paddock.server.ensemble.protocol.LeaseGrant;
import io.paddock.server.ensemble.protocol.LeaseRequest;
import io.paddock.server.ensemble.protocol.PeerMessage;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Repeats a request for a lease on a second connection to the leader, if many forwarded bytes may be ahead of it. On a slow
 * link, one large write would otherwise let the lease lapse. Owned by the event loop, except for {@link #forwarded}.
 */
final class LeaseBypass implements LeaderListener {
    /** Half a second at 1 Mbit/s. */
    static final int AHEAD_BYTES_MAX = 64 << 10;

    private final PeerHandler handler;
    private final LeaderLink second;
    private final AtomicLong forwardedBytes = new AtomicLong();
    private OptionalInt leader = OptionalInt.empty();
    private Optional<LeaseRequest> last = Optional.empty();
    private long bytesBeforeLast;
    private long arrivedBytes;

    /** Passes the events of the first connection on to the handler. */
    LeaseBypass(EventLoop loop, LeaderLink.Dialer dialer, PeerHandler handler, long pulseMs) {
        this.handler = handler;
        second = new LeaderLink(loop, dialer, new Second(), pulseMs);
    }

    /** Called for each batch on the first connection. Any thread. */
    void forwarded(int bytes) {
        forwardedBytes.addAndGet(bytes);
    }

    /** Called for each request on the first connection. */
    void requested(LeaseRequest request) {
        last = Optional.of(request);
        bytesBeforeLast = forwardedBytes.get();
        if (bytesBeforeLast - arrivedBytes > AHEAD_BYTES_MAX) {
            second.follow(leader);
            repeat();
        }
    }

    private void repeat() {
        last.ifPresent(request -> second.send(new PeerMessage.Renewal(request)));
    }

    @Override
    public void onChannelUp(int server) {
        leader = OptionalInt.of(server);
        arrivedBytes = forwardedBytes.get();
        handler.onChannelUp(server);
    }

    @Override
    public void onChannelDown(int server) {
        leader = OptionalInt.empty();
        second.follow(leader);
        handler.onChannelDown(server);
    }

    @Override
    public void onNotLeader(int server) {
        handler.onNotLeader(server);
    }

    @Override
    public void onLease(LeaseGrant grant) {
        if (last.filter(request -> request.sentMs() == grant.sentMs()).isPresent()) {
            arrivedBytes = bytesBeforeLast;
        }
        handler.onLease(grant);
    }

    private final class Second implements LeaderListener {
        @Override
        public void onChannelUp(int server) {
            repeat();
        }

        @Override
        public void onChannelDown(int server) {
            // It opens again by itself, and carries no batches.
        }

        @Override
        public void onNotLeader(int server) {
            // Only a batch gets this answer.
        }

        @Override
        public void onLease(LeaseGrant grant) {
            handler.onLease(grant);
        }
    }
}
