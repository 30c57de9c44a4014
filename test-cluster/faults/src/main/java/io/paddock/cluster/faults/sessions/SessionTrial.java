package io.paddock.cluster.faults.sessions;

import io.paddock.cluster.faults.locks.Habit;
import io.paddock.cluster.faults.machine.FaultyMachine;
import io.paddock.cluster.faults.sessions.Holders.Order;
import io.paddock.cluster.faults.sessions.Life.Role;
import io.paddock.cluster.faults.sessions.SessionCase.Strain;
import io.paddock.cluster.faults.sessions.Stage.Parts;
import io.paddock.cluster.faults.stall.Baseline;
import io.paddock.cluster.faults.stall.StalledEnsemble;
import io.paddock.cluster.faults.stall.TimedWriter;
import io.paddock.cluster.time.DeadlinePassedException;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntFunction;
import org.apache.zookeeper.KeeperException;

/** Plays one scene while each library holds a lock at each server, and judges it. Owned by one thread; used once. */
public final class SessionTrial {
    /** The sessions of the quiet clients. Each library and each server gets all of them. */
    private static final List<Integer> SESSION_TICKS = List.of(Stage.SHORT_TICKS, 3, Stage.LONG_TICKS);

    private final Stage stage;
    private final Scene scene;
    private final SessionLimits limits;
    private final LockObserver observer;
    private final TimedWriter writer;
    private final Faults faults;

    private SessionTrial(Stage stage, LockObserver observer, TimedWriter writer) {
        this.stage = stage;
        this.scene = stage.scene();
        this.limits = stage.limits();
        this.observer = observer;
        this.writer = writer;
        this.faults = new Faults(stage, writer);
    }

    /**
     * Plays a scene, and leaves the servers as it found them.
     *
     * @param machines returns the machine of a server
     */
    public static SessionResult run(
            Scene scene, StalledEnsemble ensemble, IntFunction<FaultyMachine> machines, SessionLimits limits)
            throws IOException, InterruptedException, KeeperException {
        plantTrees(scene, ensemble);
        Baseline baseline = Baseline.await(ensemble.servers(), limits.nextStep());
        List<Integer> followers =
                ensemble.ids().stream().filter(id -> id != baseline.leader()).toList();
        Parts parts = new Parts(
                baseline.leader(), scene.aimsAtLeader() ? baseline.leader() : followers.get(0), followers.get(1));
        boolean mixesTicks = scene.kind() == SessionCase.MIXED_TICKS;
        if (mixesTicks) {
            Faults.changeTick(ensemble, parts.target(), limits.ticks(Faults.LONG_TICK_FACTOR));
        }
        SessionResult result;
        try (OfficialClient creator = connect(ensemble, parts.observed());
                TimedWriter writer = TimedWriter.of(connect(ensemble, parts.spared()), number -> 1);
                LockObserver observer =
                        LockObserver.start(ensemble.server(parts.observed()).address(), baseline.zxid());
                Holders holders = new Holders(ensemble, creator, observer)) {
            Stage stage = new Stage(scene, ensemble, machines, limits, parts, holders, new ArrayList<>());
            result = new SessionTrial(stage, observer, writer).playAndJudge();
        }
        if (mixesTicks && result.hasRecovered()) {
            Faults.changeTick(ensemble, parts.target(), limits.tick());
        }
        return result;
    }

    private static OfficialClient connect(StalledEnsemble ensemble, int id) throws IOException, InterruptedException {
        return OfficialClient.connect(ensemble.server(id).connectString(), SessionLimits.LASTING_SESSION_MS);
    }

    private static void plantTrees(Scene scene, StalledEnsemble ensemble)
            throws IOException, InterruptedException, KeeperException {
        List<Habit> habits = new ArrayList<>(scene.kind().trees());
        habits.add(Habit.WRITES);
        scene.sideLoad().ifPresent(habits::add);
        try (OfficialClient client = connect(ensemble, 1)) {
            for (Habit habit : habits) {
                Trees.plant(client.zookeeper(), habit);
            }
        }
        // Each server has then applied the trees.
        ensemble.awaitRecovery();
    }

    private SessionResult playAndJudge() throws IOException, InterruptedException, KeeperException {
        stage.holders().add(standingOrders(), limits.nextStep());
        writer.writeContinuously();
        boolean hasRecovered = true;
        try {
            // The expiry of a dead client could hold back those of running clients.
            if (scene.kind() != SessionCase.NO_QUORUM) {
                stage.killHolder("the client that died at the beginning");
            }
            play();
            awaitDecision();
        } catch (DeadlinePassedException late) {
            stage.violations().add("recovery: " + late.getMessage());
            hasRecovered = false;
        }
        observer.close();
        long endNanos = System.nanoTime();
        Duration longestWrite = writer.longestPause();
        stage.holders().unserved().forEach(name -> stage.require(false, "a reply or an event for " + name));
        stage.holders().close();
        return judge(history(endNanos), longestWrite, hasRecovered);
    }

