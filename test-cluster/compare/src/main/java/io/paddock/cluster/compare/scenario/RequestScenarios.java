package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.faults.network.Way;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Requests;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;

/** The scenarios that follow single requests through a fault. */
final class RequestScenarios {
    private static final int WRITES_PER_PHASE = 30;

    private RequestScenarios() {}

    static void leaveUncommittedWrite(Scene scene) throws IOException, InterruptedException, KeeperException {
        String path = "/only-at-the-old-leader";
        long sinceMs = System.currentTimeMillis() - scene.atOnce().toMillis();
        Probe client = scene.probe(scene.leader());
        scene.cutOffIdleLeader();
        int write = client.sendCreate(path);
        File data = scene.servers().server(scene.leader()).dataFolder().toFile();
        scene.await("the leader logs the write", () -> contains(data, path, sinceMs) || !client.isConnected());
        scene.require(contains(data, path, sinceMs), "the leader logs the write before it steps down");
        scene.journal().step("a write is in the log file of server " + scene.leader());
        client.await(write, Duration.ofMillis(200));
        scene.kill(scene.leader());
        scene.timeOutFollowers();
        scene.probe(scene.awaitElection()).create("/at-the-new-leader");
        scene.recover();
        List<Integer> holders = new ArrayList<>();
        for (int id : scene.servers().ids()) {
            if (scene.probe(id).exists(path)) {
                holders.add(id);
            }
        }
        boolean isEverywhere = holders.equals(scene.servers().ids());
        scene.check(holders.isEmpty() || isEverywhere, "only the servers " + holders + " have " + path);
        if (client.isAcknowledged(write) && !isEverywhere) {
            scene.journal().lostWrite(path);
        }
        scene.journal().answer(Question.UNCOMMITTED_SURVIVES, !holders.isEmpty());
    }

    /** Searches the recently changed files of a running server, which may delete some meanwhile. */
    private static boolean contains(File file, String text, long sinceMs) {
        File[] children = file.listFiles();
        if (children != null) {
            return Arrays.stream(children).anyMatch(child -> contains(child, text, sinceMs));
        }
        try {
            return file.isFile()
                    && file.lastModified() >= sinceMs
                    && Files.readString(file.toPath(), StandardCharsets.ISO_8859_1)
                            .contains(text);
        } catch (NoSuchFileException deleted) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The writes have three phases: acknowledged, on their way to the leader when it dies, and sent during the election. */
    static void interruptWrites(Scene scene) throws IOException, InterruptedException, KeeperException {
        Probe client = scene.probe(scene.follower());
        client.create("/order");
        List<Integer> writes = new ArrayList<>();
        scene.require(
                client.await(sendPhase(client, writes), scene.stepLimit()).isPresent(),
                "writes succeed before the fault");
        List<Way> replies = List.of(new Way(scene.leader(), scene.follower()));
        scene.servers().network().block(replies);
        try {
            int last = sendPhase(client, writes);
            scene.journal()
                    .step("a client of server " + scene.follower() + " has " + WRITES_PER_PHASE + " writes in flight");
            scene.require(client.await(last, Duration.ofMillis(100)).isEmpty(), "writes are in flight");
            scene.kill(scene.leader());
            scene.servers().network().timeOut(new Way(scene.follower(), scene.leader()));
        } finally {
            scene.servers().network().unblock(replies);
        }
        int last = sendPhase(client, writes);
        scene.awaitElection();
        boolean isAnswered = client.await(last, scene.stepLimit()).isPresent();
        scene.require(isAnswered || !client.isConnected(), "the server answers or closes the connection");
        scene.journal().answer(Question.WRITES_ANSWERED, isAnswered);
        scene.recover();
        checkOrder(scene, client, writes);
    }

    private static int sendPhase(Probe client, List<Integer> writes) throws IOException {
        for (int i = 0; i < WRITES_PER_PHASE; i++) {
            writes.add(client.sendCreate("/order/" + writes.size()));
        }
        return writes.get(writes.size() - 1);
    }

    private static void checkOrder(Scene scene, Probe client, List<Integer> writes)
            throws IOException, InterruptedException, KeeperException {
        Probe reader = scene.probe(scene.leader());
        long previous = 0;
        int applied = 0;
        for (int i = 0; i < writes.size(); i++) {
            OptionalLong zxid = reader.zxid("/order/" + i);
            if (zxid.isPresent()) {
                scene.check(
                        zxid.getAsLong() > previous, "write " + i + " took effect before or without its predecessor");
                applied++;
            } else if (client.isAcknowledged(writes.get(i))) {
                scene.journal().lostWrite("/order/" + i);
            }
            previous = zxid.orElse(Long.MAX_VALUE);
        }
        scene.journal()
                .step("of " + writes.size() + " writes, "
                        + writes.stream().filter(client::isAcknowledged).count() + " were acknowledged and " + applied
                        + " took effect");
    }

    static void syncAtDeposedLeader(Scene scene) throws IOException, InterruptedException, KeeperException {
        String path = "/at-the-new-leader";
        Probe client = scene.probe(scene.leader());
        scene.cutOffIdleLeader();
        scene.timeOutFollowers();
        scene.probe(scene.awaitElection()).create(path);
        scene.require(
                client.isConnected() && !client.exists(path), "the old leader still answers reads after the election");
        scene.journal().step("the new leader has acknowledged a write; a plain read at the old one misses it");
        int sync = client.send(xid -> Requests.sync(xid, "/"));
        Optional<Received.Reply> read = client.await(client.send(xid -> Requests.exists(xid, path)), scene.atOnce());
        boolean isStale = client.isAcknowledged(sync)
                && read.filter(reply -> reply.error() == KeeperException.Code.NONODE.intValue())
                        .isPresent();
        scene.journal()
                .step(
                        isStale
                                ? "sync succeeds there, and the next read misses it too"
                                : "sync has not succeeded there");
        scene.journal().answer(Question.STALE_SYNC, isStale);
        scene.check(!(isStale && scene.servers().isPaddock()), "a read after sync missed an acknowledged write");
    }

    static void moveToLaggingServer(Scene scene) throws IOException, InterruptedException, KeeperException {
        String path = "/own-write";
        Probe client = scene.probe(scene.leader());
        Probe witness = scene.probe(scene.follower());
        scene.cutOff(scene.follower());
        client.create(path);
        scene.require(!witness.exists(path), "the follower is behind");
        Handshake resumption = client.leave();
        scene.journal().step("a client writes at the leader and moves to server " + scene.follower());
        RawClient moved = scene.connect(scene.follower());
        moved.sendBytes(resumption.frame());
        Probe early = new Probe(moved, scene.stepLimit());
        TimeUnit.MILLISECONDS.sleep(scene.atOnce().toMillis() / 2);
        scene.journal().answer(Question.LAGGING_REJECTS, !early.isConnected());
        if (early.isConnected() && moved.session().isAccepted()) {
            scene.check(early.exists(path), "a client that moved saw the state before its own write");
        }
        scene.recover();
        moved.close();
        RawClient again = scene.connect(scene.follower());
        scene.require(
                again.handshake(resumption, Deadline.in(scene.stepLimit()))
                        .filter(HandshakeReply::isAccepted)
                        .isPresent(),
                "the follower accepts the session once it has caught up");
        scene.check(new Probe(again, scene.stepLimit()).exists(path), "a client that moved missed its own write");
    }
}
