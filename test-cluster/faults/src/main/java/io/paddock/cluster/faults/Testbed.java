package io.paddock.cluster.faults;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.clients.Pace;
import io.paddock.cluster.faults.clients.SyncProbe;
import io.paddock.cluster.faults.machine.FaultyMachine;
import io.paddock.cluster.time.DeadlinePassedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException;

/**
 * An ensemble of Paddock or ZooKeeper, with those clients, checks and faults of {@code bin/soak} that apply to both.
 * Owned by one thread at a time.
 */
public final class Testbed implements AutoCloseable {
    /** A light load, so that the protocols determine the results and not the CPUs. */
    private static final Pace PACE = new Pace(Duration.ofMillis(100));

    private static final int WAVES = 3;

    /** The same on every machine, so that a seed means the same schedule everywhere. */
    private static final List<FaultKind> COMMON_FAULTS = FaultKind.kinds(
            "kill,kill-majority,kill-all,restart,pause,long-pause,isolate,halves,bridge,one-way,flapping,delay,loss,"
                    + "drop,client-pause,client-drop,wipe,slow-link");

    private final Servers servers;
    private final SoakOptions options;

    private Testbed(Servers servers, SoakOptions options) {
        this.servers = servers;
        this.options = options;
    }

    /**
     * Starts the servers and waits until they serve clients.
     *
     * @param build the server's classes; empty for those of this program
     * @param recoverySeconds in which time each server must accept writes after a fault
     */
    public static Testbed start(EnsembleSettings settings, Optional<ReleasedBuild> build, int recoverySeconds)
            throws IOException, InterruptedException, KeeperException {
        return start(settings, build, recoverySeconds, SoakOptions.Hosts.SHARED);
    }

    /** Does the same, but gives each server a {@link io.paddock.cluster.faults.kernel.Volume}, which needs root. */
    public static Testbed startOnVolumes(EnsembleSettings settings, Optional<ReleasedBuild> build, int recoverySeconds)
            throws IOException, InterruptedException, KeeperException {
        return start(settings, build, recoverySeconds, SoakOptions.Hosts.VOLUMES);
    }

    private static Testbed start(
            EnsembleSettings settings, Optional<ReleasedBuild> build, int recoverySeconds, SoakOptions.Hosts hosts)
            throws IOException, InterruptedException, KeeperException {
        Setup setup = new Setup(settings.size(), 0, settings.size(), Set.of());
        List<FaultKind> faults = new ArrayList<>(COMMON_FAULTS);
        if (FaultyMachine.isPossible()) {
            faults.add(FaultKind.STALLED_DISK);
        }
        SoakOptions options = new SoakOptions(
                0,
                Optional.of(setup),
                0,
                WAVES,
                0,
                faults,
                PACE,
                recoverySeconds,
                hosts,
                SoakOptions.Jvm.QUICK_START,
                Path.of(""),
                List.of(),
                StallOptions.NONE,
                SessionOptions.NONE,
                SoakOptions.Task.TEST);
        return new Testbed(Servers.start(options, setup, build, settings), options);
    }

    /** Returns the servers. */
    public Servers servers() {
        return servers;
    }

    /**
     * Runs clients during the faults, and checks what they saw. All clients connect through the network of the servers.
     *
     * @param seed determines the requests
     */
    public Evidence run(long seed, Faults faults) throws IOException, InterruptedException, KeeperException {
        return run(seed, servers.network().clientConnectString(), faults);
    }

    /** Does the same for a schedule of {@link #runSchedule}, whose faults spare the connections of half of the clients. */
    public Evidence runWithDirectClients(long seed, Faults faults)
            throws IOException, InterruptedException, KeeperException {
        return run(seed, servers.connectString(), faults);
    }

    private Evidence run(long seed, String direct, Faults faults)
            throws IOException, InterruptedException, KeeperException {
        try (CheckedClients clients = CheckedClients.start(servers, options, seed, direct)) {
            clients.shared().startPassive(servers.connectString());
            Optional<String> failure = Optional.empty();
            try {
                clients.abandonSessions("abandoned");
                faults.run();
                checkSyncs();
                clients.shared().awaitSessions(options.nextStep());
                clients.stop();
                clients.check();
            } catch (IOException | KeeperException | DeadlinePassedException | IllegalStateException early) {
                failure = Optional.of(early.getMessage() + (early.getCause() == null ? "" : ": " + early.getCause()));
            }
            return clients.evidence(failure);
        }
    }

    /** The later checks need sync, so they would only time out, as they do on a busy machine. */
    private void checkSyncs() throws InterruptedException {
        Duration limit = Duration.ofSeconds(options.recoverySeconds());
        for (ServerProcess server : servers.all()) {
            if (server.isAlive() && SyncProbe.hangs(server.address(), limit, options.nextStep())) {
                servers.add(
                        "sync",
                        "server " + server.id() + " accepts writes after the faults, but completes no sync within "
                                + limit.toSeconds() + " s");
                throw new IllegalStateException("the remaining checks need sync");
            }
        }
    }

    /** Causes the random faults of a seed, and describes each one to {@code steps} when it begins and ends. */
    public void runSchedule(long seed, Consumer<String> steps) throws InterruptedException {
        for (List<Fault> wave : Fault.draw(seed, COMMON_FAULTS, WAVES)) {
            List<String> problems = FaultThread.join(FaultThread.start(wave, servers, steps));
            if (!problems.isEmpty()) {
                throw new IllegalStateException(String.join("; ", problems));
            }
            awaitRecovery();
        }
    }

    /** Waits until each server has accepted a write. */
    public void awaitRecovery() throws InterruptedException {
        Recovery.await(servers, options);
    }

    @Override
    public void close() throws IOException {
        servers.close();
    }

    /** Causes faults, and returns when the servers have recovered. */
    @FunctionalInterface
    public interface Faults {
        /** Runs while the clients work. */
        void run() throws IOException, InterruptedException, KeeperException;
    }
}
