package io.paddock.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.checker.FinalState;
import io.paddock.cluster.checker.HistoryChecker;
import io.paddock.cluster.checker.ReplicaChecker;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.KindsUnderTest;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerJvm;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.WorkNodes;
import io.paddock.cluster.workload.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.zookeeper.KeeperException;

/** Runs fault tests on three servers, and checks what must hold after every fault. */
public final class FaultTrial {
    /** The time limit for every wait in a test. */
    public static final Duration TIMEOUT = Duration.ofMinutes(2);
    /** Twice the 1.5 ticks for which one sick server may pause writes. A class that asserts it is tagged as timed. */
    static final Duration WRITE_PAUSE_MAX = Duration.ofMillis(2 * (settings().tickTimeMs() * 3L / 2));

    /** The number of clients that write concurrently. */
    public static final int CLIENTS = 4;

    private FaultTrial() {}

    /**
     * Returns the settings for three servers with the default tick. With a shorter one, a busy machine triggers
     * repeated elections.
     */
    public static EnsembleSettings settings() {
        return EnsembleSettings.of(KindsUnderTest.first(), 3).withConfig("maxSessionTimeout", "60000");
    }

    /** Runs a test with an ensemble, and keeps its files if the test fails. */
    public static void run(EnsembleSettings settings, Body body) throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings)) {
            try {
                body.run(ensemble);
            } catch (Exception | AssertionError e) {
                ensemble.keepFiles();
                throw e;
            }
        }
    }

    /**
     * Does the same with embedded servers, except that those with these ids begin as processes. {@link ServerJvm#kill9}
     * kills them.
     */
    public static void run(EnsembleSettings settings, Set<Integer> processes, Body body) throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings.embedded())) {
            try {
                start(ensemble, processes);
                body.run(ensemble);
            } catch (Exception | AssertionError e) {
                ensemble.keepFiles();
                throw e;
            }
        }
    }

    /** Embedded servers start faster. They come last, so that they do not bootstrap the ensemble without the others. */
    private static void start(LocalEnsemble ensemble, Set<Integer> processes) throws IOException, InterruptedException {
        for (int id : processes) {
            ServerJvm.start(ensemble.server(id));
        }
        for (int id : processes) {
            ServerProcess server = ensemble.server(id);
            soon().await(server + " answers, its log is " + server.log(), () -> answers(server));
        }
        for (ServerProcess server : ensemble.servers()) {
            if (!processes.contains(server.id())) {
                server.start();
            }
        }
        ensemble.awaitServing();
    }

    private static boolean answers(ServerProcess server) {
        try {
            return !server.words().answer("ruok").isEmpty();
        } catch (IOException starting) {
            return false;
        }
    }

    /** A deadline that only a broken ensemble misses. */
    public static Deadline soon() {
        return Deadline.in(TIMEOUT);
    }

    /**
     * Checks that every acknowledged write exists exactly once on every server, no session was lost, and all servers
     * are equal.
     */
    public static void assertNothingLost(LocalEnsemble ensemble, Workload workload)
            throws IOException, InterruptedException, KeeperException {
        assertNothingLost(ensemble.servers(), workload);
    }

    /** Checks the same for these servers. */
    static void assertNothingLost(List<ServerProcess> servers, Workload workload)
            throws IOException, InterruptedException, KeeperException {
        workload.stop();
        List<String> broken = new ArrayList<>();
        List<FinalState> states = new ArrayList<>();
        for (ServerProcess server : servers) {
            FinalState state = workload.read(server.connectString());
            states.add(state);
            HistoryChecker.check(workload.attempts(), state, WorkNodes.SEQUENCE)
                    .forEach(rule -> broken.add(server + ": " + rule));
        }
        System.out.println("history: " + workload.summary());
        assertThat(broken).as("rules broken").isEmpty();
        assertThat(states).allMatch(state -> state.equals(states.get(0)));
        assertThat(workload.hasLostSession()).as("a session was lost").isFalse();
        assertEqualDigests(servers);
    }

    static void assertEqualDigests(LocalEnsemble ensemble) throws InterruptedException {
        assertEqualDigests(ensemble.servers());
    }

    private static void assertEqualDigests(List<ServerProcess> servers) throws InterruptedException {
        if (KindsUnderTest.first() == ServerKind.PADDOCK) {
            ReplicaChecker.awaitEqual(servers.stream().map(ServerProcess::words).toList(), soon());
        }
    }

    /** An action on the ensemble. */
    @FunctionalInterface
    public interface Body {
        /** Runs the action; it may throw anything. */
        void run(LocalEnsemble ensemble) throws Exception;
    }
}
