package io.paddock.raft.adversary;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/**
 * A client with the timers of ZooKeeper's: it pings after a third of its timeout, and gives up after two thirds of silence.
 * Only a {@link ZoneLoss} stops it or its links. It has no thread, and its clock has its own speed.
 */
final class SessionClient {
    static final long LATENCY_MS = 1;

    private static final int RETRY_MS_MAX = 400;

    private final World world;
    private final Ledger ledger;
    private final Sessions sessions;
    private final int timeoutMs;
    private final Random random;
    private final double rate;
    private final Map<Long, Stay> stays = new HashMap<>();
    private long session;
    private boolean hasSession;
    private boolean isDead;
    /** Its server, which it leaves only after many attempts, so that sessions expire. During {@link Outages}, it leaves at once. */
    private int server;

    private Connection connection;

    /** The messages and timers that wait for the end of a {@link ZoneLoss}. */
    private final List<Runnable> held = new ArrayList<>();

    private IntPredicate reaches = _ -> true;
    private boolean isFrozen;
    private long thawedMs = Long.MIN_VALUE / 2;
    /** The session that an outage has kept from the ensemble, until a server answers again. */
    private long stranded;

    private boolean isInOutage;

    /**
     * The last time that the client has believed in a session.
     *
     * @param endNanos when it was warned
     * @param hasFrozenWithoutContact whether its server has stopped with a lease that was already old
     */
    record Stay(long clusterId, OptionalLong endNanos, boolean hasFrozenWithoutContact) {}

    /** The client's end of a connection. Servers call it. */
    final class Connection {
        private final SessionServer peer;
        private boolean isOpen;
        private boolean hasEnded;
        private final boolean isResumed = hasSession;
        private int pings;
        private int replies;
        private int stopsAtReply;
        private boolean wasLeaseOld;

        private Connection(SessionServer peer) {
            this.peer = peer;
        }

        void opened(long clusterId, boolean isLeaseOld) {
            travel(() -> {
                isOpen = true;
                hasSession = true;
                stays.put(session, new Stay(clusterId, OptionalLong.empty(), false));
                after(timeoutMs / 3, this::ping);
            });
            replied(isLeaseOld);
        }

        void replied(boolean isLeaseOld) {
            int stops = peer.stops();
            boolean followsOutage = !isInOutage;
            travel(() -> {
                stranded = followsOutage && !isInOutage ? 0 : stranded;
                wasLeaseOld = isLeaseOld;
                stopsAtReply = stops;
                giveUpAfter(timeoutMs * 2 / 3);
            });
        }

        void closed() {
            travel(this::end);
        }

        void expired() {
            travel(() -> {
                hasSession = false;
                end();
            });
        }

        private void travel(Runnable arrival) {
            world.simulation()
                    .after(
                            TimeUnit.MILLISECONDS.toNanos(LATENCY_MS),
                            () -> transmit(() -> {
                                if (!hasEnded) {
                                    arrival.run();
                                }
                            }));
        }

        private void transmit(Runnable message) {
            if (isFrozen || !reaches.test(peer.id())) {
                held.add(message);
            } else {
                message.run();
            }
        }

        private void ping() {
            if (!hasEnded && !isDead) {
                pings++;
                transmit(() -> peer.ping(this));
                after(timeoutMs / 3, this::ping);
            }
        }

        private void giveUpAfter(long silentMs) {
            int before = ++replies;
            after(silentMs, () -> {
                if (replies == before && !hasEnded) {
                    end();
                }
            });
        }

        private void end() {
            hasEnded = true;
            if (isOpen) {
                boolean hasFrozen = wasLeaseOld && peer.stops() > stopsAtReply;
                OptionalLong now = OptionalLong.of(world.simulation().now());
                stays.put(session, new Stay(stays.get(session).clusterId(), now, hasFrozen));
                world.timeline().note("client", "of session " + session + " is disconnected");
            }
            transmit(() -> peer.left(this));
            hasSession &= !isDead;
            isDead = false;
            after(random.nextInt(RETRY_MS_MAX), SessionClient.this::connect);
        }
    }

    SessionClient(World world, Ledger ledger, Sessions sessions, int timeoutMs) {
        this.world = world;
        this.ledger = ledger;
        this.sessions = sessions;
        this.timeoutMs = timeoutMs;
        random = world.simulation().random();
        rate = ledger.servers().get(0).plan().clockRate(random);
    }

    void start() {
        server = random.nextInt(ledger.servers().size());
        after(0, this::connect);
    }

    /** Stops pinging. A new client takes its place once its timer has run out. */
    void die() {
        isDead = connection != null && connection.isOpen && !connection.hasEnded;
        if (isDead) {
            boolean hasSettled = connection.pings * (timeoutMs / 3L) > sessions.longestTickMs() * 3 / 2;
            sessions.abandon(session, new Sessions.Death(timeoutMs, connection.isResumed && !hasSettled));
        }
    }

    /** Says that ZooKeeper might not hear this client either in the outage that begins. */
    void strand() {
        isInOutage = true;
        stranded = session;
    }

    boolean isStranded(long id) {
        return id == stranded;
    }

    void freeze() {
        isFrozen = true;
    }

    /** Holds back all messages to and from the other servers. */
    void reachOnly(IntPredicate servers) {
        reaches = servers;
    }

    /** Ends a freeze or a partition. */
    void release() {
        thawedMs = isFrozen ? sessions.nowMs() : thawedMs;
        isFrozen = false;
        isInOutage = false;
        reaches = _ -> true;
        List<Runnable> due = List.copyOf(held);
        held.clear();
        due.forEach(Runnable::run);
    }

    /** Returns whether it has run for its whole last timeout. Nobody can warn a client that is frozen. */
    boolean hasRunForItsTimeout() {
        return !isFrozen && sessions.nowMs() - thawedMs > timeoutMs;
    }

    Optional<Stay> lastStayOf(long id) {
        return Optional.ofNullable(stays.get(id));
    }

    private void connect() {
        if (!hasSession || random.nextInt(20) == 0) {
            server = random.nextInt(ledger.servers().size());
        } else if (ledger.servers().get(0).plan().hasOutages()) {
            server = (server + 1) % ledger.servers().size();
        }
        Optional<SessionServer> peer = ledger.servers().get(server).running().flatMap(ServerStart::sessions);
        if (peer.isEmpty()) {
            after(RETRY_MS_MAX, this::connect);
            return;
        }
        session = hasSession ? session : sessions.newSession(this);
        Connection attempt = new Connection(peer.get());
        connection = attempt;
        attempt.giveUpAfter(timeoutMs / 3);
        attempt.transmit(() -> {
            if (!attempt.hasEnded) {
                peer.get().connect(attempt, session, timeoutMs, !hasSession);
            }
        });
    }

    private void after(long ownMs, Runnable action) {
        world.simulation().after((long) (TimeUnit.MILLISECONDS.toNanos(ownMs) / rate), () -> {
            if (isFrozen) {
                held.add(action);
            } else {
                action.run();
            }
        });
    }
}
