package io.paddock.cluster.faults.clients;

import io.paddock.cluster.faults.check.RegisterOperation;
import io.paddock.cluster.faults.check.Seen;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** All clients that read and write the same znodes during a round. Owned by one thread. */
public final class SharedClients implements AutoCloseable {
    /** The timeout of the idle sessions. */
    public static final int SHORT_TIMEOUT_MS = 6_000;

    private static final int PIPELINING = 2;
    private static final int LOCKING = 3;

    private final long seed;
    private final int timeoutMs;
    private final Pace pace;
    private final List<OfficialClient> sessions = new ArrayList<>();
    private final List<RegisterClient> plain = new ArrayList<>();
    private final List<PipeliningClient> pipelining = new ArrayList<>();
    private final List<LockingClient> locking = new ArrayList<>();
    private final List<RestrictedClients> restricted = new ArrayList<>();

    /** Creates no client yet. The seed must be different in each round, because it is a part of the written values. */
    public SharedClients(long seed, int timeoutMs, Pace pace) {
        this.pace = pace;
        this.seed = seed;
        this.timeoutMs = timeoutMs;
    }

    /** Creates the znodes, and returns the first state of the registers. */
    public static List<Seen> create(ZooKeeper zookeeper) throws KeeperException, InterruptedException {
        LockingClient.create(zookeeper);
        RestrictedClients.create(zookeeper);
        AbandonedSessions.create(zookeeper);
        return Registers.create(zookeeper);
    }

    /**
     * Starts the clients.
     *
     * @param direct the addresses of the servers
     * @param disturbed the addresses at which faults disturb the connections of clients
     * @param leader the leader's position in both; the clients spread evenly from there, so that runs are comparable
     */
    public void start(String direct, String disturbed, int leader) throws IOException, InterruptedException {
        int id = 0;
        while (id < Registers.CLIENTS) {
            add(id, open(id % 2 == 0 ? direct : disturbed, timeoutMs, leader + id))
                    .start();
            id++;
        }
        for (int i = 0; i < PIPELINING; i++) {
            pipelining.add(PipeliningClient.start(
                    id++, seed, open(i % 2 == 0 ? direct : disturbed, timeoutMs, leader + i), pace));
        }
        for (int i = 0; i < LOCKING; i++) {
            locking.add(LockingClient.start(id++, i == 0 ? direct : disturbed, pace));
        }
    }

    /** Starts the clients that expect ACLs and quotas to apply at once, which only Paddock promises. */
    public void startRestricted(String connectString) throws IOException, InterruptedException {
        restricted.add(RestrictedClients.start(seed, connectString, timeoutMs, pace));
    }

    /** Gives each server a client that stays there and reads, and an idle one with a short session that may move. */
    public void startPassive(String connectString) throws IOException, InterruptedException {
        String[] servers = connectString.split(",", -1);
        for (int i = 0; i < servers.length; i++) {
            further(servers[i]).startReading();
            open(connectString, SHORT_TIMEOUT_MS, i);
        }
    }

    /** Adds a client that sends only what the caller wants. */
    public RegisterClient further(String connectString) throws IOException, InterruptedException {
        return add(Registers.CLIENTS + PIPELINING + LOCKING + plain.size(), open(connectString, timeoutMs, 0));
    }

    private OfficialClient open(String connectString, int sessionMs, int position)
            throws IOException, InterruptedException {
        OfficialClient session = OfficialClient.connect(connectString, sessionMs, position);
        sessions.add(session);
        return session;
    }

    private RegisterClient add(int id, OfficialClient session) {
        RegisterClient client = new RegisterClient(id, seed, session, pace);
        plain.add(client);
        return client;
    }

    /** Waits until each client of {@link #stateChanges} is connected or has learned that its session expired. */
    public void awaitSessions(Deadline deadline) throws InterruptedException {
        deadline.await(
                "all clients reconnect",
                () -> sessions.stream().allMatch(each -> each.isConnected() || each.isExpired()));
    }

    /** Returns the session states that the passive clients and those of the registers have reported. */
    public List<OfficialClient.StateChange> stateChanges() {
        return sessions.stream().flatMap(each -> each.stateChanges().stream()).toList();
    }

    /** Stops all requests and waits for the last replies. The sessions stay open, except for those that use locks. */
    public void stop() throws InterruptedException {
        for (RegisterClient client : plain) {
            client.stop();
        }
        for (PipeliningClient client : pipelining) {
            client.stop();
        }
        for (LockingClient client : locking) {
            client.stop();
        }
        for (RestrictedClients clients : restricted) {
            clients.stop();
        }
    }

    /** Returns the requests on registers of all clients. Call it after {@link #stop}. */
    public List<RegisterOperation> operations() {
        return Stream.concat(
                        plain.stream().flatMap(client -> client.operations().stream()),
                        pipelining.stream().flatMap(client -> client.operations().stream()))
                .toList();
    }

    /** Returns the number of answered requests on other znodes than registers. */
    public int otherAnswers() {
        return locking.stream().mapToInt(LockingClient::writes).sum()
                + restricted.stream().mapToInt(RestrictedClients::answers).sum();
    }

    /** Returns a description of each error that no fault explains. */
    public List<String> problems() {
        return Stream.concat(
                        plain.stream().flatMap(client -> client.problems().stream()),
                        pipelining.stream().flatMap(client -> client.problems().stream()))
                .toList();
    }

    /** Returns a description of each moment in which two clients had the lock. */
    public List<String> lockProblems() {
        return locking.stream().flatMap(client -> client.problems().stream()).toList();
    }

    /** Returns a description of each answer that contradicts an ACL or a quota. */
    public List<String> restrictionProblems() {
        return restricted.stream()
                .flatMap(clients -> clients.problems().stream())
                .toList();
    }

    @Override
    public void close() {
        plain.forEach(RegisterClient::close);
        pipelining.forEach(PipeliningClient::close);
        locking.forEach(LockingClient::close);
        restricted.forEach(RestrictedClients::close);
        sessions.forEach(OfficialClient::close);
    }
}
