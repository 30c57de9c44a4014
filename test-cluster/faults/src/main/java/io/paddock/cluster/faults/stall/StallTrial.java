package io.paddock.cluster.faults.stall;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.check.ElectionChecker;
import io.paddock.cluster.faults.clients.OneRequest;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.time.DeadlinePassedException;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Causes one stall and judges the ensemble. The stall lasts until each check has passed or failed. Owned by one thread; used once. */
public final class StallTrial {
    private final Stall stall;
    private final StalledEnsemble ensemble;
    private final StallLimits limits;
    private final SplittableRandom random;
    private final Cast cast;
    private final Elections elections;
    private final CompanionSteps companion;
    private final Map<Integer, String> messages = new TreeMap<>();
    private final List<String> violations = new ArrayList<>();

    private StallTrial(Stall stall, StalledEnsemble ensemble, StallLimits limits, Baseline baseline) {
        this.stall = stall;
        this.ensemble = ensemble;
        this.limits = limits;
        this.random = new SplittableRandom(stall.choice());
        this.cast = Cast.draw(stall, ensemble.ids(), ensemble.voters(), baseline.leader());
        this.elections = new Elections(baseline.zxid());
        this.companion = new CompanionSteps(stall, cast, ensemble);
    }

    /** Returns when the stall has ended, and the servers have recovered or failed to. */
    public static StallResult run(Stall stall, StalledEnsemble ensemble, StallLimits limits)
            throws IOException, InterruptedException, KeeperException {
        return new StallTrial(stall, ensemble, limits, Baseline.await(ensemble.servers(), limits.nextStep())).run();
    }

    private StallResult run() throws IOException, InterruptedException, KeeperException {
        try (SoundClients sound = new SoundClients(stall, limits);
                SickClients sick = new SickClients(stall, limits, ensemble.servers(), cast.sick());
                LockContests locks = new LockContests(cast, ensemble, limits);
                OfficialClient operator = OfficialClient.connect(
                        ensemble.server(cast.leader()).connectString(),
                        Math.toIntExact(limits.lastingSession().toMillis()))) {
            if (cast.hasQuorum()) {
                addSoundServers(sound);
            }
            locks.begin(operator.zookeeper());
            companion.beforeStall();
            Stall drawn;
            Duration pause;
            Duration sickPause;
            try (Obstruction obstruction = Obstructions.of(stall, cast, ensemble, random)) {
                drawn = obstruction instanceof SuspendedThreads threads ? stall.withThreads(threads.pool()) : stall;
                Rhythm rhythm = Rhythm.begin(obstruction, stall.manner(), limits, random.split());
                try {
                    observe(sound, sick, operator.zookeeper());
                    locks.awaitHolderChanges(limits.ticks(stall.length().ticks()));
                    pause = sound.longestPause();
                    sickPause = sick.longestPause();
                    dumpThreadsAfterViolation();
                } finally {
                    rhythm.end();
                }
            }
            companion.afterStall();
            boolean hasRecovered = recovers();
            checkElections();
            LockResult lockResult = locks.end(violations);
            return new StallResult(
                    drawn, cast.sick(), pause, sickPause, elections.winners(), lockResult, violations, hasRecovered);
        }
    }

    private void addSoundServers(SoundClients sound) throws IOException, InterruptedException {
        for (int id : cast.sound()) {
            sound.add(ensemble.server(id));
        }
    }

