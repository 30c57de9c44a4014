package io.paddock.server.ensemble.peer;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.paddock.server.ensemble.protocol.PeerMessage;
import java.util.OptionalInt;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a single connection to the current leader, and opens it again when it breaks. Owned by the event loop, except
 * where noted. It pings the leader, so that silence has a meaning in an idle ensemble too.
 *
 * <p>A replaced connection may still call back. Its attempt number distinguishes it from the current one.
 */
final class LeaderLink {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderLink.class);
    private static final int NO_SERVER = -1;
    private static final long BACKOFF_MIN_MS = 20;
    private static final long BACKOFF_MAX_MS = 1_000;

    /** How long the first TLS handshake with a leader may take before it counts as silence: a tick. */
    private static final int HANDSHAKE_PULSES = 4;

    /** Connects to a server. */
    interface Dialer {
        void dial(int server, Conversation conversation);
    }

    private enum State {
        OFF,
        CONNECTING,
        UP,
        WAITING
    }

    private final EventLoop loop;
    private final Dialer dialer;
    private final LeaderListener handler;
    private final long pulseMs;
    private State state = State.OFF;
    private int leader = NO_SERVER;
    private long attempt;
    /** The first attempt with this leader that has begun a TLS handshake, or 0. */
    private long firstSecuring;

    private long backoffMs = BACKOFF_MIN_MS;
    private ScheduledFuture<?> retry;
    private volatile Channel up;
    private volatile Answer lastAnswer = new Answer(NO_SERVER, 0);
    private volatile Answer firstHandshake = new Answer(NO_SERVER, 0);

    private record Answer(int server, long atNanos) {
        long ageMs(int asked) {
            return server == asked ? TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - atNanos) : Long.MAX_VALUE;
        }
    }

    LeaderLink(EventLoop loop, Dialer dialer, LeaderListener handler, long pulseMs) {
        this.pulseMs = pulseMs;
        this.loop = loop;
        this.dialer = dialer;
        this.handler = handler;
    }

    /** Keeps a connection to {@code wanted} from now on, or to no server if empty. */
    void follow(OptionalInt wanted) {
        assert loop.inEventLoop();
        int server = wanted.orElse(NO_SERVER);
        if (server == leader) {
            return;
        }
        leave();
        leader = server;
        firstSecuring = 0;
        firstHandshake = new Answer(NO_SERVER, 0);
        backoffMs = BACKOFF_MIN_MS;
        if (server != NO_SERVER) {
            connect();
        }
    }

    private void leave() {
        attempt++;
        if (retry != null) {
            retry.cancel(false);
            retry = null;
        }
        Channel old = up;
        boolean wasUp = state == State.UP;
        up = null;
        become(State.OFF, "leader changed");
        if (wasUp) {
            Connections.close(old);
            handler.onChannelDown(leader);
        }
    }

    private void connect() {
        attempt++;
        become(State.CONNECTING, "to server " + leader);
        dialer.dial(leader, new Attempt(attempt));
    }

    /** Sends a message in order. Returns false if there is no connection. Thread-safe. */
    boolean send(PeerMessage message) {
        Channel channel = up;
        if (channel == null || !channel.isActive()) {
            return false;
        }
        if (!channel.isWritable()) {
            // The leader has not read for a long time. A new connection starts with all unapplied batches.
            LOG.warn(
                    "the send queue for server {} is full: closing the connection"
                            + ". Check the load of that server, and the network",
                    leader);
            Connections.close(channel);
            return false;
        }
        Connections.send(channel, message);
        return true;
    }

    /** Returns the time since this leader has answered, or {@link Long#MAX_VALUE} if another one was the last. Thread-safe. */
    long silentMs(int server) {
        return lastAnswer.ageMs(server);
    }

    /**
     * Like {@link #silentMs}, but the first TLS handshake with a new leader counts too. All followers connect at once, so
     * a leader with little CPU time needs long to welcome them. Further handshakes would hide that it never does.
     * Thread-safe.
     */
    long inactiveMs(int server) {
        return Math.min(silentMs(server), Math.max(0, firstHandshake.ageMs(server)));
    }

    private void become(State next, String reason) {
        LOG.debug("link: {} -> {} ({})", state, next, reason);
        state = next;
    }

    /** A connection, from the attempt to its end. */
    private final class Attempt implements Conversation {

        private final long number;

        private Attempt(long number) {
            this.number = number;
        }

        @Override
        public void securing() {
            if (number == attempt && firstSecuring == 0) {
                firstSecuring = number;
                long graceNanos = TimeUnit.MILLISECONDS.toNanos(HANDSHAKE_PULSES * pulseMs);
                firstHandshake = new Answer(leader, System.nanoTime() + graceNanos);
            }
        }

        @Override
        public void secured() {
            if (number == attempt && number == firstSecuring) {
                firstHandshake = new Answer(leader, System.nanoTime());
            }
        }

        @Override
        public void welcomed(Channel channel, PeerMessage.Welcome welcome) {
            if (number != attempt) {
                Connections.close(channel);
                return;
            }
            become(State.UP, "welcome");
            backoffMs = BACKOFF_MIN_MS;
            up = channel;
            answered();
            ScheduledFuture<?> pings = loop.scheduleWithFixedDelay(
                    () -> Connections.send(channel, new PeerMessage.Ping()), pulseMs, pulseMs, TimeUnit.MILLISECONDS);
            Future<?> _ = channel.closeFuture().addListener(closed -> pings.cancel(false));
            handler.onChannelUp(leader);
        }

        @Override
        public void answered() {
            if (number == attempt) {
                lastAnswer = new Answer(leader, System.nanoTime());
            }
        }

        @Override
        public void received(Channel channel, PeerMessage message) {
            if (number != attempt) {
                return;
            }
            if (message.kind() == PeerMessage.Kind.NOT_LEADER) {
                handler.onNotLeader(leader);
            } else if (message instanceof PeerMessage.Lease lease) {
                handler.onLease(lease.grant());
            } else {
                LOG.warn("server {} sent an unexpected {} message; report it with this log", leader, message.kind());
                Connections.close(channel);
            }
        }

        @Override
        public void ended(Throwable cause) {
            if (number != attempt) {
                return;
            }
            // A connection may report its end twice, from the attempt and from its handler. Only the first report
            // counts.
            attempt++;
            if (firstHandshake.ageMs(leader) < 0) {
                firstHandshake = new Answer(leader, System.nanoTime());
            }
            boolean wasUp = state == State.UP;
            up = null;
            LOG.info("no connection to the leader, server {}: {}", leader, cause.toString());
            become(State.WAITING, "ended");
            long waitMs = backoffMs + ThreadLocalRandom.current().nextLong(backoffMs);
            backoffMs = Math.min(BACKOFF_MAX_MS, backoffMs * 2);
            retry = loop.schedule(LeaderLink.this::connect, waitMs, TimeUnit.MILLISECONDS);
            if (wasUp) {
                handler.onChannelDown(leader);
            }
        }
    }
}
