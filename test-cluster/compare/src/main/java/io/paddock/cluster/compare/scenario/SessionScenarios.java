package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.faults.clients.SharedClients;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs.Ids;

/** The scenarios about sessions, ephemerals and watches across an election. */
final class SessionScenarios {
    private static final int TIMEOUT_MS = SharedClients.SHORT_TIMEOUT_MS;

    private SessionScenarios() {}

    static void expireSession(Scene scene) throws IOException, InterruptedException, KeeperException {
        OfficialClient live = scene.client(scene.follower(), Scene.LONG_SESSION_MS);
        createEphemeral(live, "/live");
        Probe gone = scene.probe(scene.leader(), TIMEOUT_MS);
        long heardMs = scene.journal().nowMs();
        gone.createEphemeral("/gone");
        Handshake resumption = gone.leave();
        scene.journal().step("a client with an ephemeral and a timeout of " + TIMEOUT_MS + " ms disappears");
        scene.kill(scene.leader());
        int leader = scene.awaitElection();
        Probe witness = scene.probe(leader);
        scene.repair();
        boolean isRemoved = awaitRemoval(scene, witness, "/gone");
        long afterMs = scene.journal().nowMs() - heardMs;
        scene.journal()
                .step("its ephemeral " + (isRemoved ? "is removed" : "still exists") + " after " + afterMs + " ms");
        scene.check(isRemoved, "the ephemeral of an abandoned session stays");
        scene.check(afterMs >= TIMEOUT_MS, "a session expired after only " + afterMs + " of " + TIMEOUT_MS + " ms");
        Optional<HandshakeReply> reply = scene.connect(leader).handshake(resumption, Deadline.in(scene.stepLimit()));
        scene.check(reply.filter(HandshakeReply::isAccepted).isEmpty(), "a session was resumed after its timeout");
        scene.check(witness.exists("/live"), "a live session lost its ephemeral");
    }

    static void passLock(Scene scene) throws IOException, InterruptedException, KeeperException {
        OfficialClient holder = scene.client(scene.leader(), TIMEOUT_MS);
        createEphemeral(holder, "/lock");
        scene.journal()
                .step("a client of server " + scene.leader() + " with a timeout of " + TIMEOUT_MS + " ms has the lock");
        scene.cutOff(scene.leader());
        Probe next = scene.probe(scene.awaitElection());
        scene.require(awaitRemoval(scene, next, "/lock"), "the holder's session expires");
        next.createEphemeral("/lock");
        boolean isWarned = holder.disconnections() > 0;
        scene.journal().answer(Question.HOLDER_WARNED, isWarned);
        scene.check(
                isWarned || !scene.servers().isPaddock(),
                "another client got the lock before its holder was disconnected");
        scene.journal()
                .step("another client has the lock; the old holder "
                        + (holder.isConnected() ? "is still connected" : "is disconnected") + " and sends a write");
        CompletableFuture<Integer> write = new CompletableFuture<>();
        holder.zookeeper()
                .create(
                        "/late",
                        new byte[0],
                        Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT,
                        (code, path, context, name) -> write.complete(code),
                        null);
        scene.recover();
        scene.await("the old holder's write ends", write::isDone);
        scene.check(
                !scene.probe(scene.leader()).exists("/late"), "the old holder wrote after another client got the lock");
        scene.await("the old holder learns that its session has expired", holder::isExpired);
    }

    private static void createEphemeral(OfficialClient client, String path)
            throws InterruptedException, KeeperException {
        client.zookeeper().create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
    }

    private static boolean awaitRemoval(Scene scene, Probe witness, String path)
            throws IOException, InterruptedException, KeeperException {
        Deadline deadline = Deadline.in(scene.stepLimit().plusMillis(TIMEOUT_MS));
        while (witness.exists(path)) {
            if (deadline.hasPassed()) {
                return false;
            }
            Deadline.pause();
        }
        return true;
    }

    static void missChanges(Scene scene) throws IOException, InterruptedException, KeeperException {
        Probe creator = scene.probe(scene.leader());
        creator.create("/watched");
        creator.create("/watched/old");
        List<Watches> all = List.of(Watches.set(scene, scene.leader()), Watches.set(scene, scene.follower()));
        scene.journal()
                .step("clients of the servers " + scene.leader() + " and " + scene.follower()
                        + " set four watches each");
        scene.kill(scene.leader());
        Probe writer = scene.probe(scene.awaitElection());
        writer.call(xid -> Requests.setData(xid, "/watched", "changed"));
        writer.call(xid -> Requests.delete(xid, "/watched/old"));
        writer.create("/watched/new");
        scene.journal().step("the watched znodes change");
        scene.recover();
        for (Watches watches : all) {
            watches.check(scene);
        }
    }

    /** A client with a watch for each type of event. */
    private record Watches(int server, OfficialClient client, List<EventType> events) {
        private static final List<EventType> EXPECTED = List.of(
                EventType.NodeCreated, EventType.NodeDeleted, EventType.NodeDataChanged, EventType.NodeChildrenChanged);

        static Watches set(Scene scene, int server) throws IOException, InterruptedException, KeeperException {
            OfficialClient client = scene.client(server, Scene.LONG_SESSION_MS);
            List<EventType> events = new CopyOnWriteArrayList<>();
            Watcher watcher = event -> events.add(event.getType());
            for (String path : List.of("/watched", "/watched/old", "/watched/new")) {
                client.zookeeper().exists(path, watcher);
            }
            client.zookeeper().getChildren("/watched", watcher);
            return new Watches(server, client, events);
        }

        void check(Scene scene) throws InterruptedException {
            scene.await("the client of server " + server + " reconnects", client::isConnected);
            // The client runs this callback after the watchers of all earlier events.
            CompletableFuture<Integer> read = new CompletableFuture<>();
            client.zookeeper().exists("/watched/new", false, (code, path, context, stat) -> read.complete(code), null);
            scene.await("the client of server " + server + " reads", read::isDone);
            scene.require(read.join() == 0, "the client of server " + server + " reads the last change");
            List<EventType> fired = events.stream()
                    .filter(type -> type != EventType.None)
                    .sorted()
                    .toList();
            scene.check(
                    fired.equals(EXPECTED),
                    "the client of server " + server + " got " + fired + " instead of " + EXPECTED);
        }
    }
}
