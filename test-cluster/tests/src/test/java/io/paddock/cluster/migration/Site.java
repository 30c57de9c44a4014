package io.paddock.cluster.migration;

import static io.paddock.cluster.migration.Machine.TIMEOUT;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The machines of one ZooKeeper ensemble, and an operator's steps on several of them. Owned by one thread. */
final class Site {
    /** Longer than any pause of the service on a busy machine. */
    static final int SESSION_TIMEOUT_MS = 120_000;

    static final int SNAP_COUNT = 100;

    /** The warm-up only shortens the pause, and costs more than the cutover. {@link MigratePageTest} runs it. */
    static final String NO_WARM_UP = "-Dio.paddock.skipMigrationWarmUp=true";

    /** Most classes of a migration are in no class archive, so Java would verify them at each start. */
    private static final List<String> NO_VERIFICATION =
            List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote");

    /** Makes the JVMs that the scripts start cheap. */
    static final String SCRIPT_OPTIONS =
            "-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=5 " + String.join(" ", NO_VERIFICATION);

    /** The verdict of {@code back}. It runs neither a Java nor a jar that the build machine shares between users. */
    static final String LOAD_PROOF = "Proved: ZooKeeper's Java and jars load|Not proved: .* another user can change";

    private final LocalEnsemble ensemble;
    private final int majority;
    private final List<Machine> machines = new ArrayList<>();
    private Runnable beforeStop = () -> {};

    private Site(LocalEnsemble ensemble, int voters) {
        this.ensemble = ensemble;
        this.majority = voters / 2 + 1;
        for (ServerProcess server : ensemble.servers()) {
            machines.add(new Machine(server, ensemble.prepareTwin(server.id(), ServerKind.PADDOCK)));
        }
    }

    /** Returns settings with which ZooKeeper begins new files often, and purges old ones at each start. */
    static EnsembleSettings settings(int voters) {
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.ZOOKEEPER, voters);
        for (String option : NO_VERIFICATION) {
            settings = settings.withJvmArgument(option);
        }
        return settings.withConfig("initLimit", "30")
                .withConfig("syncLimit", "15")
                .withConfig("maxSessionTimeout", Integer.toString(SESSION_TIMEOUT_MS))
                .withConfig("autopurge.purgeInterval", "1")
                .withJvmArgument("-Dzookeeper.snapCount=" + SNAP_COUNT)
                .withJvmArgument("-Dzookeeper.preAllocSize=64")
                .withJvmArgument(NO_WARM_UP)
                .withConfig("extendedTypesEnabled", "true")
                .withConfig("enforceQuota", "true")
                // ZooKeeper reads only the option, and the steps of the migration get only the line.
                .withConfig("znode.container.checkIntervalMs", "500")
                .withJvmArgument("-Dznode.container.checkIntervalMs=500");
    }

    /** Runs a scenario on machines on which nothing runs yet. Keeps their files if it fails. */
    static void run(EnsembleSettings settings, Scenario scenario) throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings)) {
            try {
                scenario.run(new Site(ensemble, settings.size() - settings.observers()));
            } catch (Exception | AssertionError failure) {
                ensemble.keepFiles();
                throw failure;
            }
        }
    }

    /** Sets an action that precedes each stop of a ZooKeeper in {@link #switchOver}. */
    void beforeEachStop(Runnable action) {
        beforeStop = action;
    }

    List<Machine> machines() {
        return List.copyOf(machines);
    }

    /** Returns a further machine, which only its own file lists. */
    Machine unlistedObserver() throws IOException {
        ServerProcess server = ensemble.prepareFurther(true);
        return new Machine(server, ensemble.prepareTwin(server.id(), ServerKind.PADDOCK));
    }

    List<Machine> allExcept(Machine machine) {
        return machines.stream().filter(other -> !other.equals(machine)).toList();
    }

    /**
     * Lists a standalone server several times, because a client waits for an answer for its session time-out divided by
     * the number of addresses. A standalone ZooKeeper 3.7.2 that is starting may neither answer nor close a connection.
     */
    String connectString() {
        return String.join(",", Collections.nCopies(machines.size() == 1 ? 8 : 1, ensemble.connectString()));
    }

    /** Gives each ZooKeeper a {@code dataLogDir}. */
    void separateTransactionLogs() throws IOException {
        for (ServerProcess server : ensemble.servers()) {
            Path folder = Files.createDirectory(server.config().resolveSibling("datalog"));
            Files.writeString(server.config(), "dataLogDir=" + folder + "\n", StandardOpenOption.APPEND);
        }
    }

    /** Returns the machine of the leader. No Paddock may serve. */
    Machine leader() throws InterruptedException {
        return machines.get(ensemble.awaitLeader(TIMEOUT).id() - 1);
    }

    /** Starts these ZooKeepers and waits until they serve. */
    void startZooKeepers(List<Machine> some) throws IOException, InterruptedException {
        for (Machine machine : some) {
            machine.startZooKeeper();
        }
        for (Machine machine : some) {
            machine.zooKeeper().awaitServing(Deadline.in(TIMEOUT));
        }
    }

    /** Starts all ZooKeepers after going back: a majority first, so that none that is ahead meets a starting leader. */
    void resumeZooKeepers() throws IOException, InterruptedException {
        startZooKeepers(machines.subList(0, majority));
        startZooKeepers(machines.subList(majority, machines.size()));
    }

    /** Prepares all machines and waits until their copies are proved. The machines are alike, so one runs the check. */
    void prepare() throws IOException, InterruptedException {
        for (Machine machine : machines.subList(1, machines.size())) {
            machine.prepareUnchecked();
        }
        machines.get(0).prepare();
        for (Machine machine : machines) {
            machine.awaitCaughtUp();
        }
    }

    /** Requests the switch on these machines, stops their ZooKeepers in this order, and waits until Paddock serves. */
    void switchOver(List<Machine> some) throws IOException, InterruptedException {
        for (Machine machine : some) {
            machine.requestSwitch();
        }
        for (Machine machine : some) {
            beforeStop.run();
            machine.zooKeeper().stop();
        }
        awaitPaddock(some);
    }

    void awaitPaddock(List<Machine> some) throws InterruptedException {
        for (Machine machine : some) {
            machine.awaitStatus("serving");
        }
    }

    /** The steps of one test. */
    @FunctionalInterface
    interface Scenario {
        void run(Site site) throws Exception;
    }
}
