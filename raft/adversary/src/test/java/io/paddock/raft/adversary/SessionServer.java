package io.paddock.raft.adversary;

import io.paddock.raft.RaftNode;
import io.paddock.raft.adversary.SessionClient.Connection;
import io.paddock.raft.adversary.Sessions.Change;
import io.paddock.server.ensemble.leader.SessionIds;
import io.paddock.server.ensemble.lease.LeaseKeeper;
import io.paddock.server.ensemble.lease.LeaseRule;
import io.paddock.server.ensemble.lease.LeaseRule.Standing;
import io.paddock.server.ensemble.lease.SessionClock;
import io.paddock.server.ensemble.protocol.LeaseRequest;
import io.paddock.server.ensemble.protocol.SessionReport.Heard;
import io.paddock.server.process.LoopPulse;
import io.paddock.session.Owner;
import io.paddock.session.Session;
import io.paddock.simulation.Reverted;
import io.paddock.simulation.SimulatedProcess;
import io.paddock.tree.Bytes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs the product's leases in one process, in place of the client connections, the peer port and the timer. Nothing but
 * the lease ends a connection.
 */
final class SessionServer implements LeaseKeeper.Host {
    private static final int LASTING_TICKS = 5;

    private final Server server;
    private final ServerStart start;
    private final SimulatedProcess process;
    private final Sessions sessions;
    private final LeaseRule rule;
    private final RaftNode raft;
    private final LeaseKeeper keeper;
    private final TaskLoop loop;
    private final TaskLoop timer;
    private final LoopPulse pulse;
    private final Map<Connection, Client> clients = new LinkedHashMap<>();
    private final List<Heard> heard = new ArrayList<>();
    private final Set<Long> expiring = new HashSet<>();
    private Optional<SessionClock> clock = Optional.empty();
    private OptionalInt leader = OptionalInt.empty();
    private long lastConnection;
    private int dismissals;

    private static final class Client {
        private final Session session;
        private boolean isOpen;

        Client(Session session) {
            this.session = session;
        }
    }

    SessionServer(World world, Server server, ServerStart start, RaftNode raft) {
        this.server = server;
        this.start = start;
        this.raft = raft;
        process = server.process();
        sessions = server.ledger().sessions();
        rule = sessions.ruleOf(server.id());
        lastConnection = SessionIds.firstConnection(start.admission().incarnation());
        keeper = new LeaseKeeper(server.id(), lastConnection, rule, raft, this);
        loop = new TaskLoop(world.simulation(), process);
        timer = new TaskLoop(world.simulation(), process);
        pulse = new LoopPulse(List.<Executor>of(loop::execute), rule.tickMs() / 2);
    }

    /** Called when Raft has started. */
    void start() {
        loop.start("clients");
        timer.start("sessions");
        timer.execute(this::tick);
    }

    int id() {
        return server.id();
    }

    /** Returns how often the process has frozen or ended. */
    int stops() {
        return process.stops();
    }

    /** Returns how many clients with sessions of five ticks or more it has disconnected for want of a lease. */
    int dismissals() {
        return dismissals;
    }

    private void tick() {
        if (server.illness() != Illness.STUCK_TIMER) {
            keeper.renew();
            expire();
            loop.execute(() -> List.copyOf(clients.keySet()).forEach(this::closeIfLapsed));
        }
        timer.later(rule.tickMs() / 2, this::tick);
    }

    void connect(Connection connection, long id, int timeoutMs, boolean isNew) {
        loop.later(SessionClient.LATENCY_MS, () -> {
            if (!start.isServing() || keeper.standing(timeoutMs) != Standing.SERVED) {
                connection.closed();
                return;
            }
            Session session = new Session(id, Bytes.EMPTY, timeoutMs, new Owner(server.id(), ++lastConnection));
            clients.put(connection, new Client(session));
            forward(new Change(isNew ? Change.Kind.CREATE : Change.Kind.MOVE, session));
        });
    }

    void ping(Connection connection) {
        loop.later(
                SessionClient.LATENCY_MS,
                () -> Optional.ofNullable(clients.get(connection)).ifPresent(client -> {
                    hear(client.session);
                    reply(connection, connection::replied);
                }));
    }

    void left(Connection connection) {
        loop.later(SessionClient.LATENCY_MS, () -> clients.remove(connection));
    }

    private void hear(Session session) {
        sessions.zooKeeper().heard(session, sessions.nowMs());
        heard.add(new Heard(session.id(), session.owner().connection()));
    }

    private void reply(Connection connection, Consumer<Boolean> send) {
        Client client = clients.get(connection);
        if (client == null) {
            return;
        }
        int timeoutMs = client.session.timeoutMs();
        long ageMs = rule.lapseMs(timeoutMs) - keeper.remainingMs(timeoutMs);
        int stops = stops();
        if (keeper.standing(timeoutMs) == Standing.SERVED && stops == stops()) {
            sessions.read(server);
            send.accept(ageMs > rule.stepMs());
        } else if (!closeIfLapsed(connection)) {
            keeper.afterRenewal(() -> loop.execute(() -> reply(connection, send)));
            loop.later(keeper.remainingMs(timeoutMs) + 1, () -> closeIfLapsed(connection));
        }
    }

    private boolean closeIfLapsed(Connection connection) {
        Client client = clients.get(connection);
        if (client == null || keeper.standing(client.session.timeoutMs()) != Standing.LAPSED) {
            return false;
        }
        long reprieveMs = keeper.reprieveMs();
        if (reprieveMs > 0) {
            loop.later(reprieveMs + 1, () -> closeIfLapsed(connection));
            return false;
        }
        server.note("has no lease for " + client.session);
        dismissals += client.isOpen && client.session.timeoutMs() >= LASTING_TICKS * rule.tickMs() ? 1 : 0;
        close(connection);
        return true;
    }

