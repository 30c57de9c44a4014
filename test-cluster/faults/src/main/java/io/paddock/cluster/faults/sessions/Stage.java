package io.paddock.cluster.faults.sessions;

import io.paddock.cluster.faults.machine.FaultyMachine;
import io.paddock.cluster.faults.stall.StalledEnsemble;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;

/**
 * The servers and clients on which a scene plays.
 *
 * @param machines returns the machine of a server
 * @param violations collects the broken promises that a scene finds by itself
 */
record Stage(
        Scene scene,
        StalledEnsemble ensemble,
        IntFunction<FaultyMachine> machines,
        SessionLimits limits,
        Parts parts,
        Holders holders,
        List<String> violations) {
    /** The ticks of the shortest session that a server grants by default. */
    static final int SHORT_TICKS = 2;

    static final int MEDIUM_TICKS = 5;
    static final int LONG_TICKS = 10;

    /**
     * The parts of the servers.
     *
     * @param leader the leader at the beginning
     * @param target the server that the load or the fault hits
     * @param spared a follower that is not the target
     */
    record Parts(int leader, int target, int spared) {
        /** Returns the server that shows best whether a lock is free. */
        int observed() {
            return leader == target ? spared : leader;
        }
    }

    FaultyMachine machine(int id) {
        return machines.apply(id);
    }

    /** Returns how long a load or a fault of so many ticks lasts in this scene. */
    Duration length(int ticks) {
        return limits.ticks(ticks * scene.stretch());
    }

    /** Lets a load or a fault last. */
    void hold(Duration duration) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(duration.toNanos());
    }

    /** Fails the scene unless it has reached its case. */
    void require(boolean isReached, String expected) {
        if (!isReached) {
            violations.add("not reached: expected " + expected);
        }
    }

    /** Lets a new client take a lock and die. */
    void killHolder(String name) throws IOException, InterruptedException, KeeperException {
        killHolder(name, parts.observed(), limits.ticks(SHORT_TICKS));
    }

    void killHolder(String name, int server, Duration session)
            throws IOException, InterruptedException, KeeperException {
        String path = holders.newLock();
        long heardNanos;
        try (RawClient client =
                RawClient.openSession(ensemble.server(server).address(), Math.toIntExact(session.toMillis()))) {
            heardNanos = System.nanoTime();
            Received.Reply reply = client.call(
                    Requests.create(1, path + "/lock", "", CreateMode.EPHEMERAL.toFlag()), limits.nextStep());
            require(reply.error() == 0, "a lock for " + name + " but got error " + reply.error());
        }
        holders.addDead(name, path, session, heardNanos);
    }
}
