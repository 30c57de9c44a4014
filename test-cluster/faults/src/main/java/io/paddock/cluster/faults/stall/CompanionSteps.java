package io.paddock.cluster.faults.stall;

import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.zookeeper.ZooKeeper;

/** Causes the event that coincides with a stall. Owned by one thread; used once. */
final class CompanionSteps {
    /** With the settings of {@code bin/soak}, the leader takes snapshots and purges its log during so many writes. */
    private static final int MISSED_BATCHES = 8;

    private static final int BATCH_WRITES = 100;
    private static final int WRITE_BYTES = 8_000;
    private static final int SESSION_MS = 60_000;

    private final Stall stall;
    private final Cast cast;
    private final StalledEnsemble ensemble;

    CompanionSteps(Stall stall, Cast cast, StalledEnsemble ensemble) {
        this.stall = stall;
        this.cast = cast;
        this.ensemble = ensemble;
    }

    /** Lets a server fall behind, if it is to need a snapshot. */
    void beforeStall() throws IOException, InterruptedException {
        if (stall.companion() != Stall.Companion.SNAPSHOT) {
            return;
        }
        ensemble.network().leave(receiver());
        ensemble.network().reset(receiver());
        try (RawClient client =
                RawClient.openSession(ensemble.server(cast.leader()).address(), SESSION_MS)) {
            List<Request> batch = IntStream.rangeClosed(1, BATCH_WRITES)
                    .mapToObj(xid -> Requests.setData(xid, TimedWriter.PATH, "x".repeat(WRITE_BYTES)))
                    .toList();
            for (int i = 0; i < MISSED_BATCHES; i++) {
                client.callAll(batch);
            }
            client.send(Requests.closeSession(BATCH_WRITES + 1));
        }
    }

    private int receiver() {
        return cast.absent().orElse(cast.sick());
    }

    /**
     * Begins the event, and does not wait for its result.
     *
     * @param operator a client of the leader
     */
    void duringStall(ZooKeeper operator) throws IOException, InterruptedException {
        switch (stall.companion()) {
            case ALONE -> {}
            case HANDOVER ->
                // A sick leader may never answer.
                operator.setData(
                        "/zookeeper/paddock/leader",
                        cast.successor().orElseThrow().toString().getBytes(StandardCharsets.US_ASCII),
                        -1,
                        (code, path, none, stat) -> {},
                        null);
            case RESTART -> restart(cast.absent().orElseThrow());
            case SNAPSHOT -> ensemble.network().join(receiver());
            case DEATH -> ensemble.kill(cast.sick());
        }
    }

    private void restart(int id) throws IOException, InterruptedException {
        if (stall.choice() % 2 == 0) {
            ensemble.stop(id);
        } else {
            ensemble.kill(id);
        }
        ensemble.start(id);
    }

    /** Takes back what remains of the event. */
    void afterStall() throws IOException {
        if (stall.companion() == Stall.Companion.SNAPSHOT) {
            ensemble.network().join(receiver());
        }
        if (stall.companion() == Stall.Companion.DEATH
                && !ensemble.server(cast.sick()).isAlive()) {
            ensemble.start(cast.sick());
        }
    }
}