    private void observe(SoundClients sound, SickClients sick, ZooKeeper operator)
            throws IOException, InterruptedException {
        Deadline end = Deadline.in(limits.ticks(stall.length().ticks()));
        sound.applyLoad();
        sick.applyLoad();
        // The JVM remembers a name for a second.
        Duration remembered = Duration.ofSeconds(stall.kind().stopsNames() ? 2 : 0);
        last(limits.ticks(random.nextDouble()).plus(remembered));
        sound.awaitLargeWrites();
        try {
            companion.duringStall(operator);
            if (cast.hasQuorum()) {
                sound.writeToOne();
            }
            awaitAbsentServer(sound);
        } catch (DeadlinePassedException | IllegalStateException late) {
            violations.add("progress: " + late.getMessage());
        }
        last(end.remaining());
        sound.writeToAll();
        if (violations.isEmpty() && sound.problems().isEmpty()) {
            violations.addAll(sick.stranded(sound.sessions().values().iterator().next()));
            checkHealth(sound, sick);
            sound.writeToAll();
        }
        violations.addAll(sound.problems());
        readMessages();
        if (stall.manner() == Stall.Manner.STOP
                && cast.hasQuorum()
                && cast.sick() == cast.leader()
                && elections.hasReturned(cast.sick())) {
            violations.add("elections: the replaced leader won again while it was sick");
        }
    }

    private static void last(Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
    }

    /** The promise begins for the absent server when it is back, and for all servers if the quorum needs it. */
    private void awaitAbsentServer(SoundClients sound) throws IOException, InterruptedException {
        if (cast.absent().isEmpty() || !sound.problems().isEmpty()) {
            return;
        }
        ServerProcess absent = ensemble.server(cast.absent().get());
        Deadline deadline = limits.nextStep();
        deadline.await(
                "sound server " + absent.id() + " returns and accepts a write during the stall",
                () -> OneRequest.succeeds(absent.address(), Requests.setData(1, TimedWriter.PATH, ""), deadline));
        if (!cast.hasQuorum()) {
            addSoundServers(sound);
        }
        sound.add(absent);
        sound.applyLoad();
    }

    /** The sick server gets as much time as the sound ones need, and a little more, because it may never answer. */
    private void checkHealth(SoundClients sound, SickClients sick) throws InterruptedException {
        Map<Integer, HealthQuestion> answers = new TreeMap<>();
        HealthQuestion ofSick = HealthQuestion.ask(sick.staying());
        sound.sessions().forEach((id, client) -> answers.put(id, HealthQuestion.ask(client)));
        Deadline deadline = limits.nextStep();
        while (!answers.values().stream().allMatch(HealthQuestion::isOver) && !deadline.hasPassed()) {
            Deadline.pause();
        }
        Deadline grace = Deadline.in(limits.ticks(0.5));
        while (!ofSick.isOver() && !grace.hasPassed()) {
            Deadline.pause();
        }
        answers.put(cast.sick(), ofSick);
        answers.forEach((id, answer) -> {
            List<String> denials = answer.denials();
            if (!denials.isEmpty()) {
                violations.add("health: server " + id + " takes writes, but reports " + denials);
            } else if (!answer.isOver() && id != cast.sick()) {
                violations.add("health: sound server " + id + " does not answer");
            }
        });
    }

    /** A server whose output or JVM stalls writes its dump afterwards. */
    private void dumpThreadsAfterViolation() throws IOException, InterruptedException {
        if (violations.isEmpty()) {
            return;
        }
        for (ServerProcess server : ensemble.servers()) {
            if (server.isAlive()) {
                server.dumpThreads();
            }
        }
        last(limits.ticks(0.25));
    }

    private boolean recovers() throws InterruptedException {
        try {
            ensemble.awaitRecovery();
            elections.see(Baseline.await(ensemble.servers(), limits.nextStep()).zxid());
            return true;
        } catch (DeadlinePassedException late) {
            violations.add("recovery: " + late.getMessage());
            return false;
        }
    }

    private void checkElections() throws IOException {
        readMessages();
        int count = elections.winners().size();
        if (count > cast.electionsMax().orElse(count)) {
            violations.add("elections: the sound leader " + cast.leader() + " was replaced without need");
        }
        ElectionChecker.check(messages).forEach(text -> violations.add("elections: " + text));
    }

    private void readMessages() throws IOException {
        Map<Integer, String> more = ensemble.newMessages();
        elections.read(more);
        more.forEach((id, text) -> messages.merge(id, text, String::concat));
    }
}