    private List<Order> standingOrders() {
        if (scene.kind() == SessionCase.NO_QUORUM && scene.isPlain()) {
            return ordersThatOutlastAnOutage();
        }
        List<Order> orders = new ArrayList<>();
        for (int id : stage.ensemble().ids()) {
            boolean isTarget = id == stage.parts().target();
            if (!isTarget || scene.kind() != SessionCase.MIXED_TICKS) {
                orders.addAll(quietOrders(id, isTarget && scene.kind().crowdsServer() ? Stage.MEDIUM_TICKS : 0));
            }
        }
        if (scene.sideLoad().isPresent()) {
            Duration session = limits.ticks(Stage.MEDIUM_TICKS);
            orders.add(new Order(scene.library(), Role.BUSY, stage.parts().spared(), session, scene.sideLoad()));
        }
        return orders;
    }

    /** Only kazoo keeps a short session through a long outage. No other session may be due first and hold its expiry back. */
    private List<Order> ordersThatOutlastAnOutage() {
        List<Order> orders = new ArrayList<>();
        for (int id : List.of(stage.parts().leader(), stage.parts().spared())) {
            for (Library library : Library.values()) {
                Duration session = limits.ticks(library == Library.KAZOO ? Stage.SHORT_TICKS : Stage.LONG_TICKS);
                orders.add(new Order(library, Role.QUIET, id, session, Optional.empty()));
            }
        }
        return orders;
    }

    private List<Order> quietOrders(int server, int sessionTicksMin) {
        List<Order> orders = new ArrayList<>();
        for (Library library : Library.values()) {
            int ticks = SESSION_TICKS.get((server + orders.size()) % SESSION_TICKS.size());
            // Writes show a sick store to a client, and trigger the slow handlers.
            boolean writes = library == Library.JAVA
                    && (scene.kind() == SessionCase.BULK_LOAD || scene.kind() == SessionCase.SLOW_HANDLERS);
            orders.add(new Order(
                    library,
                    Role.QUIET,
                    server,
                    limits.ticks(Math.max(ticks, sessionTicksMin)),
                    writes ? Optional.of(Habit.WRITES) : Optional.empty()));
        }
        return orders;
    }

    private void play() throws IOException, InterruptedException, KeeperException {
        Loads loads = new Loads(stage);
        switch (scene.kind()) {
            case TREE_CACHE -> loads.cacheTree();
            case PIPELINES -> loads.work(Habit.PIPELINES_READS, Habit.PIPELINES_WRITES);
            case LONG_LISTINGS -> loads.work(Habit.LISTS, Habit.LISTS);
            case SLOW_HANDLERS -> loads.work(Habit.HANDLES_SLOWLY);
            case READ_FLOOD -> loads.flood();
            case BULK_LOAD -> loads.loadInBulk();
            case STUCK_READER -> loads.stopReading();
            case MASS_DEATH -> loads.killCrowd();
            case SHARED_PAUSE -> faults.pauseAll();
            case NO_QUORUM -> faults.breakQuorum();
            case STALLED_DISKS -> faults.stallDisks();
            case MIXED_TICKS -> faults.cutOff();
            case RECURRING_PAUSES, RECURRING_STALLS -> faults.repeatHiccups();
        }
    }

    private void awaitDecision() throws InterruptedException {
        stage.ensemble().awaitRecovery();
        long servedNanos = System.nanoTime();
        limits.nextStep()
                .await(
                        "each client reconnects or loses its lock",
                        () -> new SessionChecker(history(Long.MAX_VALUE), limits).isDecided(servedNanos));
        observer.see(
                Baseline.await(stage.ensemble().servers(), limits.nextStep()).zxid());
    }

    private SessionHistory history(long endNanos) {
        return new SessionHistory(
                scene.kind().strain(),
                stage.holders().lives(endNanos),
                faults.blackouts(),
                faults.hiccups(),
                observer.elections(),
                backlog());
    }

    private Duration backlog() {
        if (scene.kind() == SessionCase.MIXED_TICKS) {
            // The two ticks of the promise may be those of any server.
            return limits.ticks(2 * (Faults.LONG_TICK_FACTOR - 1) * limits.allowance());
        }
        return scene.kind() == SessionCase.MASS_DEATH ? Loads.backlog() : Duration.ZERO;
    }

    private SessionResult judge(SessionHistory history, Duration longestWrite, boolean hasRecovered) {
        SessionChecker checker = new SessionChecker(history, limits);
        List<String> violations = new ArrayList<>(checker.violations());
        violations.addAll(stage.violations());
        if (history.strain() == Strain.LOAD && longestWrite.compareTo(limits.writePause()) > 0) {
            violations.add(String.format(
                    Locale.ROOT,
                    "writes: a small write at server %d took %,d ms; the limit is %,d ms",
                    stage.parts().spared(),
                    longestWrite.toMillis(),
                    limits.writePause().toMillis()));
        }
        String line = String.format(
                Locale.ROOT,
                "%d locks, %d freed, slowest expiry %,d ms, %d disconnections, %d new terms, longest write %,d ms",
                history.lives().size(),
                history.lives().stream()
                        .filter(life -> life.lock().freeNanos().isPresent())
                        .count(),
                checker.longestExpiryMs(),
                history.lives().stream()
                        .filter(life -> life.role() == Role.QUIET)
                        .mapToInt(life -> life.disconnections().size())
                        .sum(),
                history.elections().size(),
                longestWrite.toMillis());
        return new SessionResult(line, violations, hasRecovered);
    }
}