    private void close(Connection connection) {
        clients.remove(connection);
        connection.closed();
    }

    /** Called when the process ends and its machine closes the sockets, or when the state is replaced. */
    void closeAll() {
        List.copyOf(clients.keySet()).forEach(this::close);
    }

    /** The apply thread. */
    void applied(Change change, Store after) {
        long id = change.session().id();
        Optional<Session> now = Optional.ofNullable(sessions.tableOf(after).get(id));
        expiring.remove(id);
        if (now.isEmpty()) {
            clock.ifPresent(leading -> leading.forget(id));
            keeper.ended(id);
        } else if (change.kind() != Change.Kind.EXPIRE) {
            clock.ifPresent(leading -> leading.attached(now.get(), nowMs()));
            if (change.kind() == Change.Kind.CREATE) {
                keeper.created(now.get());
            } else {
                keeper.resumed(now.get());
            }
        }
        new LinkedHashMap<>(clients).forEach((connection, client) -> {
            if (client.session.equals(change.session()) && change.kind() != Change.Kind.EXPIRE) {
                complete(connection, client, now.isPresent(), after.clusterId());
            } else if (client.isOpen && client.session.id() == id && !now.equals(Optional.of(client.session))) {
                leave(connection, now);
            }
        });
    }

    private void leave(Connection connection, Optional<Session> now) {
        if (now.isPresent() && now.get().owner().server() != server.id()) {
            loop.later(keeper.lingerMs(now.get().timeoutMs()), () -> close(connection));
        } else {
            close(connection);
        }
    }

    private void complete(Connection connection, Client client, boolean exists, long clusterId) {
        if (!exists) {
            clients.remove(connection);
            connection.expired();
        } else {
            client.isOpen = true;
            hear(client.session);
            loop.execute(() -> reply(connection, isLeaseOld -> connection.opened(clusterId, isLeaseOld)));
        }
    }

    void leaderChanged(OptionalInt next) {
        leader = next;
        if (next.isPresent()) {
            keeper.leaderFound();
        }
    }

    void leaderReady(long term) {
        expiring.clear();
        clock = Optional.of(keeper.startLeading(term));
        keeper.leaderFound();
    }

    /** The thread that reports this can be stuck. */
    void leadershipLost() {
        Optional<SessionClock> ended = clock;
        timer.later(server.sessionTrouble().roleLagMs(), () -> clock = clock.equals(ended) ? Optional.empty() : clock);
    }

    private void expire() {
        long nowMs = nowMs();
        Optional<SessionClock> leading = clock;
        if (Reverted.has(UnsafeLease.TERM_OF_EXPIRY)) {
            leading.ifPresent(running -> running.served(nowMs, nowMs, nowMs));
        }
        if (leading.isEmpty() || !leading.get().isAnyDue(nowMs)) {
            return;
        }
        for (Session session :
                leading.get().expired(sessions.tableOf(start.state().store()).values(), nowMs)) {
            if (expiring.add(session.id())) {
                server.note("expires " + session);
                Change change = new Change(Change.Kind.EXPIRE, session);
                if (Reverted.has(UnsafeLease.TERM_OF_EXPIRY)) {
                    forward(change);
                } else {
                    propose(leading.get().term(), change);
                }
            }
        }
    }

    private void forward(Change change) {
        toLeader(receiver -> receiver.propose(receiver.raft.term(), change));
    }

    private void propose(long term, Change change) {
        if (start.runsRaft() && server.illness() != Illness.SWALLOWS_WRITES && raft.isLeaderReady()) {
            Entry entry = start.newEntry();
            sessions.proposed(entry, change);
            raft.submitIn(term, entry.encode(0, (byte) 0), outcome -> {});
        }
    }

    private void toLeader(Consumer<SessionServer> message) {
        if (leader.isEmpty() || leader.getAsInt() > server.ledger().servers().size()) {
            return;
        }
        Server target = server.ledger().servers().get(leader.getAsInt() - 1);
        Optional<SessionServer> receiver = target.running().flatMap(ServerStart::sessions);
        if (target == server) {
            loop.execute(() -> message.accept(this));
        } else if (receiver.isPresent()
                && target.illness() != Illness.BLOCKED_PORT
                && server.illness() != Illness.BLOCKED_DIALING) {
            server.sessionTrouble()
                    .send(server, target, () -> receiver.get().loop.execute(() -> message.accept(receiver.get())));
        }
    }

    @Override
    public void request(LeaseRequest request) {
        toLeader(receiver -> receiver.keeper
                .grant(server.id(), request)
                .ifPresent(grant -> server.sessionTrouble()
                        .answer(receiver.server, server, () -> loop.execute(() -> keeper.granted(grant)))));
    }

    @Override
    public void forEachSession(Consumer<Session> action) {
        sessions.tableOf(start.state().store()).values().forEach(action);
    }

    @Override
    public OptionalLong stoppedNanos() {
        return pulse.stoppedAt(System.nanoTime());
    }

    @Override
    public List<Heard> takeHeard(OptionalLong stoppedNanos) {
        List<Heard> taken = List.copyOf(heard);
        heard.clear();
        return taken;
    }

    @Override
    public long longestTickMs() {
        return sessions.longestTickMs();
    }

    @Override
    public boolean announceTick() {
        return true;
    }

    @Override
    public void later(long delayMs, Runnable task) {
        timer.later(delayMs, () -> {
            if (server.illness() != Illness.STUCK_TIMER) {
                task.run();
            }
        });
    }

    @Override
    public void expiriesMayBeDue() {
        later(0, this::expire);
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
