package io.paddock.cluster.faults.sessions;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.kernel.Programs;
import io.paddock.cluster.faults.locks.Span;
import io.paddock.cluster.faults.machine.FaultyMachine.Disk;
import io.paddock.cluster.faults.network.Network;
import io.paddock.cluster.faults.network.Way;
import io.paddock.cluster.faults.sessions.Holders.Order;
import io.paddock.cluster.faults.sessions.Life.Role;
import io.paddock.cluster.faults.stall.Baseline;
import io.paddock.cluster.faults.stall.StalledEnsemble;
import io.paddock.cluster.faults.stall.TimedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;

/** The cases in which servers cannot hear running clients. Owned by one thread; used once. */
final class Faults {
    /** The factor for the tick of one server in {@link SessionCase#MIXED_TICKS}. */
    static final int LONG_TICK_FACTOR = 3;

    /** A short session would be due after half of this time. */
    private static final int STALL_TICKS = 4;

    /** The default {@code syncLimit}. For this time, but at least 10 s, servers may keep their clients without any progress. */
    private static final int SYNC_TICKS = 5;

    private static final Duration STALE_MIN = Duration.ofSeconds(10);

    private static final int PAUSES = 3;

    /** Longer than any election timeout at the default tick. */
    private static final Duration PAUSE_MIN = Duration.ofSeconds(2);

    /** The service between so many hiccups is longer than a long session and two ticks. */
    private static final int HICCUPS = 7;

    private static final int TICKS_BETWEEN_HICCUPS = 3;

    private final Stage stage;
    private final StalledEnsemble ensemble;
    private final TimedWriter writer;
    private final List<Blackout> blackouts = new ArrayList<>();
    private final List<Span> hiccups = new ArrayList<>();

    /** Causes no fault yet. The writer must write continuously. */
    Faults(Stage stage, TimedWriter writer) {
        this.stage = stage;
        this.ensemble = stage.ensemble();
        this.writer = writer;
    }

    List<Blackout> blackouts() {
        return List.copyOf(blackouts);
    }

    List<Span> hiccups() {
        return List.copyOf(hiccups);
    }

    /** Each hiccup is long enough to replace the leader. They end when the dead clients have lost their locks. */
    void repeatHiccups() throws IOException, InterruptedException, KeeperException {
        Duration session = stage.limits().ticks(Stage.LONG_TICKS);
        for (int id : ensemble.ids()) {
            stage.killHolder("the client that died at server " + id, id, session);
        }
        Duration length = stage.limits().ticks(5).dividedBy(4);
        for (int i = 0; i < HICCUPS * stage.limits().allowance() && hasDeadHolder(); i++) {
            stage.hold(stage.limits()
                    .ticks(TICKS_BETWEEN_HICCUPS)
                    .minusMillis(stage.scene().stretch() * 300L));
            int leader = Baseline.await(ensemble.servers(), stage.limits().nextStep())
                    .leader();
            long beginNanos = System.nanoTime();
            try {
                hiccup(leader, length);
                ensemble.awaitRecovery();
            } finally {
                hiccups.add(new Span(beginNanos, System.nanoTime()));
            }
        }
    }

    private boolean hasDeadHolder() {
        return stage.holders().lives(Long.MAX_VALUE).stream()
                .anyMatch(life ->
                        life.deathNanos().isPresent() && life.lock().freeNanos().isEmpty());
    }

    private void hiccup(int id, Duration length) throws IOException, InterruptedException {
        if (stage.scene().kind() == SessionCase.RECURRING_PAUSES) {
            ensemble.server(id).pause();
            try {
                stage.hold(length);
            } finally {
                ensemble.server(id).resume();
            }
        } else {
            setDisks(List.of(id), Disk.STALLS);
            try {
                stage.hold(length);
            } finally {
                setDisks(List.of(id), Disk.WORKS);
            }
        }
    }

