package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.compare.report.Mark;
import io.paddock.cluster.faults.Servers;
import io.paddock.cluster.faults.Testbed;
import io.paddock.cluster.faults.network.Network;
import io.paddock.cluster.faults.network.Way;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.workload.OfficialClient;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** The faults and clients with which one scenario acts on one system. Owned by one thread; used once. */
final class Scene implements AutoCloseable {
    /** More than the servers allow, so they grant their maximum. */
    static final int LONG_SESSION_MS = 3_600_000;

    /** The undisturbed time at the start of each timeline. */
    private static final long LEAD_IN_MS = 700;

    private static final long DRAIN_MS = 300;
    private static final long AT_ONCE_MS_MIN = 2_000;

    private final Testbed testbed;
    private final Servers servers;
    private final Conditions conditions;
    private final Journal journal;
    private final Deque<Repair> repairs = new ArrayDeque<>();
    private final List<Closeable> clients = new CopyOnWriteArrayList<>();
    private final int leader;
    private long faultMs;

    Scene(Testbed testbed, Conditions conditions, Journal journal) throws InterruptedException {
        this.testbed = testbed;
        this.servers = testbed.servers();
        this.conditions = conditions;
        this.journal = journal;
        TimeUnit.MILLISECONDS.sleep(LEAD_IN_MS);
        this.leader = awaitLeaderAmong(servers.ids());
    }

    Servers servers() {
        return servers;
    }

    Journal journal() {
        return journal;
    }

    Conditions conditions() {
        return conditions;
    }

    Duration stepLimit() {
        return conditions.stepLimit();
    }

    /** Returns the time within which a server answers from its own memory. Users of a busy machine raise the tick. */
    Duration atOnce() {
        return Duration.ofMillis(Math.max(AT_ONCE_MS_MIN, conditions.tickTimeMs()));
    }

    /** Returns the server that led at the start. */
    int leader() {
        return leader;
    }

    /** Returns all other servers. */
    List<Integer> followers() {
        return servers.ids().stream().filter(id -> id != leader).toList();
    }

    int follower() {
        return followers().get(0);
    }

    /** Returns the smallest quorum of followers. */
    List<Integer> majority() {
        return followers().subList(0, conditions.servers() / 2 + 1);
    }

    /** Waits for the answer, because a slow server has not stepped down. The server must not be suspended. */
    boolean leads(int id) {
        return RoleSampler.role(servers.server(id).address(), stepLimit()) == Mark.Kind.LEADER;
    }

    /** Ends the scenario as "not reached" unless the claim is true. */
    void require(boolean isTrue, String claim) {
        if (!isTrue) {
            throw new IllegalStateException("expected that " + claim);
        }
    }

    /** Ends the scenario as "not reached" unless the claim becomes true in time. */
    void await(String claim, Deadline.Condition condition) throws InterruptedException {
        Deadline.in(stepLimit()).await(claim, condition);
    }

    /** Records a violation unless a promise was kept. */
    void check(boolean isKept, String violation) {
        if (!isKept) {
            journal.violation(violation);
        }
    }

    /** Opens a session. That is a write, so the server then has everything that was acknowledged before. */
    Probe probe(int id) throws IOException, InterruptedException {
        return probe(id, LONG_SESSION_MS);
    }

    Probe probe(int id, int timeoutMs) throws IOException, InterruptedException {
        RawClient client = RawClient.openSession(servers.server(id).address(), timeoutMs);
        clients.add(client::close);
        return new Probe(client, stepLimit());
    }

    /** Opens a connection without a session. */
    RawClient connect(int id) throws IOException {
        RawClient client = RawClient.connect(servers.server(id).address());
        clients.add(client::close);
        return client;
    }

    /** Connects ZooKeeper's own client, which knows only this server. */
    OfficialClient client(int id, int timeoutMs) throws IOException, InterruptedException {
        OfficialClient client = OfficialClient.connect(servers.server(id).connectString(), timeoutMs);
        clients.add(client::close);
        return client;
    }

    /** Connects ZooKeeper's own client, which knows all servers and is {@link #cutOff} with this one. Any thread. */
    OfficialClient clientInZoneOf(int id, int timeoutMs, int firstPosition) throws IOException, InterruptedException {
        OfficialClient client = OfficialClient.connect(servers.network().connectStringAt(id), timeoutMs, firstPosition);
        clients.add(client::close);
        return client;
    }

    /** Records a fault that the caller causes next, and how {@link #repair} ends it. */
    void fault(String text, Repair repair) {
        if (repairs.isEmpty()) {
            require(leads(leader), "server " + leader + " leads until the fault");
            faultMs = journal.nowMs();
        }
        journal.step(text);
        repairs.add(repair);
    }

    void kill(int id) throws IOException, InterruptedException {
        fault("server " + id + " is killed", () -> {
            journal.step("server " + id + " starts");
            servers.start(id, List.of());
        });
        servers.kill(id);
    }

    void block(List<Way> ways, String text) throws IOException {
        fault(text, () -> {
            journal.step("the network works again");
            servers.network().unblock(ways);
        });
        servers.network().block(ways);
    }

    void cutOff(int id) throws IOException {
        block(Network.between(List.of(id), servers.ids()), "server " + id + " is cut off from the others");
    }

    /**
     * Cuts the leader off at a moment without a write in progress, and keeps the background clients from it. A probe's
     * request would otherwise wait behind their writes, in both systems.
     */
    void cutOffIdleLeader() throws IOException, InterruptedException {
        List<Way> requests =
                servers.ids().stream().map(id -> new Way(Network.CLIENTS, id)).toList();
        List<Way> ways = new ArrayList<>(Network.between(List.of(leader), followers()));
        ways.add(new Way(Network.CLIENTS, leader));
        servers.network().block(requests);
        try {
            TimeUnit.MILLISECONDS.sleep(DRAIN_MS);
            block(ways, "server " + leader + " is cut off from the others and from the background clients");
        } finally {
            servers.network().unblock(requests);
        }
    }

    /** Breaks the followers' connections to a leader that is cut off, which does not notice it. Data in transit is lost. */
    void timeOutFollowers() throws IOException {
        for (int id : followers()) {
            servers.network().timeOut(new Way(id, leader));
        }
    }

    /** Waits until another server leads, and returns it. */
    int awaitElection() throws InterruptedException {
        int next = awaitLeaderAmong(followers());
        journal.step("server " + next + " leads");
        return next;
    }

    int awaitLeaderAmong(List<Integer> ids) throws InterruptedException {
        List<Integer> found = new ArrayList<>();
        await(
                "one of the servers " + ids + " leads",
                () -> found.addAll(ids.stream().filter(this::leads).toList()));
        return found.get(0);
    }

    /** Lets the fault last equally long on both systems. */
    void holdFault() throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(faultMs + conditions.faultLength().toMillis() - journal.nowMs());
    }

    void runSchedule(long seed) throws InterruptedException {
        testbed.runSchedule(seed, journal::step);
    }

    /** Ends all faults. */
    void repair() throws IOException, InterruptedException {
        while (!repairs.isEmpty()) {
            repairs.remove().run();
        }
    }

    /** Ends all faults, and waits until each server has accepted a write. */
    void recover() throws IOException, InterruptedException {
        repair();
        testbed.awaitRecovery();
    }

    @Override
    public void close() throws IOException {
        for (Closeable client : clients) {
            client.close();
        }
    }

    /** Ends one fault. */
    @FunctionalInterface
    interface Repair {
        void run() throws IOException, InterruptedException;
    }
}
