package io.paddock.raft.adversary;

import io.paddock.server.ensemble.lease.LeaseRule;
import io.paddock.session.Session;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The sessions of an ensemble and their clients. Checks the margin at each expiry, and the age of each read. */
final class Sessions {
    private static final List<Integer> TIMEOUT_TICKS = List.of(2, 5, 10, 3);
    static final long STALE_MS = 10_000;

    private final World world;
    private final Plan plan;
    private final Ledger ledger;
    private final List<SessionClient> clients = new ArrayList<>();
    private final Map<Long, SessionClient> bySession = new HashMap<>();
    /** By the number of their entries. */
    private final Map<Integer, Change> changes = new HashMap<>();

    private final Map<Store, Map<Long, Session>> tables = new HashMap<>();
    /** When the first server has applied each index. */
    private final NavigableMap<Long, Long> indexByNanos = new TreeMap<>();

    /** The sessions whose clients have died, until they expire. */
    private final Map<Long, Death> abandoned = new TreeMap<>();

    private final ZooKeeperRule zooKeeper = new ZooKeeperRule();
    private boolean protectsRunningClients;
    private int expiries;

    /**
     * @param mayFollowMove whether the client has resumed its session and sent no ping that is clearly a tick later, or its
     *     server has restarted and cannot know that
     */
    record Death(int timeoutMs, boolean mayFollowMove) {}

    /** The effect of an entry. An expiry has none if the session has another owner, and a move none without it. */
    record Change(Kind kind, Session session) {
        enum Kind {
            CREATE,
            MOVE,
            EXPIRE
        }
    }

    Sessions(World world, Plan plan, Ledger ledger) {
        this.world = world;
        this.plan = plan;
        this.ledger = ledger;
    }

    void startClients() {
        for (int ticks : TIMEOUT_TICKS) {
            clients.add(new SessionClient(world, ledger, this, Math.toIntExact(ticks * tickMs())));
        }
        clients.forEach(SessionClient::start);
    }

    private long tickMs() {
        return 2 * plan.timeouts().electionMinMs();
    }

    long longestTickMs() {
        return plan.hasUnequalTicks() ? 2 * tickMs() : tickMs();
    }

    LeaseRule ruleOf(int server) {
        long tickMs = server % 2 == 0 ? longestTickMs() : tickMs();
        return new LeaseRule(tickMs, 5 * tickMs);
    }

    /** From now on, no session may expire that ZooKeeper would keep. It keeps those of all clients that can reach it. */
    void protectRunningClients() {
        protectsRunningClients = true;
    }

    ZooKeeperRule zooKeeper() {
        return zooKeeper;
    }

    long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(world.simulation().now());
    }

    void abandon(long session, Death death) {
        abandoned.put(session, death);
    }

    /** Notes that the next process of a server cannot know whether its dead clients had just moved. It must be running. */
    void restarted(Server server) {
        for (Session session : tableOf(server.state().store()).values()) {
            if (session.owner().server() == server.id()) {
                abandoned.computeIfPresent(session.id(), (_, death) -> new Death(death.timeoutMs(), true));
            }
        }
    }

    Map<Long, Death> abandoned() {
        return abandoned;
    }

    List<SessionClient> clients() {
        return clients;
    }

    /** Returns how many expiries it has checked. */
    int expiries() {
        return expiries;
    }

    long newSession(SessionClient client) {
        long id = bySession.size() + 1L;
        bySession.put(id, client);
        return id;
    }

    void proposed(Entry entry, Change change) {
        changes.put(entry.number(), change);
    }

    Map<Long, Session> tableOf(Store store) {
        return tables.getOrDefault(store, Map.of());
    }

    /** Called when a server applies an entry. Returns its change, whether or not that has an effect. */
    Optional<Change> applied(Entry entry, Store before, Store after) {
        Optional<Change> change = Optional.ofNullable(changes.get(entry.number()));
        if (!tables.containsKey(after)) {
            indexByNanos.put(world.simulation().now(), after.position().index());
            tables.put(after, change.map(one -> apply(one, before)).orElse(tableOf(before)));
        }
        return change;
    }

    private Map<Long, Session> apply(Change change, Store before) {
        Session session = change.session();
        Map<Long, Session> table = new TreeMap<>(tableOf(before));
        Session present = table.get(session.id());
        if (change.kind() == Change.Kind.CREATE || (change.kind() == Change.Kind.MOVE && present != null)) {
            table.put(session.id(), session);
        } else if (present != null && present.owner().equals(session.owner())) {
            table.remove(session.id());
            checkMargin(session, before.clusterId());
        }
        return table;
    }

    private void checkMargin(Session session, long clusterId) {
        SessionClient client = bySession.get(session.id());
        Optional<SessionClient.Stay> stay = client.lastStayOf(session.id());
        // An operator's branch is another ensemble.
        if (stay.isEmpty() || stay.get().clusterId() != clusterId) {
            return;
        }
        expiries++;
        boolean isSilent = abandoned.remove(session.id()) != null || client.isStranded(session.id());
        if (protectsRunningClients) {
            checkNotEarly(session, isSilent);
        }
        if (!client.hasRunForItsTimeout()) {
            return;
        }
        long marginMs = stay.get().endNanos().isPresent()
                ? TimeUnit.NANOSECONDS.toMillis(
                        world.simulation().now() - stay.get().endNanos().getAsLong())
                : Long.MIN_VALUE;
        long dueMs = session.timeoutMs() / (stay.get().hasFrozenWithoutContact() ? 6 : 3);
        if (marginMs < dueMs - toleranceMs(ruleOf(0).graceMs(session.timeoutMs()))) {
            ledger.violated(
                    Property.WARNED_BEFORE_EXPIRY,
                    session + " expires "
                            + (marginMs < 0 ? "while its client is connected" : marginMs + " ms after the warning"));
        }
    }

    private void checkNotEarly(Session session, boolean isSilent) {
        long earlyMs = zooKeeper.remainingMs(session, nowMs());
        if (!isSilent) {
            ledger.violated(Property.NO_EARLY_EXPIRY, session + " expires although its client runs");
        } else if (earlyMs > toleranceMs(session.timeoutMs())) {
            ledger.violated(
                    Property.NO_EARLY_EXPIRY, session + " expires " + earlyMs + " ms before it would in ZooKeeper");
        }
    }

    /** Returns what the clocks and the scheduler of this run can take from such a time. */
    private long toleranceMs(long spanMs) {
        return (long) (spanMs * plan.clockSpread())
                + TimeUnit.NANOSECONDS.toMillis(plan.interference().pauseNanosMax())
                + 2 * SessionClient.LATENCY_MS;
    }

    /** Called when a server answers a read. */
    void read(Server server) {
        LeaseRule rule = ruleOf(server.id());
        long boundMs = Math.max(STALE_MS, rule.syncLimitMs()) + rule.stepMs();
        Map.Entry<Long, Long> due = indexByNanos.floorEntry(
                world.simulation().now() - TimeUnit.MILLISECONDS.toNanos(boundMs + toleranceMs(boundMs)));
        boolean hasOneHistory = !ledger.hasRollbacks() && !ledger.hasOrders();
        if (hasOneHistory && due != null && server.state().applied().index() < due.getValue()) {
            ledger.violated(Property.RECENT_READS, server + " answers a read without entry " + due.getValue());
        }
    }
}