    void breakQuorum() throws IOException, InterruptedException {
        Stage.Parts parts = stage.parts();
        ServerProcess suspended = ensemble.server(parts.target());
        List<Integer> others = ensemble.ids().stream()
                .filter(id -> id != parts.leader() && id != parts.target() && id <= ensemble.voters())
                .toList();
        Span fault;
        suspended.pause();
        try {
            fault = stall(
                    others, longer(STALE_MIN, stage.limits().ticks(SYNC_TICKS)).plus(stage.length(STALL_TICKS)));
        } finally {
            suspended.resume();
        }
        awaitService(fault);
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    void stallDisks() throws IOException, InterruptedException, KeeperException {
        awaitService(stall(ensemble.ids(), stage.length(STALL_TICKS)));
        stage.killHolder("the client that died after the stall");
    }

    private Span stall(List<Integer> ids, Duration length) throws IOException, InterruptedException {
        long fsyncs = stalledFsyncs(ids);
        try {
            setDisks(ids, Disk.STALLS);
            long beginNanos = System.nanoTime();
            int writes = writer.acknowledged();
            stage.hold(length);
            stage.require(stalledFsyncs(ids) > fsyncs, "an fsync on a stalled disk");
            // One write may have been on its way back.
            stage.require(writer.acknowledged() <= writes + 1, "no writes during the stall");
            return new Span(beginNanos, System.nanoTime());
        } finally {
            setDisks(ids, Disk.WORKS);
        }
    }

    private long stalledFsyncs(List<Integer> ids) {
        return ids.stream().mapToLong(id -> stage.machine(id).stalledFsyncs()).sum();
    }

    private void setDisks(List<Integer> ids, Disk state) throws IOException {
        for (int id : ids) {
            stage.machine(id).setDisk(state);
        }
    }

    private void awaitService(Span fault) throws InterruptedException {
        try {
            ensemble.awaitRecovery();
        } finally {
            blackouts.add(new Blackout(fault, System.nanoTime()));
        }
    }

    void pauseAll() throws IOException, InterruptedException {
        Duration length = longer(PAUSE_MIN, stage.length(1));
        for (int i = 0; i < PAUSES; i++) {
            Span fault;
            try {
                signalAll("STOP");
                long beginNanos = System.nanoTime();
                int writes = writer.acknowledged();
                stage.hold(length);
                stage.require(writer.acknowledged() <= writes + 1, "no writes during the pause");
                fault = new Span(beginNanos, System.nanoTime());
            } finally {
                signalAll("CONT");
            }
            awaitService(fault);
            stage.hold(stage.limits().ticks(1));
        }
    }

    /** One command signals all servers, so that none runs for long without the others. */
    private void signalAll(String signal) throws IOException {
        String pids = ensemble.servers().stream()
                .map(server -> Long.toString(server.pid()))
                .collect(Collectors.joining(" "));
        Programs.run("sh", "-c", "kill -" + signal + " " + pids);
    }

    /** Cuts the target off until its clients have lost their locks. */
    void cutOff() throws IOException, InterruptedException, KeeperException {
        int target = stage.parts().target();
        Duration session = stage.limits().ticks(Stage.SHORT_TICKS);
        stage.holders()
                .add(
                        Stream.of(Library.values())
                                .map(library -> new Order(library, Role.CUT_OFF, target, session, Optional.empty()))
                                .toList(),
                        stage.limits().nextStep());
        List<Way> ways = Network.between(List.of(target), ensemble.ids());
        ensemble.network().block(ways);
        try {
            stage.limits()
                    .nextStep()
                    .await(
                            "the clients of a server that is cut off lose their locks and connections",
                            () -> stage.holders().lives(Long.MAX_VALUE).stream()
                                    .filter(life -> life.role() == Role.CUT_OFF)
                                    .allMatch(life -> life.lock().freeNanos().isPresent()
                                            && !life.disconnections().isEmpty()));
        } finally {
            ensemble.network().unblock(ways);
        }
    }

    /** Restarts a server with another tick. */
    static void changeTick(StalledEnsemble ensemble, int id, Duration tick) throws IOException, InterruptedException {
        ServerProcess server = ensemble.server(id);
        ensemble.stop(id);
        Files.writeString(
                server.config(),
                Files.readString(server.config()).replaceAll("(?m)^tickTime=.*$", "tickTime=" + tick.toMillis()));
        ensemble.start(id);
        ensemble.awaitRecovery();
    }
}
