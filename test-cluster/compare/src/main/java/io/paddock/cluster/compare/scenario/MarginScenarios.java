package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.compare.report.Margin;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.faults.network.Endpoint;
import io.paddock.cluster.faults.network.Network;
import io.paddock.cluster.faults.network.Way;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;

/**
 * The scenarios that measure how early the holders of locks are warned. A fault separates their server from the others, while
 * they still reach it. Owned by one thread; used once.
 */
final class MarginScenarios {
    /** The longest comes first, so that a busy machine has the least time to end the shortest before the fault. */
    private static final List<Integer> TIMEOUT_TICKS = List.of(15, 5, 2);

    private final Scene scene;
    private final int server;
    private final Network network;
    private final List<Way> ways;
    private final List<ContendedLock> locks = new ArrayList<>();

    private MarginScenarios(Scene scene, int server) {
        this.scene = scene;
        this.server = server;
        this.network = scene.servers().network();
        this.ways = Network.between(List.of(server), scene.servers().ids());
    }

    /** Returns the steps with the holders at the leader. */
    static Scenario.Steps atLeader(Fault fault) {
        return scene -> new MarginScenarios(scene, scene.leader()).run(scene.follower(), fault);
    }

    /** Returns the steps with the holders at a follower. */
    static Scenario.Steps atFollower(Fault fault) {
        return scene -> new MarginScenarios(scene, scene.follower()).run(scene.leader(), fault);
    }

    private void run(int otherServer, Fault fault) throws IOException, InterruptedException, KeeperException {
        try (PauseMeter pauses = new PauseMeter()) {
            for (int ticks : TIMEOUT_TICKS) {
                locks.add(
                        0,
                        ContendedLock.take(
                                scene,
                                server,
                                otherServer,
                                ticks * scene.conditions().tickTimeMs()));
            }
            scene.journal()
                    .step("clients of server " + server + " have three locks; clients of server " + otherServer
                            + " wait");
            try {
                scene.require(
                        locks.stream().noneMatch(ContendedLock::hasPassed),
                        "the holders have their locks until the fault");
                fault.cause(this);
                scene.recover();
                for (ContendedLock lock : locks) {
                    scene.await(
                            "the holder with a timeout of " + lock.timeoutMs()
                                    + " ms writes, or loses its lock and learns that",
                            lock::settle);
                }
            } finally {
                record(pauses.longestMs());
            }
        }
    }

    private void record(long pauseMs) {
        Journal journal = scene.journal();
        for (ContendedLock lock : locks) {
            if (lock.hasOutcome()) {
                LockHistory history = lock.history();
                journal.add(history.marks(journal));
                journal.add(history.margin());
            }
        }
        judge(journal, scene.servers().isPaddock() ? ServerKind.PADDOCK : ServerKind.ZOOKEEPER, pauseMs);
    }

    /**
     * Turns the margins in the journal into findings. Paddock's promise is for running clients, so an overlap proves nothing if
     * this process paused for so long that it would have used up the promised margin too.
     */
    static void judge(Journal journal, ServerKind kind, long pauseMs) {
        List<Margin> negative =
                journal.margins().stream().filter(Margin::isNegative).toList();
        journal.answer(Question.HOLDER_WARNED, negative.isEmpty());
        journal.answer(
                Question.LOCK_KEPT,
                journal.margins().stream().anyMatch(margin -> margin.ms().isEmpty()));
        if (kind != ServerKind.PADDOCK) {
            return;
        }
        for (Margin margin : negative) {
            long lateMs = -margin.ms().orElseThrow();
            String text = "a holder with a timeout of " + margin.timeout() + " was still connected " + lateMs
                    + " ms after the next client got its lock";
            if (pauseMs >= lateMs + margin.timeoutMs() / 3) {
                journal.failure(text + ", but the clients were paused for " + pauseMs + " ms");
            } else {
                journal.violation(text);
            }
        }
    }

    void dropPackets() throws IOException, InterruptedException {
        scene.cutOff(server);
        awaitNextHolders();
    }

    void refuseConnections() throws IOException, InterruptedException {
        scene.fault("the connections between server " + server + " and the others are reset and refused", this::accept);
        network.refuse(ways);
        awaitNextHolders();
    }

    private void accept() throws IOException {
        scene.journal().step("the network works again");
        network.accept(ways);
    }

    private void awaitNextHolders() throws InterruptedException {
        Deadline.in(beyondAllTimeouts(scene.stepLimit()))
                .await("the waiters have the locks, and the holders are disconnected", this::isOver);
    }

    void flap() throws IOException, InterruptedException {
        long halfTickMs = scene.conditions().tickTimeMs() / 2;
        scene.fault(
                "the connections between server " + server + " and the others are refused for " + 3 * halfTickMs
                        + " ms in every " + 4 * halfTickMs,
                this::accept);
        Deadline end = Deadline.in(beyondAllTimeouts(scene.conditions().faultLength()));
        while (!end.hasPassed() && !isOver()) {
            network.refuse(ways);
            TimeUnit.MILLISECONDS.sleep(3 * halfTickMs);
            network.accept(ways);
            TimeUnit.MILLISECONDS.sleep(halfTickMs);
        }
    }

    void blockPort() throws IOException, InterruptedException {
        scene.fault("the peer port is blocked between server " + server + " and the others", () -> {
            scene.journal().step("the port is open again");
            network.unblockPortOn(ways, Endpoint.Port.SECOND);
        });
        network.blockPortOn(ways, Endpoint.Port.SECOND);
        Deadline end = Deadline.in(beyondAllTimeouts(scene.conditions().faultLength()));
        while (!end.hasPassed() && !isOver()) {
            Deadline.pause();
        }
    }

    private Duration beyondAllTimeouts(Duration more) {
        return more.plusMillis(
                locks.stream().mapToInt(ContendedLock::timeoutMs).max().orElseThrow());
    }

    private boolean isOver() {
        return locks.stream().allMatch(ContendedLock::hasOnlyNextHolder);
    }

    /** Causes a fault, and returns once it has lasted long enough. */
    @FunctionalInterface
    interface Fault {
        void cause(MarginScenarios scenario) throws IOException, InterruptedException;
    }
}
