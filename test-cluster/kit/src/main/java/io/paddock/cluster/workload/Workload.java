package io.paddock.cluster.workload;

import io.paddock.cluster.checker.FinalNode;
import io.paddock.cluster.checker.FinalState;
import io.paddock.cluster.history.Attempt;
import io.paddock.cluster.history.AttemptHistory;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Several clients that write at the same time, each to its own znodes and to shared ones. Owned by one thread. */
public final class Workload implements AutoCloseable {
    private static final int READER_TIMEOUT_MS = 30_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    /** Between two rounds that nobody waits for. */
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final AttemptHistory history = new AttemptHistory();
    private final List<WritingClient> clients = new ArrayList<>();

    private Workload() {}

    /**
     * Creates the znodes and starts the clients. Each client may connect to any of the servers. An earlier workload on
     * these servers must be closed; its znodes are deleted.
     */
    public static Workload start(String connectString, int clients, int timeoutMs)
            throws IOException, InterruptedException, KeeperException {
        return start(connectString, clients, timeoutMs, PAUSE);
    }

    /** Does the same, with another pause of each client between two rounds that nobody waits for. */
    public static Workload start(String connectString, int clients, int timeoutMs, Duration pause)
            throws IOException, InterruptedException, KeeperException {
        Workload workload = new Workload();
        makeNodes(connectString, clients);
        for (int id = 0; id < clients; id++) {
            OfficialClient client = OfficialClient.connect(connectString, timeoutMs);
            workload.clients.add(new WritingClient(id, client, workload.history, pause));
        }
        workload.clients.forEach(WritingClient::start);
        return workload;
    }

    /** Starts again when the connection is lost, because the servers may still elect a leader after an earlier fault. */
    private static void makeNodes(String connectString, int clients)
            throws IOException, InterruptedException, KeeperException {
        Deadline deadline = Deadline.in(TIMEOUT);
        try (OfficialClient maker = OfficialClient.connect(connectString, READER_TIMEOUT_MS)) {
            while (true) {
                try {
                    WorkNodes.make(maker.zookeeper(), clients);
                    return;
                } catch (KeeperException.ConnectionLossException lost) {
                    if (deadline.hasPassed()) {
                        throw lost;
                    }
                }
            }
        }
    }

    /**
     * Waits until every client has completed {@code more} further rounds in which each write was answered, and a client
     * is writing again.
     */
    public void awaitRounds(int more, Deadline deadline) throws InterruptedException {
        clients.forEach(client -> client.hurry(more));
        deadline.await("every one of " + clients + " writes", () -> {
            clients.forEach(Workload::failOnFailure);
            return clients.stream().noneMatch(WritingClient::isBehind)
                    && clients.stream().anyMatch(WritingClient::isWriting);
        });
    }

    private static void failOnFailure(WritingClient client) {
        client.failure().ifPresent(failure -> {
            throw new IllegalStateException("expected " + client + " to keep running", failure);
        });
    }

    /** Stops the writes. The sessions stay open, so their ephemerals stay too. */
    public void stop() throws InterruptedException {
        for (WritingClient client : clients) {
            client.stop();
        }
        clients.forEach(Workload::failOnFailure);
    }

    /** Returns whether a client reported that its session expired. */
    public boolean hasLostSession() {
        return clients.stream().anyMatch(WritingClient::isExpired);
    }

    /** Returns all attempts so far. */
    public List<Attempt> attempts() {
        return history.all();
    }

    /** Returns the number of attempts by kind and fate, as readable text. */
    public String summary() {
        return history.summary();
    }

    /** Reads the workload's znodes from one server, after a sync. Call it after {@link #stop}. */
    public FinalState read(String server) throws IOException, InterruptedException, KeeperException {
        Map<Integer, Long> sessions =
                clients.stream().collect(Collectors.toMap(WritingClient::id, WritingClient::sessionId));
        try (OfficialClient reader = OfficialClient.connect(server, READER_TIMEOUT_MS)) {
            SortedMap<String, FinalNode> nodes = new TreeMap<>();
            readBehindASync(reader.zookeeper()).forEach(node -> nodes.put(node.path(), node));
            return new FinalState(nodes, sessions);
        }
    }

    /** Starts again when the connection is lost, because an election may interrupt the read on a busy machine. */
    private static List<FinalNode> readBehindASync(ZooKeeper zookeeper) throws KeeperException, InterruptedException {
        Deadline deadline = Deadline.in(TIMEOUT);
        while (true) {
            try {
                zookeeper.sync(WorkNodes.ROOT);
                return TreeReader.read(zookeeper, WorkNodes.ROOT);
            } catch (KeeperException.ConnectionLossException lost) {
                if (deadline.hasPassed()) {
                    throw lost;
                }
            }
        }
    }

    /** Stops the writes and ends the sessions. */
    @Override
    public void close() {
        clients.forEach(WritingClient::stopSoon);
        clients.forEach(WritingClient::close);
    }
}
